/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

/** Tables of all members with one member in them, for tests of how one is judged. */
final class SingleMemberFixtures {
    /** Its slot: not the first, so that nobody who forgets to ask for it is right. */
    static final int MEMBER = 3;

    private SingleMemberFixtures() {}

    static PhiAccrualDetector detector(DetectorSettings settings) {
        PhiAccrualDetector detector = new PhiAccrualDetector(settings);
        detector.begin(MEMBER);
        return detector;
    }

    static ArrivalWindows window(int capacity) {
        ArrivalWindows windows = new ArrivalWindows(capacity);
        windows.clear(MEMBER);
        return windows;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

/** Creates detector tables that hold a single member. */
final class SingleMemberFixtures {
    /** The member's slot. It is not 0, so that code which ignores the slot fails. */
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

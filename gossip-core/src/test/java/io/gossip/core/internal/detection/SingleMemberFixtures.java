/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

import io.gossip.core.detection.DetectorSettings;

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

    static HeartbeatIntervalWindows window(int capacity) {
        HeartbeatIntervalWindows windows = new HeartbeatIntervalWindows(capacity);
        windows.clear(MEMBER);
        return windows;
    }
}

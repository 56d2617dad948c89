/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.failuredetection;

import io.gossip.core.detection.PhiAccrualDetector;
import io.gossip.core.internal.membership.MemberRegistry;

/** Tells the detector of signs of life, and which of them say something about a member's rhythm. */
public final class HeartbeatArrivals {
    private static final int FEW_GAPS = 5;

    private HeartbeatArrivals() {}

    /**
     * Takes note of a sign of life at a moment of the hearing's clock. Where members start quickly, the first one suffices:
     * it counts as if there had been another one interval earlier.
     */
    public static void heard(MemberRegistry members, int slot, long listenedNanos) {
        if (members.startsQuickly() && members.detector.silenceNanos(slot, listenedNanos) < 0) {
            long intervalNanos = members.config().gossipInterval().toNanos();
            members.detector.signOutOfRhythm(slot, listenedNanos - intervalNanos);
        }
        heard(members, new int[] {slot}, 1, listenedNanos);
    }

    /** The same of the first {@code count} of some members, for none of whom it is the first where members start quickly; overwrites them. */
    static void heard(MemberRegistry members, int[] slots, int count, long listenedNanos) {
        PhiAccrualDetector detector = members.detector;
        boolean isWaking = members.hearing().isWaking();
        long shortestEarlyNanos = members.hearing().shortestEarlyGapNanos();
        long shortestNanos = members.hearing().shortestGapNanos();
        int inRhythm = 0;
        for (int i = 0; i < count; i++) {
            int slot = slots[i];
            int gaps = detector.samples(slot);
            boolean isTooSoon = gaps > 0
                    && detector.silenceNanos(slot, listenedNanos)
                            < (gaps < FEW_GAPS ? shortestEarlyNanos : shortestNanos);
            if (isWaking || isTooSoon) {
                detector.signOutOfRhythm(slot, listenedNanos);
            } else {
                slots[inRhythm++] = slot;
            }
        }
        for (int i = 0; i < inRhythm; i++) {
            detector.signOfLife(slots[i], listenedNanos);
        }
    }
}

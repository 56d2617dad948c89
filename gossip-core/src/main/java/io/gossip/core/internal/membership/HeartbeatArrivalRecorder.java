/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.internal.detection.PhiAccrualDetector;

/** Reports heartbeat arrivals to the detector, and decides which of them yield a valid inter-arrival time. */
public final class HeartbeatArrivalRecorder {
    private static final int FEW_SAMPLES = 5;

    private HeartbeatArrivalRecorder() {}

    /**
     * Records an arrival at a time on the detector's clock. With quick start, the first arrival is enough for a sample:
     * it counts as if there had been another one interval earlier.
     */
    public static void heard(MemberLifecycleRegistry members, int slot, long listenedNanos) {
        if (members.startsQuickly() && members.detector.silenceNanos(slot, listenedNanos) < 0) {
            long intervalNanos = members.config().gossipInterval().toNanos();
            members.detector.signOutOfRhythm(slot, listenedNanos - intervalNanos);
        }
        heard(members, new int[] {slot}, 1, listenedNanos);
    }

    /**
     * Records an arrival that may be old: two peers can disagree on the last heartbeat of a member that ended long ago. Also with
     * quick start, it takes two of these within the max interval to make a member live.
     */
    public static void heardOf(MemberLifecycleRegistry members, TrackedMember member, long listenedNanos) {
        boolean wouldSuffice =
                members.startsQuickly() && members.detector.silenceNanos(member.slot(), listenedNanos) < 0;
        if (wouldSuffice && !member.awaitsSecondRise(listenedNanos)) {
            member.awaitSecondRiseUntil(
                    listenedNanos + members.config().detector().maxInterval().toNanos());
        } else {
            heard(members, member.slot(), listenedNanos);
        }
    }

    /**
     * Records arrivals for the first {@code count} slots, and overwrites the array. With quick start, none may be a
     * first arrival.
     */
    static void heard(MemberLifecycleRegistry members, int[] slots, int count, long listenedNanos) {
        PhiAccrualDetector detector = members.detector;
        boolean isWaking = members.hearing().isWaking();
        long shortestEarlyNanos = members.hearing().shortestEarlyGapNanos();
        long shortestNanos = members.hearing().shortestGapNanos();
        int sampled = 0;
        for (int i = 0; i < count; i++) {
            int slot = slots[i];
            int samples = detector.samples(slot);
            boolean isTooSoon = samples > 0
                    && detector.silenceNanos(slot, listenedNanos)
                            < (samples < FEW_SAMPLES ? shortestEarlyNanos : shortestNanos);
            if (isWaking || isTooSoon) {
                detector.signOutOfRhythm(slot, listenedNanos);
            } else {
                slots[sampled++] = slot;
            }
        }
        for (int i = 0; i < sampled; i++) {
            detector.signOfLife(slots[i], listenedNanos);
        }
    }
}

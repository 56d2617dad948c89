/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

/**
 * Measures for how long new members have had a reason to be held. They cannot do that themselves, because a platform may replace
 * each of them before its own limit. A pure state machine in running time.
 *
 * <p>An outage begins when the Raft group has no leader, or when another member is held. It ends when the group works and
 * the held member, or a later one, serves.
 */
final class Outage {
    /** A longer gap between two held members does not count, so an abandoned rollout leaves time for the next one. */
    private static final long GAP_MILLIS = 60_000;

    /** Twice the longest delay after which Kubernetes restarts a container. */
    private static final long FORGET_MILLIS = 600_000;

    /** Stands for the arrival of a member if there is none. */
    static final long NOBODY = Long.MIN_VALUE;

    enum State {
        NONE,
        RUNNING,
        /** The held members have gone, and none has replaced them yet. */
        BETWEEN_ATTEMPTS
    }

    /**
     * This member's view of the outage. Arrivals are only compared with each other.
     *
     * @param newestHeld the arrival of the newest member that is held
     * @param newestServing the arrival of the newest member that serves
     * @param isOverdueElsewhere whether a member that serves reports an overdue outage
     */
    record Facts(boolean isGroupImpaired, long newestHeld, long newestServing, boolean isOverdueElsewhere) {}

    private State state = State.NONE;
    private long awaited = NOBODY;
    private long lastHeldMillis;
    private long lastStepMillis;
    private long elapsedMillis;

    void step(Facts facts, long now) {
        if (state == State.RUNNING || (state == State.BETWEEN_ATTEMPTS && now - lastHeldMillis <= GAP_MILLIS)) {
            elapsedMillis += now - lastStepMillis;
        }
        lastStepMillis = now;
        if (facts.newestHeld != NOBODY) {
            awaited = facts.newestHeld;
            lastHeldMillis = now;
        } else if (facts.newestServing >= awaited || now - lastHeldMillis >= FORGET_MILLIS) {
            awaited = NOBODY;
        }
        if (facts.isGroupImpaired || facts.newestHeld != NOBODY) {
            state = State.RUNNING;
            // The report must outlive the members that saw the outage begin.
            elapsedMillis = facts.isOverdueElsewhere ? Hold.LIMIT_MILLIS : elapsedMillis;
        } else if (awaited != NOBODY) {
            state = State.BETWEEN_ATTEMPTS;
        } else {
            state = State.NONE;
            elapsedMillis = 0;
        }
    }

    /** {@return whether new members should no longer be held} */
    boolean isOverdue() {
        return elapsedMillis >= Hold.LIMIT_MILLIS;
    }
}

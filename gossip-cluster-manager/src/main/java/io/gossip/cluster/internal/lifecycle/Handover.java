/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.common.internal.lifecycle.Answer;
import io.gossip.common.internal.lifecycle.Patience;

/**
 * Decides how long a leaving member waits for an heir of its map entries. A pure state machine; all times are running time.
 *
 * <p>The failure detector does not decide who could take the entries: a member that was declared dead may only be paused, and a seed
 * node that has just restarted is not known at all. So the member waits while it knows a candidate, and asks its seed nodes before it
 * concludes that there is none. {@code SeedSearch} decides how long that takes.
 *
 * <p>The limit counts from the beginning of the leave, so a member that has waited in vain with its Raft vote does not wait for the same
 * silent members again. Only a transfer that makes progress can use a whole limit of its own.
 */
final class Handover {
    /** An heir confirms only when no write is pending, so a writer that never stops is rejected after this time. */
    private static final long WRITE_GRACE_MILLIS = 5_000;

    /**
     * How long a leave waits for operations that need a catch-up. Without a majority, there may always be some. They have had no effect,
     * so they must not keep the entries from an heir.
     */
    private static final long CATCH_UP_MILLIS = 8_000;

    /** What remains of that wait if the Raft vote has used it up. It suffices for a majority that responds. */
    private static final long MIN_CATCH_UP_MILLIS = 1_000;

    /** The wait without progress once the leave is overdue. A member that responds confirms sooner. */
    private static final long OVERTIME_MILLIS = 3_000;

    enum State {
        /** The member waits, and still accepts writes. */
        OPEN,

        /** The member waits, and rejects writes. */
        SEALED,

        /** Nothing is lost. */
        DONE,

        /** Nobody could take the entries, as when a whole cluster stops. */
        LAST_MEMBER,

        /** A candidate has not taken them. */
        FAILED
    }

    /**
     * The member's view at one moment.
     *
     * @param confirmation whether an heir has confirmed the entries, may still do so, or cannot
     * @param hasCandidate whether a member that stays is live, or may return
     * @param isSearching whether a seed node, or a member that has long been silent, may still respond. That is too unlikely to fail the leave
     * @param isCatchingUp whether writes may be waiting for the member to catch up after a pause
     */
    record Facts(
            Answer confirmation,
            long lastTransferMillis,
            boolean isAnythingAtStake,
            boolean hasCandidate,
            boolean isSearching,
            boolean isCatchingUp) {}

    private final long leaveStartMillis;
    private final long startMillis;
    private State state = State.OPEN;

    Handover(long leaveStartMillis, long startMillis) {
        this.leaveStartMillis = leaveStartMillis;
        this.startMillis = startMillis;
    }

    State state() {
        return state;
    }

    /** {@return whether a catch-up still delays the offer of the entries} */
    boolean awaitsCatchUp(long nowMillis) {
        return nowMillis - leaveStartMillis <= CATCH_UP_MILLIS || nowMillis - startMillis <= MIN_CATCH_UP_MILLIS;
    }

    /** Must be called until the answer is no longer to wait. */
    Answer step(Facts facts, long nowMillis) {
        if (!(facts.confirmation instanceof Answer.Wait wait)) {
            state = facts.confirmation instanceof Answer.Fail ? State.FAILED : State.DONE;
            return facts.confirmation;
        }
        state = next(facts, nowMillis);
        return switch (state) {
            case OPEN, SEALED ->
                facts.hasCandidate ? wait : new Answer.Wait("a silent member or seed node may still respond");
            case DONE, LAST_MEMBER -> Answer.PROCEED;
            case FAILED -> new Answer.Fail(wait.reason());
        };
    }

    private State next(Facts facts, long nowMillis) {
        boolean isStalled = nowMillis - Math.max(startMillis, facts.lastTransferMillis) > OVERTIME_MILLIS;
        boolean isOverdue = nowMillis - (isStalled ? leaveStartMillis : startMillis) > Patience.TIMEOUT_MILLIS;
        if (isOverdue || !(facts.hasCandidate || facts.isSearching)) {
            return withoutHeir(facts);
        }
        return nowMillis - leaveStartMillis > WRITE_GRACE_MILLIS && !facts.isCatchingUp ? State.SEALED : state;
    }

    private static State withoutHeir(Facts facts) {
        if (!facts.isAnythingAtStake) {
            return State.DONE;
        }
        return facts.hasCandidate ? State.FAILED : State.LAST_MEMBER;
    }
}

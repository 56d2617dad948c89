/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.common.internal.lifecycle.Answer;

/**
 * Decides how long a leaving member waits for an heir of its map entries. A pure state machine; all times are running time.
 *
 * <p>The failure detector does not decide who could take the entries: a member that was declared dead may only be paused, and a seed
 * node that has just restarted is not known at all. So the member waits while it knows a candidate, and asks its seed nodes before it
 * concludes that there is none. That takes half a second, so a whole cluster stops quickly.
 */
final class Handover {
    /** The wait without progress. It outlasts the switch to the gossip fallback. */
    private static final long STALL_TIMEOUT_MILLIS = 10_000;

    /** Below the 30 s that Kubernetes gives a pod by default. */
    private static final long TIMEOUT_MILLIS = 25_000;

    /** An heir confirms only when no write is pending, so a writer that never stops is rejected after this time. */
    private static final long WRITE_GRACE_MILLIS = 5_000;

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
     * What the member knows at one moment.
     *
     * @param confirmation whether an heir has confirmed the entries, may still do so, or cannot
     * @param hasCandidate whether a member that stays is live, or may return
     * @param isCatchingUp whether writes may be waiting for the member to catch up after a pause
     */
    record Facts(
            Answer confirmation,
            long lastTransferMillis,
            boolean isAnythingAtStake,
            boolean hasCandidate,
            boolean isAskingSeeds,
            boolean isCatchingUp) {}

    private final long startMillis;
    private State state = State.OPEN;

    Handover(long startMillis) {
        this.startMillis = startMillis;
    }

    State state() {
        return state;
    }

    /** Must be called until the answer is no longer to wait. */
    Answer step(Facts facts, long nowMillis) {
        if (!(facts.confirmation instanceof Answer.Wait wait)) {
            state = facts.confirmation instanceof Answer.Fail ? State.FAILED : State.DONE;
            return facts.confirmation;
        }
        boolean isStalled = nowMillis - Math.max(startMillis, facts.lastTransferMillis) > STALL_TIMEOUT_MILLIS;
        state = isStalled ? withoutHeir(facts) : next(facts, nowMillis - startMillis);
        return switch (state) {
            case OPEN, SEALED -> facts.hasCandidate ? wait : new Answer.Wait("a seed node may still respond");
            case DONE, LAST_MEMBER -> Answer.PROCEED;
            case FAILED -> new Answer.Fail(wait.reason());
        };
    }

    private State next(Facts facts, long waitedMillis) {
        if (waitedMillis > TIMEOUT_MILLIS || !(facts.hasCandidate || facts.isAskingSeeds)) {
            return withoutHeir(facts);
        }
        return waitedMillis > WRITE_GRACE_MILLIS && !facts.isCatchingUp ? State.SEALED : state;
    }

    private static State withoutHeir(Facts facts) {
        if (!facts.isAnythingAtStake) {
            return State.DONE;
        }
        return facts.hasCandidate ? State.FAILED : State.LAST_MEMBER;
    }
}

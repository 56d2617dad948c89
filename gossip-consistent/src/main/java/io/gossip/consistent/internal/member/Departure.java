/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.lifecycle.Answer;
import java.util.concurrent.TimeUnit;

/**
 * Decides how long a leaving member waits for the group to release it. A voter that stopped before its replacement had the state
 * could cost the group its quorum. A pure state machine.
 */
final class Departure {
    /** Below the 30 s that Kubernetes grants a process that stops. */
    static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(25);

    /** Longer than an election. A group that does not respond for this long has no quorum that this member can reach. */
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The handlers of {@code lost()} run on other threads, and get this long before the next holder is granted the lock. */
    private static final long LOST_HANDLER_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    enum State {
        HANDING_OVER(new Answer.Wait("the group has not yet removed this voter")),
        ASKING_SEEDS(new Answer.Wait("a seed node may still respond")),
        CLOSING_SESSION(new Answer.Wait("the group has not yet released this member's locks")),
        RELEASED(Answer.PROCEED),
        GAVE_UP(new Answer.Fail("the group did not confirm in time that this member left"));

        @SuppressWarnings("ImmutableEnumChecker") // answers are records of strings
        private final Answer answer;

        State(Answer answer) {
            this.answer = answer;
        }
    }

    /**
     * What the member knows at one moment.
     *
     * @param isReplica whether it is still a voter or a learner
     * @param isAlone whether no other live member can vote in its group
     * @param isGroupSilent whether the group has not responded for {@link #SILENCE_NANOS}
     */
    record Facts(
            boolean isReplica, boolean hasSession, boolean isAlone, boolean isAskingSeeds, boolean isGroupSilent) {}

    private final long startNanos;
    private final boolean awaitsLostHandlers;
    private State state = State.HANDING_OVER;
    private long closedSession;

    Departure(long startNanos, boolean awaitsLostHandlers) {
        this.startNanos = startNanos;
        this.awaitsLostHandlers = awaitsLostHandlers;
    }

    State state() {
        return state;
    }

    /** {@return whether a session is to be closed now} This is true once per session. */
    boolean startsClosing(long session, long nowNanos) {
        if (session == 0
                || session == closedSession
                || (awaitsLostHandlers && nowNanos - startNanos < LOST_HANDLER_NANOS)) {
            return false;
        }
        closedSession = session;
        return true;
    }

    /** Must be called until the answer is no longer to wait. */
    Answer step(Facts facts, long nowNanos) {
        State next = next(facts);
        boolean isPointless = facts.isGroupSilent;
        boolean isOverdue = nowNanos - startNanos > TIMEOUT_NANOS;
        state = next != State.RELEASED && (isPointless || isOverdue) ? State.GAVE_UP : next;
        return state.answer;
    }

    private static State next(Facts facts) {
        if (facts.isReplica && !facts.isAlone) {
            return State.HANDING_OVER;
        }
        if (facts.isReplica && facts.isAskingSeeds) {
            return State.ASKING_SEEDS;
        }
        return facts.hasSession ? State.CLOSING_SESSION : State.RELEASED;
    }
}

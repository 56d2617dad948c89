/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.lifecycle.Answer;
import io.gossip.common.internal.lifecycle.Patience;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a leaving member waits for the group to release it. A voter that stopped before its replacement had the state
 * could cost the group its quorum. A pure state machine; all times are running time.
 *
 * <p>Silence does not end the wait of a replica that knows the voters, because a partition or a pause may end within the time limit. It gives up
 * early only on facts: no member stays, or too many voters have ended for a quorum ever to release it.
 *
 * <p>In a group that {@linkplain Kept keeps its votes}, a voter waits to be removed only if a durable member can replace it. Otherwise
 * it stops as a voter, but its directory may never return. So it waits until a voter that stays leads, and therefore has every later
 * write, and until all that stay have flushed the earlier ones.
 */
final class Departure {
    /**
     * Longer than an election. A group that does not respond for this long has no quorum that this member can reach. If it was only
     * slow, the leases free the locks. A voter that can be relieved keeps waiting.
     */
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * The handlers of {@code lost()} run on other threads, and get this long before the next holder is granted the lock. A slower
     * handler must not prolong the stop, and is covered by the fencing token.
     */
    private static final long LOST_HANDLER_MILLIS = 400;

    enum State {
        HANDING_OVER(new Answer.Wait("the group has not yet removed this voter")),
        ASKING_SEEDS(new Answer.Wait("a seed node may still respond")),
        PASSING_LEADERSHIP(new Answer.Wait("no voter that stays leads the group yet")),
        AWAITING_FLUSH(new Answer.Wait("a voter that stays has not yet stored all committed writes")),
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
     * The view of a voter in a group to which {@code keep-vote} applies.
     *
     * @param mayBeReplaced whether a durable member that stays may take its seat, or has just done so
     * @param hasStayingVoter whether another voter stays, and is live or may return
     * @param isLedByStayingVoter whether one of those leads
     * @param isFlushed whether all of those have stored what it knows to be committed
     */
    record Kept(boolean mayBeReplaced, boolean hasStayingVoter, boolean isLedByStayingVoter, boolean isFlushed) {}

    /**
     * The member's view at one moment.
     *
     * @param isReplica whether it is still a voter or a learner
     * @param isAlone whether no other live member can vote in its group
     * @param isGroupSilent whether the group has not responded for {@link #SILENCE_NANOS}
     * @param hasSuccessor whether a member that stays is live, or may return
     * @param mayHaveQuorum whether it knows the voters, and a majority of them is live or may return
     * @param kept null unless it votes in a group that keeps its votes
     */
    record Facts(
            boolean isReplica,
            boolean hasSession,
            boolean isAlone,
            boolean isAskingSeeds,
            boolean isGroupSilent,
            boolean hasSuccessor,
            boolean mayHaveQuorum,
            @Nullable Kept kept) {
        private boolean mayBeRelieved() {
            return isReplica && hasSuccessor && mayHaveQuorum;
        }
    }

    private final long startMillis;
    private final boolean awaitsLostHandlers;
    private State state = State.HANDING_OVER;
    private long closedSession;
    private boolean hasGivenNotice;

    Departure(long startMillis, boolean awaitsLostHandlers) {
        this.startMillis = startMillis;
        this.awaitsLostHandlers = awaitsLostHandlers;
    }

    State state() {
        return state;
    }

    long waitedMillis(long nowMillis) {
        return nowMillis - startMillis;
    }

    /** {@return whether a session is to be closed now} This is true once per session. */
    boolean startsClosing(long session, long nowMillis) {
        if (session == 0
                || session == closedSession
                || (awaitsLostHandlers && nowMillis - startMillis < LOST_HANDLER_MILLIS)) {
            return false;
        }
        closedSession = session;
        return true;
    }

    /** {@return whether the wait is to be logged now} This is true at most once. */
    boolean givesNotice(long nowMillis) {
        boolean isDue = !hasGivenNotice && nowMillis - startMillis > Patience.NOTICE_MILLIS;
        hasGivenNotice |= isDue;
        return isDue;
    }

    /** Must be called until the member stops. A successor that appears within the limit renews the wait. */
    Answer step(Facts facts, long nowMillis) {
        boolean isPointless = facts.isGroupSilent && !facts.mayBeRelieved();
        boolean isOverdue = waitedMillis(nowMillis) > Patience.TIMEOUT_MILLIS;
        State next = facts.kept == null ? next(facts, isOverdue) : next(facts, facts.kept, isOverdue);
        state = next != State.RELEASED && (isPointless || isOverdue) ? State.GAVE_UP : next;
        return state.answer;
    }

    private static State next(Facts facts, boolean isOverdue) {
        if (facts.isReplica && (!facts.isAlone || facts.mayBeRelieved())) {
            return State.HANDING_OVER;
        }
        if (facts.isReplica && facts.isAskingSeeds && !isOverdue) {
            return State.ASKING_SEEDS;
        }
        return facts.hasSession ? State.CLOSING_SESSION : State.RELEASED;
    }

    private static State next(Facts facts, Kept kept, boolean isOverdue) {
        if (!facts.mayHaveQuorum) {
            return State.RELEASED; // the last one of an orderly stop, whose session ends when the group has resumed
        }
        if (kept.mayBeReplaced && !isOverdue) {
            return State.HANDING_OVER;
        }
        if (kept.hasStayingVoter && !kept.isLedByStayingVoter) {
            return State.PASSING_LEADERSHIP;
        }
        if (kept.hasStayingVoter && !kept.isFlushed) {
            return State.AWAITING_FLUSH;
        }
        return facts.hasSession ? State.CLOSING_SESSION : State.RELEASED;
    }
}

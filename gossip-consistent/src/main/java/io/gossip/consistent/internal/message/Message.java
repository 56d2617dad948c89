/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.Answer;
import io.gossip.consistent.internal.state.Request;
import io.microraft.model.message.RaftMessage;
import org.jspecify.annotations.Nullable;

/** What one member says to another. */
public sealed interface Message {
    /** Asks not to take part in earlier attempts to found a group any more. */
    record Prepare(Ballot ballot) implements Message {}

    /**
     * Says so.
     *
     * @param accepted the last attempt that its sender has agreed to; {@link Ballot#NONE} if there is none
     * @param founders what that one was about; null if there is none
     */
    record Promise(Ballot ballot, Ballot accepted, @Nullable Founders founders) implements Message {}

    /** Asks to agree to founders. */
    record Propose(Ballot ballot, Founders founders) implements Message {}

    /** Agrees. */
    record Agree(Ballot ballot) implements Message {}

    /** There is a group, and its sender belongs to it. */
    record Belong(String group) implements Message {}

    /** Has a member vote. Who was a certain voter once must not become it again. */
    record Vote(Founders founders, long admission) implements Message {}

    /** From voter to voter; {@code admission} is that of the receiver. */
    record Raft(long admission, RaftMessage message) implements Message {}

    /** A request to the leader of a group. */
    record Call(String group, Request request) implements Message {}

    /**
     * What came of a request.
     *
     * @param number of the request
     * @param outcome what the rest means
     * @param leader who leads, as far as its sender knows; null if it does not
     * @param answer present for {@link Outcome#ANSWERED} and {@link Outcome#FULL}
     */
    record Reply(
            long number,
            Outcome outcome,
            @Nullable String leader,
            @Nullable Answer answer) implements Message {}

    /** What a reply means. Their order is that of the codes on the wire. */
    enum Outcome {
        /** It was done, once. */
        ANSWERED,
        /** Ask the leader, or ask again: whether it was done is open. */
        ASK_AGAIN,
        /** The session has ended; nothing was done now, but perhaps before it ended. */
        SESSION_ENDED,

        /** This attempt had no effect and will have none: ask the leader, or ask again. Never sent to 0.2.0. */
        DECLINED,

        /** This attempt was rejected, because the state would exceed the limit in the answer's number. Never sent to 0.2.0. */
        FULL,

        /** This attempt to take a lock only if it is free was rejected. Never sent to 0.2.0. */
        LOCK_HELD
    }

    /** A claim that waited has got its lock. */
    record Granted(long session, long claim, long token) implements Message {}

    /** Asks a member to pass a {@link Call}, a {@link Reply} or a {@link Granted} on to {@code target}. Never sent to 0.2.0. */
    record Forward(String target, Message message) implements Message {}

    /** A message of {@code origin} that its sender passes on. Never sent to 0.2.0. */
    record Forwarded(String origin, Message message) implements Message {}
}

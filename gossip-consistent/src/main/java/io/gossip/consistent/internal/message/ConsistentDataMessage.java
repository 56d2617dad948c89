/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.ListingQuery;
import io.gossip.consistent.internal.state.WireCode;
import io.microraft.model.message.RaftMessage;
import org.jspecify.annotations.Nullable;

/**
 * A message of the consistent data protocol: a bootstrap message, a Raft message, or a client's request or its
 * response.
 */
public sealed interface ConsistentDataMessage {
    /** Paxos phase 1a: asks the receiver to ignore lower ballots from now on. */
    record Prepare(PaxosBallot ballot) implements ConsistentDataMessage {}

    /**
     * Paxos phase 1b: promises to ignore lower ballots.
     *
     * @param accepted the highest ballot that the sender has accepted, or {@link PaxosBallot#NONE}
     * @param initialVoters the value of that ballot, or null if there is none
     */
    record Promise(
            PaxosBallot ballot,
            PaxosBallot accepted,
            @Nullable InitialRaftGroupConfiguration initialVoters) implements ConsistentDataMessage {}

    /** Paxos phase 2a: asks the receiver to accept the initial voters. */
    record Accept(PaxosBallot ballot, InitialRaftGroupConfiguration initialVoters) implements ConsistentDataMessage {}

    /** Paxos phase 2b: reports that the sender has accepted a ballot. */
    record Accepted(PaxosBallot ballot) implements ConsistentDataMessage {}

    /** The response to a bootstrap attempt from a member that already belongs to a group. */
    record GroupExists(String group) implements ConsistentDataMessage {}

    /** Asks a member to start a Raft replica. A member must never start one twice with the same admission number. */
    record StartReplica(InitialRaftGroupConfiguration initialVoters, long admission) implements ConsistentDataMessage {}

    /** A Raft message between replicas. {@code admission} is the receiver's admission number. */
    record Raft(long admission, RaftMessage message) implements ConsistentDataMessage {}

    /** A request to the leader of a group. */
    record Call(String group, ClientRequest request) implements ConsistentDataMessage {}

    /**
     * The response to a {@link Call}.
     *
     * @param number the number of the request
     * @param outcome determines how to read the other fields
     * @param leader the leader as far as the sender knows, or null
     * @param response present for {@link Outcome#SUCCESS} and {@link Outcome#STATE_FULL}
     */
    record Reply(
            long number,
            Outcome outcome,
            @Nullable String leader,
            @Nullable EncodedResponse response) implements ConsistentDataMessage {}

    /** The outcome of one attempt of a request. */
    enum Outcome implements WireCode {
        /** The request was applied exactly once. */
        SUCCESS(0),
        /** The outcome is unknown. The client must retry, at the leader if this member is not the leader. */
        RETRY(1),
        /**
         * The session has ended. This attempt had no effect, but an earlier one may have had one. A leader that knows adds the
         * original response or {@link EncodedResponse#NEVER_APPLIED}.
         */
        SESSION_ENDED(2),

        /** This attempt had no effect and will have none. The client must retry, at the leader. */
        DECLINED(3),

        /** This attempt was rejected, because the state would exceed the limit that is given in the response. */
        STATE_FULL(4),

        /** This attempt to take a lock only if it is free was rejected. */
        LOCK_HELD(5);

        private final int code;

        Outcome(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /** Notifies a member that one of its waiting lock requests was granted. */
    record LockGranted(long session, long requestId, long token) implements ConsistentDataMessage {}

    /** Asks a member to relay a {@link Call}, a {@link Reply} or a {@link LockGranted} to {@code target}. */
    record Forward(String target, ConsistentDataMessage message) implements ConsistentDataMessage {}

    /** A message from {@code origin} that the sender relays. */
    record Forwarded(String origin, ConsistentDataMessage message) implements ConsistentDataMessage {}

    /** Asks a voter for a listing of its state. */
    record ListRequest(long number, String group, ListingQuery query) implements ConsistentDataMessage {}

    /** The response to a {@link ListRequest}. {@code report} is null if the sender is not a voter of that group. */
    record ListReply(long number, @Nullable VoterReport report) implements ConsistentDataMessage {}

    /** Asks a voter how much of the log it has stored. Only sent to members that announce {@code keep-vote}. */
    record FlushRequest(String group) implements ConsistentDataMessage {}

    /** The response to a {@link FlushRequest}. The log up to {@code index} is committed, and on the sender's disk. */
    record FlushReply(String group, long index) implements ConsistentDataMessage {}
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.microraft.RaftEndpoint;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.RaftMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a leader wait for a strict majority when the number of voters is even.
 *
 * <p><b>Upstream behaviour:</b> with an even number of voters above two, {@code RaftState.logReplicationQuorumSize} is
 * half of them, for commits and for linearizable reads. Two of four voters overlap every election quorum of those four,
 * but not every quorum of the three that remain after a removal. A leader that has appended the removal and one that
 * has not seen it can therefore both commit. Every voter replacement passes through four voters.
 *
 * <p><b>Correction:</b> the quorum size cannot be configured, so the leader is never shown that a follower has
 * acknowledged more than a majority has. The log index and the query sequence number of each response are capped, and
 * the rest is delivered when other followers catch up. Understating an acknowledgement is always safe in Raft. A capped
 * response still counts as a heartbeat. Nothing changes on the wire.
 *
 * <p><b>Report:</b> MICRORAFT.md#an-even-number-of-voters-can-lose-a-committed-write
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class EvenVoterQuorumWorkaround {

    /** Matches no request, so the leader keeps its back-off instead of repeating the request at once. */
    private static final long NO_FLOW_CONTROL = 0;

    private final Map<RaftEndpoint, Long> logIndexes = new HashMap<>();
    private final Map<RaftEndpoint, Long> queryNumbers = new HashMap<>();

    /** The latest response of each voter that the leader has not seen in full. */
    private final Map<RaftEndpoint, AppendEntriesSuccessResponse> withheld = new LinkedHashMap<>();

    /** The arrival of each voter's latest response, if that was withheld. It outlasts the last replay. */
    private final Map<RaftEndpoint, Long> arrivals = new HashMap<>();

    private final LongSupplier clockMillis;
    private int term;

    EvenVoterQuorumWorkaround(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /** {@return when a follower last responded} MicroRaft's {@code timestamp} also advances with each replay of a withheld response. */
    long arrivalMillis(RaftEndpoint follower, long timestamp) {
        return arrivals.getOrDefault(follower, timestamp);
    }

    /**
     * {@return the messages to pass to the Raft node, in order, in place of one that was received}
     *
     * @param message the received message
     * @param currentTerm the node's term
     * @param voters the voters of the node's effective configuration, which may not be committed yet
     */
    List<RaftMessage> filter(RaftMessage message, int currentTerm, Collection<RaftEndpoint> voters) {
        if (term != currentTerm) {
            term = currentTerm;
            withheld.clear();
            arrivals.clear();
            forgetAcknowledgements();
        }
        RaftEndpoint sender = message.getSender();
        Long queryNumber = message.getTerm() == term ? queryNumber(message) : null;
        if (queryNumber != null && !arrivals.isEmpty()) {
            arrivals.keySet().retainAll(voters);
            arrivals.remove(sender);
        }
        if (voters.size() <= 2 || voters.size() % 2 != 0) {
            return releaseAll(message);
        }
        if (queryNumber == null || !voters.contains(sender)) {
            return List.of(message);
        }
        queryNumbers.merge(sender, queryNumber, Math::max);
        if (message instanceof AppendEntriesSuccessResponse success) {
            logIndexes.merge(sender, success.getLastLogIndex(), Math::max);
        }
        withheld.keySet().retainAll(voters);
        withheld.remove(sender);
        return cap(message, new Limit(majorityValue(logIndexes, voters), majorityValue(queryNumbers, voters)));
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read the result
    private List<RaftMessage> releaseAll(RaftMessage message) {
        forgetAcknowledgements();
        if (withheld.isEmpty()) {
            return List.of(message);
        }
        List<RaftMessage> messages = new ArrayList<>(withheld.values());
        withheld.clear();
        messages.add(message);
        return messages;
    }

    private void forgetAcknowledgements() {
        logIndexes.clear();
        queryNumbers.clear();
    }

    private List<RaftMessage> cap(RaftMessage message, Limit limit) {
        List<RaftMessage> messages = new ArrayList<>();
        // Ending the back-off of the others keeps two followers that are each ahead in one respect from waiting for
        // each other.
        withheld.values().forEach(other -> messages.add(limit.cap(other, other.getFlowControlSequenceNumber())));
        withheld.values().removeIf(limit::covers);
        switch (message) {
            case AppendEntriesFailureResponse failure -> messages.add(limit.cap(failure));
            case InstallSnapshotResponse snapshot -> messages.add(limit.cap(snapshot));
            case AppendEntriesSuccessResponse success
            when !limit.covers(success) -> {
                withheld.put(success.getSender(), success);
                arrivals.put(success.getSender(), clockMillis.getAsLong());
                messages.add(limit.cap(success, NO_FLOW_CONTROL));
            }
            default -> messages.add(message);
        }
        return messages;
    }

    /** {@return the read round that a response acknowledges, or null if the message is no such response} */
    static @Nullable Long queryNumber(RaftMessage message) {
        if (message instanceof AppendEntriesSuccessResponse success) {
            return success.getQuerySequenceNumber();
        }
        if (message instanceof AppendEntriesFailureResponse failure) {
            return failure.getQuerySequenceNumber();
        }
        return message instanceof InstallSnapshotResponse snapshot ? snapshot.getQuerySequenceNumber() : null;
    }

    /** {@return the highest value that enough followers have reached to form a majority with the leader} */
    private static long majorityValue(Map<RaftEndpoint, Long> values, Collection<RaftEndpoint> voters) {
        return voters.stream()
                .map(voter -> values.getOrDefault(voter, 0L))
                .sorted(Comparator.reverseOrder())
                .toList()
                .get(voters.size() / 2 - 1);
    }

    /** The log index and the read round that a majority has acknowledged. */
    private record Limit(long logIndex, long queryNumber) {
        boolean covers(AppendEntriesSuccessResponse response) {
            return response.getLastLogIndex() <= logIndex && response.getQuerySequenceNumber() <= queryNumber;
        }

        RaftMessage cap(AppendEntriesSuccessResponse response, long flowControlNumber) {
            return FACTORY.createAppendEntriesSuccessResponseBuilder()
                    .setGroupId(response.getGroupId())
                    .setSender(response.getSender())
                    .setTerm(response.getTerm())
                    .setLastLogIndex(Math.min(response.getLastLogIndex(), logIndex))
                    .setQuerySequenceNumber(Math.min(response.getQuerySequenceNumber(), queryNumber))
                    .setFlowControlSequenceNumber(flowControlNumber)
                    .build();
        }

        RaftMessage cap(AppendEntriesFailureResponse response) {
            return FACTORY.createAppendEntriesFailureResponseBuilder()
                    .setGroupId(response.getGroupId())
                    .setSender(response.getSender())
                    .setTerm(response.getTerm())
                    .setExpectedNextIndex(response.getExpectedNextIndex())
                    .setQuerySequenceNumber(Math.min(response.getQuerySequenceNumber(), queryNumber))
                    .setFlowControlSequenceNumber(response.getFlowControlSequenceNumber())
                    .build();
        }

        RaftMessage cap(InstallSnapshotResponse response) {
            return FACTORY.createInstallSnapshotResponseBuilder()
                    .setGroupId(response.getGroupId())
                    .setSender(response.getSender())
                    .setTerm(response.getTerm())
                    .setSnapshotIndex(response.getSnapshotIndex())
                    .setRequestedSnapshotChunkIndex(response.getRequestedSnapshotChunkIndex())
                    .setQuerySequenceNumber(Math.min(response.getQuerySequenceNumber(), queryNumber))
                    .setFlowControlSequenceNumber(response.getFlowControlSequenceNumber())
                    .build();
        }
    }
}

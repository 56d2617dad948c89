/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import java.util.List;
import java.util.function.ToLongFunction;

/** Workarounds for the way in which MicroRaft sends its log to a follower that is behind. */
final class LogReplicationWorkarounds {

    /** While a much larger message is on its way, the heartbeats behind it arrive too late. */
    private static final long MAX_BATCH_BYTES = 1_000_000;

    private LogReplicationWorkarounds() {}

    /**
     * Truncates a batch to a size in bytes. The follower acknowledges what it received, and is then sent the rest.
     *
     * <p><b>Upstream behaviour:</b> batches are limited by the number of entries only.
     */
    static AppendEntriesRequest shortened(AppendEntriesRequest request, ToLongFunction<Object> sizes) {
        List<LogEntry> entries = request.getLogEntries();
        int count = 0;
        for (long bytes = 0; count < entries.size() && bytes < MAX_BATCH_BYTES; count++) {
            bytes += sizes.applyAsLong(entries.get(count).getOperation());
        }
        if (count == entries.size()) {
            return request;
        }
        return FACTORY.createAppendEntriesRequestBuilder()
                .setGroupId(request.getGroupId())
                .setSender(request.getSender())
                .setTerm(request.getTerm())
                .setPreviousLogTerm(request.getPreviousLogTerm())
                .setPreviousLogIndex(request.getPreviousLogIndex())
                .setCommitIndex(request.getCommitIndex())
                .setLogEntries(entries.subList(0, count))
                .setQuerySequenceNumber(request.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(request.getFlowControlSequenceNumber())
                .build();
    }

    /**
     * Makes the leader try the start of its log next, after a follower has rejected a first probe. A follower that has more
     * responds with its commit index, and one that has less is sent a snapshot.
     *
     * <p><b>Upstream behaviour:</b> the leader steps back by one entry per round trip, so a new member needs as many round trips as
     * the log has entries.
     *
     * <p><b>Report:</b> docs/internals/microraft.md#a-new-member-needs-one-round-trip-for-each-entry
     *
     * @return the response to pass to the Raft node
     */
    static AppendEntriesFailureResponse skipBack(AppendEntriesFailureResponse response, RaftState leader) {
        LeaderState leadership = leader.leaderState();
        FollowerState follower = leadership == null ? null : leadership.getFollowerStateOrNull(response.getSender());
        if (follower == null
                || response.getTerm() != leader.term()
                || follower.matchIndex() != 0
                || follower.nextIndex() != response.getExpectedNextIndex()) {
            return response;
        }
        long rejectedIndex = lowestNextIndex(leader.log()) + 1; // MicroRaft subtracts one
        if (rejectedIndex >= follower.nextIndex()) {
            return response;
        }
        follower.nextIndex(rejectedIndex);
        return FACTORY.createAppendEntriesFailureResponseBuilder()
                .setGroupId(response.getGroupId())
                .setSender(response.getSender())
                .setTerm(response.getTerm())
                .setExpectedNextIndex(rejectedIndex)
                .setQuerySequenceNumber(response.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(response.getFlowControlSequenceNumber())
                .build();
    }

    /** {@return the lowest index from which a follower can be served without a snapshot} */
    static long lowestNextIndex(RaftLog log) {
        long low = 1;
        long high = log.snapshotIndex() + 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (log.containsLogEntry(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        // A request also names the term of the entry before its first one.
        return low == 1 || low > log.snapshotIndex() ? low : low + 1;
    }
}

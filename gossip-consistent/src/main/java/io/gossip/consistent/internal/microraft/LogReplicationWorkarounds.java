/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.AppendEntriesFailureResponse;

/** Workarounds for the way in which MicroRaft sends its log to a follower that is behind. */
final class LogReplicationWorkarounds {

    private LogReplicationWorkarounds() {}

    /**
     * Makes the leader try the start of its log next, after a follower has rejected a first probe. A follower that has more
     * responds with its commit index, and one that has less is sent a snapshot.
     *
     * <p><b>Upstream behaviour:</b> the leader steps back by one entry per round trip, so a new member needs as many round trips as
     * the log has entries.
     *
     * <p><b>Report:</b> MICRORAFT.md#a-new-member-needs-one-round-trip-for-each-entry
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

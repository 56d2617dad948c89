/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNodeStatus;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.RaftState;
import io.microraft.impl.task.LeaderElectionTimeoutTask;
import io.microraft.model.message.PreVoteResponse;
import java.util.Random;

/** Workarounds for the ways in which a quorum of live voters fails to elect a leader. */
final class ElectionWorkarounds {
    private static final int MAX_EXTRA_TIMEOUTS = 5;

    /** Adaptive elections back off to 4 s, so that slow members elect even a first leader. In MicroRaft's time. */
    private static final long ADAPTIVE_SPREAD_MILLIS = 4_000L * AcceleratedRaftClock.SPEED_FACTOR;

    private ElectionWorkarounds() {}

    /**
     * {@return the delay of a scheduled task} A candidate's timeout gets longer and more random with each term that had no leader.
     * It also allows for the flushes of the votes, and for slow members.
     *
     * <p><b>Upstream behaviour:</b> the timeout varies by a tenth. On a slow network, candidates split the vote again and again.
     *
     * <p><b>Report:</b> MICRORAFT.md#candidates-split-the-vote-many-times-on-a-slow-network
     */
    static long delayMillis(
            Runnable task,
            long requestedMillis,
            long toleratedMillis,
            boolean isAdaptive,
            RaftState state,
            Random random) {
        if (!(task instanceof LeaderElectionTimeoutTask)) {
            return requestedMillis;
        }
        long millis = requestedMillis + AcceleratedRaftClock.SPEED_FACTOR * toleratedMillis;
        int failedTerms = state.term() - state.log().lastLogOrSnapshotTerm() - 1;
        long maxSpreadMillis = isAdaptive ? Math.max(millis, ADAPTIVE_SPREAD_MILLIS) : millis * MAX_EXTRA_TIMEOUTS;
        return millis + (long) (random.nextDouble() * Math.min(millis * failedTerms, maxSpreadMillis));
    }

    /**
     * Moves a node to the term of a voter that has rejected its pre-vote as outdated.
     *
     * <p><b>Upstream behaviour:</b> the node keeps its term. If it has the best log and the others need its vote, no candidate can win.
     *
     * <p><b>Report:</b> MICRORAFT.md#a-rejected-pre-vote-does-not-update-the-term
     */
    static void adoptTerm(PreVoteResponse response, RaftNodeImpl node) {
        RaftState state = node.state();
        if (node.getStatus() != RaftNodeStatus.TERMINATED
                && state.preCandidateState() != null
                && response.getTerm() > state.term() + 1) {
            node.toFollower(response.getTerm());
        }
    }

    /**
     * {@return whether a response is for a term that has begun meanwhile}
     *
     * <p><b>Upstream behaviour:</b> it counts as a pre-vote for the next term. A voter then deposes the leader that it has just elected.
     *
     * <p><b>Report:</b> MICRORAFT.md#a-late-pre-vote-deposes-a-new-leader
     */
    static boolean isLate(PreVoteResponse response, RaftState state) {
        return response.getTerm() <= state.term();
    }

    /**
     * {@return whether a member is a learner, and the leader has not yet committed an entry of its own term}
     *
     * <p><b>Upstream behaviour:</b> a learner receives entries at once. If the leader then dies, the learner may have the best log,
     * but cannot be elected. A voter that holds the learner's uncommitted promotion from an earlier term needs its vote and does not
     * get it, and that voter in turn rejects the others.
     *
     * <p><b>Report:</b> MICRORAFT.md#a-learner-with-the-best-log-blocks-every-election
     */
    static boolean isTooEarlyFor(RaftEndpoint member, RaftState leader) {
        if (leader.isVotingMember(member)) {
            return false;
        }
        RaftLog log = leader.log();
        long index = leader.commitIndex();
        int term = index == log.snapshotIndex()
                ? log.snapshotEntry().getTerm()
                : log.getLogEntry(index).getTerm();
        return term != leader.term();
    }
}

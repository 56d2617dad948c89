/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftRole;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.task.PreVoteTimeoutTask;
import io.microraft.impl.task.RaftNodeStatusAwareTask;
import io.microraft.model.log.BaseLogEntry;
import io.microraft.model.message.PreVoteRequest;
import java.util.concurrent.TimeUnit;

/**
 * Repeats a pre-vote that has timed out, with the same messages and timing as MicroRaft, but without a log line.
 *
 * <p><b>Upstream behaviour:</b> every round is logged at level INFO, which is five lines a second for as long as the quorum is lost. A
 * library cannot configure that logger, and a back-off would delay the election when the quorum returns.
 */
final class QuietPreVote extends RaftNodeStatusAwareTask {
    private final int term;

    private QuietPreVote(RaftNodeImpl node) {
        super(node);
        term = state.term();
    }

    /** {@return the task to run instead of one that the node is scheduling now} */
    static Runnable insteadOf(Runnable task, RaftNodeImpl node) {
        return task instanceof PreVoteTimeoutTask ? new QuietPreVote(node) : task;
    }

    @Override
    protected void doRun() {
        if (state.role() != RaftRole.FOLLOWER
                || state.leader() != null
                || state.term() != term
                || state.remoteVotingMembers().isEmpty()) {
            new PreVoteTimeoutTask(node, term).run(); // it starts no round either
            return;
        }
        state.initPreCandidateState();
        BaseLogEntry last = state.log().lastLogOrSnapshotEntry();
        PreVoteRequest request = node.getModelFactory()
                .createPreVoteRequestBuilder()
                .setGroupId(node.getGroupId())
                .setSender(node.getLocalEndpoint())
                .setTerm(term + 1)
                .setLastLogTerm(last.getTerm())
                .setLastLogIndex(last.getIndex())
                .build();
        for (RaftEndpoint voter : state.remoteVotingMembers()) {
            node.send(voter, request);
        }
        node.getExecutor().schedule(this, node.getLeaderElectionTimeoutMs(), TimeUnit.MILLISECONDS);
    }
}

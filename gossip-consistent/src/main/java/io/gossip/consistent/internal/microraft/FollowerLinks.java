/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.gossip.transport.internal.timer.TimerScheduler;
import io.microraft.RaftEndpoint;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.RaftMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's flow control for each follower. A link lasts as long as MicroRaft's state of that follower, whose flow control
 * numbers it refers to. Not thread-safe.
 */
final class FollowerLinks {
    private record Link(
            FollowerState follower,
            BatchPacer batches,
            SlowSnapshotTransferWorkaround chunks,
            CommitPacer commits,
            WriteAfterRead writes) {}

    private final RaftState state;
    private final Supplier<BatchPacer> pacers;
    private final PatchedMicroRaftNode.Wiring wiring;
    private final Map<RaftEndpoint, Link> links = new HashMap<>();
    private boolean isStopped;

    FollowerLinks(RaftState state, Supplier<BatchPacer> pacers, PatchedMicroRaftNode.Wiring wiring) {
        this.state = state;
        this.pacers = pacers;
        this.wiring = wiring;
    }

    /** {@return what to send in place of a message} */
    RaftMessage outgoing(RaftEndpoint target, RaftMessage message) {
        Link link = linkTo(target);
        if (link != null && message instanceof InstallSnapshotRequest request) {
            link.chunks.sent(request);
        }
        if (link != null && message instanceof AppendEntriesRequest request) {
            link.writes.sent(request);
            return link.batches.paced(request);
        }
        return message;
    }

    /** Sends the result of {@link #outgoing}. */
    void send(RaftEndpoint target, RaftMessage message) {
        Link link = linkTo(target);
        if (link == null) {
            wiring.sender().accept(target, message);
        } else {
            link.commits.send(message, state.effectiveGroupMembers().getLogIndex());
        }
    }

    /** Discards the messages that are held. */
    void stop() {
        isStopped = true;
    }

    /** Its timer does nothing once the leadership or the follower's membership has ended. */
    private CommitPacer newCommitPacer(RaftEndpoint member) {
        int term = state.term();
        TimerScheduler whileLinked = (millis, task) -> wiring.timers().setTimer(millis, () -> {
            if (!isStopped && state.term() == term && linkTo(member) != null) {
                task.run();
            }
        });
        return new CommitPacer(
                whileLinked, wiring.nanoTime(), message -> wiring.sender().accept(member, message));
    }

    /** {@return what to pass to the Raft node in place of a message} */
    RaftMessage incoming(RaftMessage message) {
        Link link = message.getTerm() == state.term() ? linkTo(message.getSender()) : null;
        if (link == null) {
            return message;
        }
        if (message instanceof InstallSnapshotResponse response) {
            return link.chunks.renumbered(response);
        }
        boolean isSettled = message instanceof AppendEntriesSuccessResponse success
                ? link.batches.settles(success.getFlowControlSequenceNumber(), success.getLastLogIndex())
                : message instanceof AppendEntriesFailureResponse failure
                        && link.batches.settles(failure.getFlowControlSequenceNumber(), 0);
        if (isSettled) {
            link.follower.resetRequestBackoff(); // MicroRaft would wait for the response to its latest repetition
        }
        return message;
    }

    /** {@return whether entries have waited for a response, and the Raft node has handled it without sending them} */
    boolean areEntriesDue(AppendEntriesSuccessResponse response) {
        Link link = response.getTerm() == state.term() ? linkTo(response.getSender()) : null;
        return link != null
                && link.writes.isDue(response, link.follower, state.log().lastLogOrSnapshotIndex());
    }

    /** {@return whether the committed entries that a follower lacks have at most the size of some batches} */
    boolean lagsByAtMost(int batches, RaftEndpoint member) {
        Link link = linkTo(member);
        return link != null
                && link.batches.fitsIn(
                        batches, link.follower.matchIndex(), state.commitIndex(), state.log()::getLogEntry);
    }

    @SuppressWarnings("ReferenceEquality") // each term has its own instance
    private @Nullable Link linkTo(RaftEndpoint member) {
        LeaderState leadership = state.leaderState();
        FollowerState follower = leadership == null ? null : leadership.getFollowerStateOrNull(member);
        if (follower == null) {
            return null;
        }
        Link link = links.get(member);
        if (link == null || link.follower != follower) {
            links.keySet().retainAll(state.members());
            link = new Link(
                    follower,
                    pacers.get(),
                    new SlowSnapshotTransferWorkaround(),
                    newCommitPacer(member),
                    new WriteAfterRead());
            links.put(member, link);
        }
        return link;
    }
}

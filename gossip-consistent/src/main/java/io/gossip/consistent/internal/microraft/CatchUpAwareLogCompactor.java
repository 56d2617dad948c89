/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.microraft.RaftEndpoint;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes snapshots and truncates the log, by bytes as well as by count, and throttles writes while it postpones a
 * snapshot for a member that is catching up.
 *
 * <p><b>Upstream behaviour:</b> a snapshot is taken at every multiple of a number of entries, and a tenth of that
 * number stays in the log, however large the entries are. Each snapshot restarts a running transfer. A learner receives
 * entries no faster than the voters do, so it never catches up with a saturated group.
 *
 * <p><b>Correction:</b> this class installs its own snapshots in the log. While a learner is catching up, the leader
 * postpones a due snapshot, and accepts only a quarter as many bytes as it sends to the learner. The learner's lag then
 * shrinks geometrically, and the log grows by at most a third of the state. A voter that has fallen behind the log is
 * treated alike. MicroRaft's own snapshots would move the start of the log back over entries that are gone, so each of
 * them is preempted by one at the same index.
 *
 * <p>Postponing and throttling are one mechanism. The throttle applies only during a postponement, which it keeps
 * short, and both depend on who was sent the current snapshot and on where the log would be truncated.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class CatchUpAwareLogCompactor {
    /** The size of the entries after which a snapshot is due, and the most that stays in the log behind a snapshot. */
    static final long SNAPSHOT_BYTES = 8 << 20;

    /** The heap that a log entry takes beside its operation, roughly. */
    private static final int ENTRY_OVERHEAD_BYTES = 256;

    private static final int BYTES_SENT_PER_BYTE_ACCEPTED = 4;
    private static final long CAUGHT_UP_ENTRIES = 100;

    /**
     * A learner that is silent for longer must not slow the group down. In MicroRaft's time. Its transfer goes on, and begins again
     * only if a snapshot is due meanwhile.
     */
    private static final long SILENCE_MILLIS = 1_500L * AcceleratedRaftClock.SPEED_FACTOR;

    private final RaftState raft;
    private final FollowerLinks links;
    private final EvenVoterQuorumWorkaround quorum;
    private final AcceleratedRaftClock clock;
    private final PatchedMicroRaftNode.Host host;
    private final ReplicaStore store;
    private final int snapshotEntries;

    /** The members that were sent a chunk of the current snapshot. */
    private final Set<RaftEndpoint> sentSnapshot = new HashSet<>();

    private long bytesSinceSnapshot;
    private boolean isPostponing;
    private long creditBytes;

    CatchUpAwareLogCompactor(
            RaftState raft,
            FollowerLinks links,
            EvenVoterQuorumWorkaround quorum,
            AcceleratedRaftClock clock,
            PatchedMicroRaftNode.Host host,
            ReplicaStore store,
            int snapshotEntries) {
        this.raft = raft;
        this.links = links;
        this.quorum = quorum;
        this.clock = clock;
        this.host = host;
        this.store = store;
        this.snapshotEntries = snapshotEntries;
    }

    /** {@return MicroRaft's own snapshot interval, which also sizes its log and so limits a postponement} */
    static int upstreamInterval(int snapshotEntries) {
        return 10 * snapshotEntries;
    }

    /** Must be called after each entry that is applied, before the next one. */
    void applied(long index, long operationBytes) {
        bytesSinceSnapshot += ENTRY_OVERHEAD_BYTES + operationBytes;
        boolean isDue =
                bytesSinceSnapshot >= SNAPSHOT_BYTES || index - raft.log().snapshotIndex() >= snapshotEntries;
        boolean isForced = index % upstreamInterval(snapshotEntries) == 0
                || bytesSinceSnapshot > 2 * SNAPSHOT_BYTES + host.stateBytes() / 2;
        isPostponing = isDue && !isForced && isAnyCatchingUp();
        if (isForced || (isDue && !isPostponing)) {
            takeSnapshot(index);
        }
    }

    void snapshotReplaced() {
        bytesSinceSnapshot = 0;
        creditBytes = 0;
        sentSnapshot.clear();
        isPostponing = false;
    }

    /** {@return whether the leader may append an operation of this size now} If so, it is counted. */
    boolean tryAppend(long operationBytes) {
        if (!isPostponing || !isAnyCatchingUp()) {
            return true;
        }
        if (creditBytes <= 0) {
            return false;
        }
        creditBytes -= ENTRY_OVERHEAD_BYTES + operationBytes;
        return true;
    }

    void sent(RaftEndpoint target, RaftMessage message) {
        SnapshotChunk chunk = message instanceof InstallSnapshotRequest request ? request.getSnapshotChunk() : null;
        if (chunk != null) {
            sentSnapshot.add(target);
        }
        if (!isPostponing || !isHelped(target)) {
            return;
        }
        long bytes = chunk == null ? 0 : host.sizeOf(chunk.getOperation());
        if (message instanceof AppendEntriesRequest request) {
            for (LogEntry entry : request.getLogEntries()) {
                bytes += sizeOf(entry);
            }
        }
        creditBytes += bytes / BYTES_SENT_PER_BYTE_ACCEPTED;
    }

    private boolean isHelped(RaftEndpoint member) {
        return !raft.isVotingMember(member) || sentSnapshot.contains(member);
    }

    private boolean isAnyCatchingUp() {
        LeaderState leadership = raft.leaderState();
        if (leadership == null) {
            return false;
        }
        for (Map.Entry<RaftEndpoint, FollowerState> member :
                leadership.getFollowerStates().entrySet()) {
            FollowerState follower = member.getValue();
            long heardMillis = quorum.arrivalMillis(member.getKey(), follower.responseTimestamp());
            if (isHelped(member.getKey())
                    && clock.millis() - heardMillis < SILENCE_MILLIS
                    && (follower.matchIndex() < lowestCaughtUpIndex() || isLaggingLearner(member.getKey()))) {
                return true;
            }
        }
        return false;
    }

    private boolean isLaggingLearner(RaftEndpoint member) {
        return !raft.isVotingMember(member) && !links.lagsByAtMost(1, member);
    }

    /** {@return the index that a learner needs, so that it can continue from the log behind a snapshot taken now} */
    private long lowestCaughtUpIndex() {
        long applied = raft.lastApplied();
        return Math.min(applied, truncationIndex(applied, CAUGHT_UP_ENTRIES) + 2);
    }

    private void takeSnapshot(long index) {
        RaftLog log = raft.log();
        int term = log.getLogEntry(index).getTerm();
        RaftGroupMembersView members =
                raft.committedGroupMembers().populate(FACTORY.createRaftGroupMembersViewBuilder());
        SnapshotEntry snapshot = PatchedMicroRaftNode.snapshot(term, index, members, host.snapshot());
        long discarded = truncationIndex(index, snapshotEntries);
        log.setSnapshot(snapshot, discarded);
        long last = log.lastLogOrSnapshotIndex();
        store.compacted(
                discarded,
                snapshot,
                last > index ? log.getLogEntriesBetween(index + 1, last) : List.of(),
                host.stateBytes());
        snapshotReplaced();
    }

    /** {@return the last index to discard} The entries after it spare a follower that is slightly behind a snapshot transfer. */
    private long truncationIndex(long snapshotIndex, long maxEntries) {
        RaftLog log = raft.log();
        long lowest = Math.max(0, snapshotIndex - Math.min(maxEntries, Math.max(1, snapshotEntries / 2)));
        long index = snapshotIndex;
        for (long bytes = 0; index > lowest && bytes < SNAPSHOT_BYTES && log.containsLogEntry(index); index--) {
            bytes += sizeOf(log.getLogEntry(index));
        }
        return index;
    }

    private long sizeOf(LogEntry entry) {
        return ENTRY_OVERHEAD_BYTES + host.sizeOf(entry.getOperation());
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import io.gossip.explorer.check.Checker;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows one voter id through all processes that run it. It checks how the replica changes, and that it keeps what its messages promise.
 *
 * <p>The methods for messages take the replica that sends them. That is null if it has stopped while the message waited for the disk.
 */
public final class ReplicaInvariants {
    /** States are compared at the indexes that are multiples of this, because hashing one takes as long as a snapshot. */
    static final int FINGERPRINT_INTERVAL = 32;

    /**
     * The state that a successful reply to a request must cover.
     *
     * @param committed the group's commit index when the request arrived
     * @param term the replica's term at that time
     * @param entry the lowest index that the request can get in that term; 0 for a read
     */
    public record Arrival(long committed, int term, long entry) {}

    private record Position(long index, int term) {
        static final Position START = new Position(0, 0);

        static Position of(Log log, long index) {
            return new Position(index, log.termAt(index));
        }

        boolean isIn(Log log) {
            return log.has(index, term);
        }
    }

    private record Seen(int term, boolean leads, long commit, Position last, Collection<?> voters) {}

    private final Object id;
    private final GroupInvariants group;
    private @Nullable Seen seen;
    private boolean hasRun;
    private boolean isOutdated;

    /** The index up to which the running replica's entries have been reported as committed. */
    private long reported;

    private int revealedTerm;
    private int votedTerm;
    private int acknowledgedTerm;
    private long acknowledgedIndex;
    private Position committed = Position.START;

    ReplicaInvariants(Object id, GroupInvariants group) {
        this.id = id;
        this.group = group;
    }

    /**
     * Notes that a process has started this replica, or has resumed it from a disk.
     *
     * @param isTampered whether its files have been corrupted or replaced with an older copy
     */
    public void started(ReplicaView replica, boolean isTampered) {
        if (hasRun) {
            boolean keepsPromises = replica.term() >= revealedTerm
                    && (replica.term() > votedTerm || votedTerm == 0 || replica.hasVoted())
                    && (replica.term() > acknowledgedTerm || replica.lastIndex() >= acknowledgedIndex)
                    && committed.isIn(replica);
            if (isTampered) {
                isOutdated |= !keepsPromises;
                committed = keepsPromises ? committed : Position.START;
            } else {
                group.check(
                        Checker.RESUMPTION,
                        keepsPromises,
                        () -> id + " resumed in term " + replica.term() + (replica.hasVoted() ? " with" : " without")
                                + " a vote and with " + replica.lastIndex() + " entries. It had revealed term "
                                + revealedTerm + ", voted in term " + votedTerm + ", acknowledged entry "
                                + acknowledgedIndex + " in term " + acknowledgedTerm
                                + " and stored the committed entry "
                                + committed.index());
            }
        }
        hasRun = true;
        seen = null;
        reported = 0;
    }

    /** {@return whether it has ever resumed from tampered files that lacked what it had promised} */
    public boolean isOutdated() {
        return isOutdated;
    }

    /** Checks what has changed since the last call. The replica must be between two of its tasks, and not paused. */
    public void observe(ReplicaView replica) {
        Seen before = seen;
        if (before == null
                || before.term() != replica.term()
                || before.leads() != replica.leads()
                || before.commit() != replica.commitIndex()
                || before.last().index() != replica.lastIndex()
                || !before.last().isIn(replica)) {
            seen = new Seen(
                    replica.term(),
                    replica.leads(),
                    replica.commitIndex(),
                    Position.of(replica, replica.lastIndex()),
                    replica.voters());
            checkRole(replica, before);
            checkLog(replica, before);
        }
        if (reported < replica.commitIndex()) {
            reportCommits(replica);
        }
    }

    private void checkRole(ReplicaView replica, @Nullable Seen before) {
        if (replica.leads()) {
            takePart();
        }
        if (before != null) {
            group.check(
                    Checker.MONOTONICITY,
                    replica.term() >= before.term() && replica.commitIndex() >= before.commit(),
                    () -> id + " went from term " + before.term() + " and commit index " + before.commit() + " to "
                            + replica.term() + " and " + replica.commitIndex());
        }
        if (before != null && before.leads() && replica.leads() && before.term() == replica.term()) {
            group.check(
                    Checker.LEADER_APPEND_ONLY,
                    before.last().isIn(replica),
                    () -> "the leader " + id + " dropped its entry "
                            + before.last().index());
            if (replica.commitIndex() > before.commit()) {
                group.advanced(id, replica, before.voters());
            }
            if (replica.voters().size() < before.voters().size()) {
                group.shrank(id, replica);
            }
        } else if (replica.leads()) {
            group.elected(id, replica);
        }
    }

    private void checkLog(ReplicaView replica, @Nullable Seen before) {
        long known =
                before == null ? 0 : before.last().isIn(replica) ? before.last().index() : reported;
        for (long index = Math.max(known, replica.snapshotIndex()) + 1; index <= replica.lastIndex(); index++) {
            group.appended(id, replica, index);
        }
        if (reported > 0) {
            group.check(
                    Checker.STATE_MACHINE_SAFETY,
                    committed.isIn(replica),
                    () -> id + " dropped the committed entry " + committed.index());
        }
        long commit = replica.commitIndex();
        if (commit > (before == null ? 0 : before.commit()) && commit % FINGERPRINT_INTERVAL == 0) {
            group.applied(id, replica);
        }
    }

    private void reportCommits(ReplicaView replica) {
        Log stored = replica.stored();
        long end = Math.min(replica.commitIndex(), (stored == null ? replica : stored).lastIndex());
        if (end > reported && end >= replica.snapshotIndex() && (stored == null || stored.agrees(replica, end))) {
            for (long index = Math.max(reported + 1, replica.snapshotIndex()); index <= end; index++) {
                group.committed(id, replica, index);
            }
            if (end > committed.index()) {
                committed = Position.of(replica, end);
            }
            reported = end;
        }
    }

    private void takePart() {
        if (isOutdated) {
            group.outdatedReplicaTookPart();
        }
    }

    /** Notes any message but those of a pre-vote, which name a term that has not begun. */
    public void revealed(@Nullable ReplicaView replica, int term) {
        revealedTerm = Math.max(revealedTerm, term);
        group.revealed(term);
        checkStored(replica, stored -> stored.term() >= term, () -> "term " + term);
    }

    /** Notes a vote for a process. A request for votes reveals the candidate's own. */
    public void voted(@Nullable ReplicaView replica, int term, String candidate) {
        takePart();
        votedTerm = Math.max(votedTerm, term);
        group.voted(id, term, candidate);
        checkStored(replica, stored -> stored.term() > term || stored.hasVoted(), () -> "its vote in term " + term);
    }

    /** Notes the acknowledgement of a leader's entries. A later leader may have replaced them in the same flush. */
    public void acknowledged(@Nullable ReplicaView replica, int term, long index) {
        takePart();
        acknowledgedIndex = term > acknowledgedTerm ? index : Math.max(acknowledgedIndex, index);
        acknowledgedTerm = Math.max(acknowledgedTerm, term);
        group.acknowledged(id, term, index);
        if (replica != null) {
            checkStored(
                    replica,
                    stored -> stored.term() > term
                            || (replica.term() > term ? stored.lastIndex() >= index : stored.agrees(replica, index)),
                    () -> "its acknowledgement of entry " + index);
        }
    }

    /** Notes a message that says that an entry is committed, or depends on its effect. */
    public void revealedCommit(@Nullable ReplicaView replica, long index) {
        if (replica != null) {
            checkStored(replica, stored -> stored.agrees(replica, index), () -> "the commit of entry " + index);
        }
    }

    /** {@return what the reply to a request that has just arrived must cover} */
    public Arrival requested(ReplicaView replica, boolean isWrite) {
        return new Arrival(group.commitIndex(), replica.term(), isWrite ? replica.lastIndex() + 1 : 0);
    }

    /** Notes a successful reply. */
    public void replied(ReplicaView replica, Arrival arrival, Object request) {
        long index = Math.max(arrival.committed(), arrival.term() == replica.term() ? arrival.entry() : 0);
        group.check(
                Checker.FRESH_REPLIES,
                replica.commitIndex() >= index,
                () -> id + " replied to " + request + " at commit index " + replica.commitIndex() + ", but needed "
                        + index);
        revealedCommit(replica, Math.min(index, replica.commitIndex()));
    }

    private void checkStored(@Nullable ReplicaView replica, Predicate<Log> has, Supplier<String> what) {
        Log stored = replica == null ? null : replica.stored();
        if (stored != null) {
            group.check(
                    Checker.FLUSH_FIRST,
                    has.test(stored),
                    () -> id + " revealed " + what.get() + " while its disk had term " + stored.term()
                            + (stored.hasVoted() ? " with" : " without") + " a vote, and " + stored.lastIndex()
                            + " entries");
        }
    }
}

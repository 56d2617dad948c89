/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.status.Durability;
import io.gossip.common.internal.status.Explanation;
import io.gossip.consistent.internal.group.GroupSuccession.Group;
import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.StorageGossip.Found;
import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.LogPosition;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.server.RaftReplicaServer;
import io.gossip.consistent.internal.storage.Journal;
import io.gossip.consistent.internal.storage.StoredReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A member's storage for its group in {@code consistent-data-dir}. Until it is {@linkplain #open opened} it stores nothing,
 * and nothing waits for it. Not thread-safe.
 *
 * <p>Other members give up their replicas for a group that replaces theirs. So a member names a group to others only when
 * that group, and any data that it begins with, is on its disk.
 */
public final class GroupStorage {
    private final RaftMemberEnvironment environment;
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private @Nullable Journal journal;
    private Runnable onStored = () -> {};
    private @Nullable Group requested;
    private @Nullable Group stored;
    private List<String> lastVoters = List.of();
    private @Nullable Found found;
    private @Nullable StoredReplica retired;
    private String committedGroup = "";
    private LogPosition committed = LogPosition.START;
    private @Nullable String damage;
    private @Nullable String failure;
    private boolean hasHistory;
    private boolean isClosed;
    private boolean isReading;

    GroupStorage(RaftMemberEnvironment environment) {
        this.environment = environment;
    }

    /** Continues from a directory. {@code listener} is run when {@link #group} has changed. */
    void open(Journal.Opened opened, Runnable listener) {
        onStored = listener;
        damage = opened.damage();
        hasHistory = damage != null || hasBelonged(opened);
        use(opened);
        if (damage != null) {
            environment.error(RaftFailureMessages.damaged(damage));
        }
    }

    /** A new member stores its group's name and a learner's log while it is held, and must not escape the hold by a restart. */
    private static boolean hasBelonged(Journal.Opened opened) {
        StoredGroup group = opened.journal().group();
        StoredReplica log = opened.replica();
        if (group == null) {
            return false;
        }
        return opened.retired() != null
                || (log == null ? !group.voters().isEmpty() : log.voters().contains(log.self()));
    }

    /** {@return a new journal in place of the one that has failed} Nothing is stored until it is passed to {@link #recover}. */
    CompletableFuture<Journal.Opened> reopen() {
        return Objects.requireNonNull(journal).reopen();
    }

    /** Ends a {@link #failure}. The member's group may have changed meanwhile, and is stored again by the next {@link #remember}. */
    void recover(Journal.Opened opened) {
        failure = null;
        requested = stored; // a group that was given up may be bootstrapped again
        use(opened);
        environment.storage().setWithdrawn(false);
    }

    private void use(Journal.Opened opened) {
        journal = opened.journal();
        StoredGroup group = opened.journal().group();
        if (group != null && (stored == null || stored.name().equals(group.name()))) {
            stored = new Group(group.name(), group.superseded());
            requested = stored;
            lastVoters = group.voters();
            StoredReplica log = opened.replica();
            if (log != null && log.initial().group().equals(group.name())) {
                announceCommitted(group.name(), log.committed());
            }
            announce(
                    new Found(
                            group.name(),
                            log == null ? 0 : log.lastTerm(),
                            log == null ? 0 : log.lastIndex(),
                            lastVoters),
                    opened.retired());
        }
    }

    /** Announces the later of two logs. A learner that has not caught up has less than the log that it retired. */
    private void announce(Found active, @Nullable StoredReplica former) {
        if (former != null) {
            announceCommitted(active.group(), former.committed());
        }
        Found other = former == null
                ? active
                : new Found(active.group(), former.lastTerm(), former.lastIndex(), active.voters());
        retired = Found.BY_LOG.compare(other, active) > 0 ? former : null;
        found = retired == null ? active : other;
        environment.storage().announceFound(found);
    }

    /** Lets a replica that runs on an older copy of its log find that out. A leader counts its own entries before they are flushed. */
    void announceCommitted(String group, LogPosition position) {
        Journal open = writable();
        LogPosition known = announced(group);
        if (open != null && !known.covers(position)) {
            LogPosition highest = known.max(position);
            committedGroup = group;
            committed = highest;
            open.afterAll(() -> environment.storage().announceCommitted(group, highest));
        }
    }

    /** {@return the highest position that this member has {@linkplain #announceCommitted announced} for a group} */
    LogPosition announced(String group) {
        return group.equals(committedGroup) ? committed : LogPosition.START;
    }

    /** Announces that the log in use is none to restart the group from. */
    void announceOutdated(String group) {
        found = new Found(group, 0, 0, lastVoters);
        environment.storage().announceFound(found);
    }

    /** Reads and announces the retired log, once in each outage of a member that does not vote. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles the failure
    void findRetired(boolean isLearner) {
        Journal open = writable();
        if (open == null || requested == null || found != null || isReading) {
            return;
        }
        Journal.Stats stats = open.stats();
        Found active = new Found(
                requested.name(), isLearner ? stats.lastTerm() : 0, isLearner ? stats.lastIndex() : 0, lastVoters);
        found = active;
        isReading = true;
        open.afterAll(() -> open.readRetired(active.group()).whenComplete((log, unreadable) -> {
            isReading = false;
            if (unreadable != null) {
                environment.error("Cannot read the retired Raft logs in consistent-data-dir: " + unreadable
                        + ". Check the disk, and keep its files");
            } else if (found != null) { // otherwise the outage has ended
                announce(active, log.orElse(null));
            }
        }));
    }

    /** {@return the most advanced retired log of this member's group} */
    CompletableFuture<Optional<StoredReplica>> readRetired() {
        Journal open = journal;
        Group group = requested;
        if (open == null || group == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return open.readRetired(group.name());
    }

    boolean isReading() {
        return isReading;
    }

    boolean isDurable() {
        return journal != null;
    }

    /** {@return whether this member has a directory, and a group in it} */
    public boolean keepsGroup() {
        return journal != null && (requested != null || journal.group() != null);
    }

    /** {@return whether an earlier process has voted with this directory, or has been a spare member beside a complete group} */
    boolean hasHistory() {
        return hasHistory;
    }

    /** {@return why a log was set aside at the start, or null if none was} */
    public @Nullable String damage() {
        return damage;
    }

    /** {@return why this member can run no replica, or null if it can} */
    public @Nullable String failure() {
        return failure;
    }

    /** {@return why this member takes no part in a bootstrap, or null if it does} */
    @Nullable
    String bootstrapObstacle() {
        return failure != null || damage == null ? failure : Explanation.name(damage);
    }

    /** {@return the latest group that this member may name to others} */
    @Nullable
    Group group() {
        return stored;
    }

    List<String> lastVoters() {
        return lastVoters;
    }

    private @Nullable Journal writable() {
        return failure == null && !isClosed ? journal : null;
    }

    /**
     * Stores this member's group, if anything has changed.
     *
     * @param voters its voters; empty while it has no leader, which keeps the last ones
     * @param rival the group beside which the replica is parked, or null
     */
    void remember(Group group, List<String> voters, @Nullable String rival) {
        if (!voters.isEmpty() || requested == null || !requested.name().equals(group.name())) {
            lastVoters = voters;
            forgetFound();
        }
        boolean isNew = !group.equals(requested);
        requested = group;
        Journal open = writable();
        if (open != null) {
            open.remember(new StoredGroup(group.name(), group.superseded(), lastVoters, rival));
            if (isNew) {
                open.afterAll(() -> {
                    stored = group;
                    onStored.run();
                });
            }
        } else if (!isClosed) {
            stored = group;
        }
    }

    /** Drops a group that is in no directory. */
    void forget() {
        requested = null;
        stored = null;
    }

    /** The retired log stays on the disk, but need not take up memory beside a group that works. */
    private void forgetFound() {
        retired = null;
        if (found != null) {
            found = null;
            environment.storage().announceFound(null);
        }
    }

    /** {@return the retired log during an outage, if it is the latest one that this member has} */
    @Nullable
    StoredReplica retired() {
        return retired;
    }

    /** {@return the storage of a new replica} The former log is retired. */
    RaftReplicaServer.@Nullable Storage begin(InitialRaftGroupConfiguration initialVoters, VoterId voter) {
        forgetFound();
        return journal == null ? null : new RaftReplicaServer.Storage(journal, journal.begin(initialVoters, voter));
    }

    /** Records how far the replica that is about to be retired knew its log to be committed. */
    void committed(long index) {
        Journal open = writable();
        if (open != null) {
            open.committed(index);
        }
    }

    /** Records that the replica must never vote again. Its log is kept. */
    void retire() {
        Journal open = writable();
        if (open != null) {
            open.retire();
        }
    }

    /** Like {@link #retire}, but the log is not deleted when this member votes again. */
    void retireDisplaced() {
        Journal open = writable();
        if (open != null) {
            open.retireDisplaced();
        }
    }

    /** Deletes the retired logs that have committed nothing beyond what the group is known to have, and keeps the others for good. */
    void deleteRetired(LogPosition inGroup) {
        Journal open = writable();
        if (open != null) {
            open.dropRetired(
                    inGroup,
                    file -> environment.error("Kept a retired Raft log as " + file
                            + ", because it cannot be read or has committed writes that the group lacks. The group may have"
                            + " resumed from an older copy of a consistent-data-dir. Check the application's data. To continue"
                            + " with that log instead, pass the file to 'gossip group restart --from'"));
        }
    }

    /** {@return completes when all that was stored so far is durable, and fails if it never will be} */
    public CompletableFuture<Void> flushed() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Journal open = writable();
        if (journal == null) {
            done.complete(null);
        } else if (open == null) {
            done.completeExceptionally(notStored());
        } else {
            waiting.add(done);
            open.afterAll(() -> {
                done.complete(null);
                waiting.removeIf(CompletableFuture::isDone);
            });
        }
        return done;
    }

    private IllegalStateException notStored() {
        return new IllegalStateException("The new Raft group may not have been stored, because "
                + Objects.requireNonNullElse(failure, "this member has stopped")
                + ". Check the disk and this member's log");
    }

    /** Stores nothing until it has {@linkplain #recover recovered}. After a failed flush, nobody knows what the disk has. */
    void fail(String reason) {
        explainFailure(reason);
        isReading = false;
        committed = LogPosition.START; // the announcement may have been waiting for the disk
        forgetFound();
        environment.storage().setWithdrawn(true);
        failWaiting();
    }

    /** Sets the cause of the {@link #failure}, and logs it if it is new. */
    void explainFailure(String reason) {
        if (!reason.equals(failure)) {
            failure = reason;
            environment.error(RaftFailureMessages.withdrawn(reason));
        }
    }

    /** Stores nothing more. The owner of the journal flushes and closes it. */
    void close() {
        isClosed = journal != null;
        failWaiting();
    }

    private void failWaiting() {
        List.copyOf(waiting).forEach(done -> done.completeExceptionally(notStored()));
        waiting.clear();
    }

    /** {@return the figures of the journal, or null without one} */
    public Journal.@Nullable Stats stats() {
        return journal == null ? null : journal.stats();
    }

    /** {@return the log that is in use, or else the retired one that an operator can restart the group from, or null} */
    Durability.@Nullable Log log(Durability.Use use, boolean isOlderCopy) {
        if (journal == null || requested == null) {
            return null;
        }
        Journal.Stats stats = journal.stats();
        if (use != Durability.Use.RETIRED) {
            return new Durability.Log(
                    use, requested.name(), stats.lastTerm(), stats.lastIndex(), stats.fileBytes(), isOlderCopy);
        }
        return retired == null
                ? null
                : new Durability.Log(use, requested.name(), retired.lastTerm(), retired.lastIndex(), stats.fileBytes());
    }
}

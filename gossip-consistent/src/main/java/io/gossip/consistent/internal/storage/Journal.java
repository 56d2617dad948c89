/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.LogPosition;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.StoredRecord;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.microraft.ReplicaStore;
import io.gossip.transport.internal.environment.Disk;
import io.gossip.transport.internal.environment.Environment;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.persistence.RestoredRaftState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores a member's group and its replica in a directory, which the caller has locked.
 *
 * <p>MicroRaft expects its store to flush before it returns, but runs on the event loop. The journal therefore only queues, and
 * whatever reveals a change waits in {@link #afterAll} or {@link #afterCommit}. A crash loses only changes that nobody has seen.
 *
 * <p>A journal that has failed stays so, and releases no more output. {@link #reopen} makes a new one, as a start of the process would.
 *
 * <p><b>Threads:</b> {@link #open} blocks. All other methods are confined to the member's thread, and never block.
 */
public final class Journal {
    /** The approximate size of an entry without its operation. */
    private static final int ENTRY_OVERHEAD_BYTES = 64;

    /**
     * The disk, threads and clock of a journal.
     *
     * @param loop runs a task on the member's thread, after the current one
     * @param writer one thread for flushes
     * @param checkpointer one thread for checkpoints
     */
    public record Wiring(
            Disk disk, Executor loop, Executor writer, Executor checkpointer, LongSupplier nanoTime, long randomSeed) {
        private static final int MAX_QUEUED_TASKS = 64;

        /** {@return the disk and clock of a machine, with threads that end when they are idle} */
        public static Wiring of(Environment machine, Executor loop) {
            return new Wiring(
                    machine.disk(),
                    loop,
                    machine.newPool("gossip-raft-log", 1, MAX_QUEUED_TASKS),
                    machine.newPool("gossip-raft-checkpoint", 1, MAX_QUEUED_TASKS),
                    machine::nanoTime,
                    machine.newRandomSeed());
        }
    }

    /**
     * A journal, and what its directory held. The replicas hold their whole state, so keep them no longer than needed.
     *
     * @param replica the replica that may {@linkplain #resume resume}
     * @param retired the most advanced retired replica of the stored group, which must never vote
     * @param damage why the log was set aside, at this start or at an earlier one that has stored nothing
     */
    public record Opened(
            Journal journal,
            @Nullable StoredReplica replica,
            @Nullable StoredReplica retired,
            @Nullable String damage) {}

    /**
     * The figures of a journal.
     *
     * @param flushMillis the duration of recent flushes, or the age of one that hangs
     * @param fileBytes the length of the log
     * @param lastTerm the term of the last entry that was queued, or 0
     * @param lastIndex its index, or 0
     */
    public record Stats(long flushMillis, long fileBytes, long checkpoints, int lastTerm, long lastIndex) {}

    private enum Standing {
        ACTIVE,
        RETIRING,
        RETIRED
    }

    /** The journal that has the files, which all its predecessors share. It completes when no {@link #reopen} is under way. */
    private static final class Latest {
        CompletableFuture<Journal> journal = new CompletableFuture<>();
    }

    private final Latest latest;
    private final Executor loop;
    private final FlushQueue queue;
    private @Nullable StoredGroup group;
    private boolean hasGroupChanged;
    private @Nullable Store store;

    private Journal(LogDirectory files, LogDirectory.Found found, Wiring wiring, Latest latest) {
        this.latest = latest;
        this.loop = wiring.loop();
        this.queue = new FlushQueue(files, wiring, found.flushNanos(), this::addLastRecords);
        this.group = found.content().group;
        this.hasGroupChanged = found.damage() != null;
        StoredReplica replica = found.content().replica;
        if (replica != null) {
            store = new Store(replica.initial(), replica.self());
            store.term = replica.term();
            store.lastTerm = replica.lastTerm();
            store.lastIndex = replica.lastIndex();
            store.standing = found.content().isRetired ? Standing.RETIRED : Standing.ACTIVE;
        }
    }

    /**
     * Reads a directory. A damaged log is set aside.
     *
     * @throws IOException if the log cannot be read or flushed, or has a later format
     */
    public static Opened open(Path directory, Wiring wiring) throws IOException {
        Latest latest = new Latest();
        Opened opened = load(
                new LogDirectory(wiring.disk(), directory), files -> files.load(wiring.nanoTime()), wiring, latest);
        latest.journal.complete(opened.journal);
        return opened;
    }

    private static Opened load(
            LogDirectory files, FlushQueue.Query<LogDirectory.Found> loader, Wiring wiring, Latest latest)
            throws IOException {
        try {
            LogDirectory.Found found = loader.run(files);
            LogContent content = found.content();
            return new Opened(
                    new Journal(files, found, wiring, latest),
                    content.isRetired ? null : content.replica,
                    found.retired(),
                    found.damage());
        } catch (IOException | RuntimeException | Error e) {
            try (files) {
                throw e;
            }
        }
    }

    /**
     * Closes a journal that has failed, and {@linkplain LogDirectory#reload reads its directory again}. The result has all that was
     * acknowledged. If it fails, this may be repeated; a {@link LostLogException} says that the disk is not the cause.
     */
    public CompletableFuture<Opened> reopen() {
        Wiring wiring = queue.nextWiring();
        long salt = queue.nextSalt();
        CompletableFuture<Opened> opened = queue.close()
                .thenCompose(closed ->
                        queue.call(files -> load(files, same -> same.reload(wiring.nanoTime(), salt), wiring, latest)));
        latest.journal = opened.handle((next, failure) -> failure == null ? next.journal : this);
        return opened;
    }

    /** {@return whether the log belongs to a voter, be it active or retired} */
    public boolean holds(String groupName, VoterId voter) {
        return store != null
                && store.groupName().equals(groupName)
                && store.identity.self().equals(voter);
    }

    /** {@return the group that was found or last remembered, or null} */
    public @Nullable StoredGroup group() {
        return group;
    }

    /** Stores the member's group. This does not affect the replica. */
    public void remember(StoredGroup current) {
        if (hasGroupChanged || !current.equals(group)) {
            group = current;
            hasGroupChanged = true;
            queue.next();
        }
    }

    /**
     * Begins an empty replica, and keeps the log of the former one as a retired log. The group and the entries that are queued
     * in the same task are stored with it, all or nothing.
     */
    public ReplicaStore begin(InitialRaftGroupConfiguration initial, VoterId self) {
        Store former = store;
        if (former != null) {
            former.standing = Standing.RETIRED;
        }
        Store begun = new Store(initial, self);
        store = begun;
        queue.replace(begun.head(), former == null || former.lastIndex == 0 ? null : former.groupName());
        return begun;
    }

    /** Continues {@link Opened#replica}. Only one node may ever do so, because a second would forget what the first has stored. */
    public ReplicaStore resume(StoredReplica replica) {
        Store found = store;
        if (found == null
                || found.standing != Standing.ACTIVE
                || found.isTaken
                || !found.identity.equals(new StoredRecord.Replica(replica.initial(), replica.self()))) {
            throw new IllegalStateException(
                    "The replica " + replica.self().getId() + " has already resumed or retired");
        }
        found.restored = replica.restored();
        return found;
    }

    /** Stores how far the log of a stopped replica was committed, so that it is not deleted beside a group that has less. */
    public void committed(long index) {
        if (store != null && store.standing == Standing.ACTIVE && index > 0) {
            queue.add(new StoredRecord.Committed(Math.min(index, store.lastIndex)), Long.MAX_VALUE, 0);
        }
    }

    /** Stores that the replica, which must have stopped, never votes again. Its data stays. */
    public void retire() {
        if (store != null && store.standing == Standing.ACTIVE) {
            store.standing = Standing.RETIRING;
            queue.next();
        }
    }

    /**
     * Retires a stopped replica that a copy of this directory has displaced. The group may lack its last writes, so its log gets a
     * name that {@link #dropRetired} does not delete.
     */
    public void retireDisplaced() {
        Store former = store;
        if (former != null) {
            former.standing = Standing.RETIRED;
            store = null;
            queue.replace(group == null ? List.of() : List.of(group), LogDirectory.DISPLACED + former.groupName());
        }
    }

    /**
     * Deletes the retired logs of the replica's group, once all that is queued is durable. Only the first call for a replica counts.
     *
     * @param inGroup what the group has. A log that has committed more, or cannot be read, is kept like a displaced one
     * @param onKept receives the new name of each such log
     */
    public void dropRetired(LogPosition inGroup, Consumer<Path> onKept) {
        if (store != null && store.standing == Standing.ACTIVE && !store.hasDroppedRetired) {
            store.hasDroppedRetired = true;
            String name = store.groupName();
            List<Path> kept = new ArrayList<>();
            Flush flush = queue.next();
            flush.cleanup = files -> kept.addAll(files.deleteRetired(name, inGroup));
            flush.waiting.add(() -> kept.forEach(onKept));
        }
    }

    /** Reads the most advanced replica of a group whose retirement is durable. Call it once at a time. */
    public CompletableFuture<Optional<StoredReplica>> readRetired(String groupName) {
        return queue.call(files -> Optional.ofNullable(files.readRetired(groupName)));
    }

    /** These come last, so that they do not reach the former log if a new replica begins in the same task. */
    private void addLastRecords() {
        if (store != null && store.standing == Standing.RETIRING) {
            store.standing = Standing.RETIRED;
            queue.add(new StoredRecord.Retired(), Long.MAX_VALUE, 0);
        }
        if (hasGroupChanged && group != null) {
            hasGroupChanged = false;
            queue.add(group, Long.MAX_VALUE, 0);
        }
    }

    /** Runs a task when everything queued so far is durable, which may be at once. It never runs after a failure. */
    public void afterAll(Runnable task) {
        queue.after(Long.MAX_VALUE, task);
    }

    /** Like {@link #afterAll}, but waits only for the identity, the term and the log up to the commit index. */
    public void afterCommit(long commitIndex, Runnable task) {
        queue.after(commitIndex, task);
    }

    /** Notifies a listener of the first failure, in a task of its own. */
    @SuppressWarnings("FutureReturnValueIgnored") // the listener runs outside the future
    public void onFailure(Consumer<IOException> listener) {
        queue.failed.thenAccept(failure -> loop.execute(() -> listener.accept(failure)));
    }

    /** {@return why the journal has stopped, or null if it works} */
    public @Nullable IOException failure() {
        return queue.failed.getNow(null);
    }

    public Stats stats() {
        return store == null ? queue.stats(0, 0) : queue.stats(store.lastTerm, store.lastIndex);
    }

    /**
     * Flushes what is queued, and closes the files, also those of a journal that has {@linkplain #reopen succeeded} this one. The result
     * completes on the member's thread, also after a {@link #failure}.
     */
    public CompletableFuture<@Nullable Void> close() {
        return latest.journal.<@Nullable Void>thenCompose(last -> last.queue.close());
    }

    private final class Store implements ReplicaStore {
        final StoredRecord.Replica identity;
        StoredRecord.Term term = new StoredRecord.Term(0, null);
        Standing standing = Standing.ACTIVE;

        @Nullable
        RestoredRaftState restored;

        boolean isTaken;
        boolean hasDroppedRetired;
        int lastTerm;
        long lastIndex;

        Store(InitialRaftGroupConfiguration initial, VoterId self) {
            this.identity = new StoredRecord.Replica(initial, self);
        }

        String groupName() {
            return identity.initial().group();
        }

        @Override
        public @Nullable RestoredRaftState takeRestored() {
            RestoredRaftState taken = restored;
            restored = null;
            isTaken = true;
            return taken;
        }

        @Override
        public void termChanged(int number, @Nullable RaftEndpoint vote) {
            requireActive();
            term = new StoredRecord.Term(number, vote);
            queue.add(term, 0, 0);
        }

        @Override
        public void appended(LogEntry entry, long operationBytes) {
            requireActive();
            lastTerm = entry.getTerm();
            lastIndex = entry.getIndex();
            queue.add(new StoredRecord.Appended(entry), lastIndex, ENTRY_OVERHEAD_BYTES + operationBytes);
        }

        @Override
        public void compacted(long discardedIndex, SnapshotEntry snapshot, List<LogEntry> tail, long stateBytes) {
            requireActive();
            queue.add(new StoredRecord.Committed(discardedIndex), Long.MAX_VALUE, 0);
            if (queue.isCheckpointDue(stateBytes)) {
                queue.checkpoint(records(snapshot, tail));
            }
        }

        @Override
        public void installed(SnapshotEntry snapshot) {
            requireActive();
            lastTerm = snapshot.getTerm();
            lastIndex = snapshot.getIndex();
            queue.replace(records(snapshot, List.of()), null);
        }

        @Override
        public boolean hasRoom() {
            return queue.hasRoom();
        }

        @Override
        public long flushMillis() {
            return queue.times.recentMillis();
        }

        @Override
        public long backlogMillis() {
            return queue.backlogMillis();
        }

        private void requireActive() {
            if (standing != Standing.ACTIVE) {
                throw new IllegalStateException(
                        "The retired replica " + identity.self().getId() + " is still running");
            }
        }

        List<StoredRecord> head() {
            return group == null ? List.of(identity, term) : List.of(group, identity, term);
        }

        private List<StoredRecord> records(SnapshotEntry snapshot, List<LogEntry> tail) {
            List<StoredRecord> records = new ArrayList<>(head());
            records.add(
                    new StoredRecord.Snapshot(snapshot.getTerm(), snapshot.getIndex(), snapshot.getGroupMembersView()));
            for (Object chunk : (List<?>) snapshot.getOperation()) {
                records.add(new StoredRecord.State(StoredReplica.items(((SnapshotChunk) chunk).getOperation())));
            }
            tail.forEach(entry -> records.add(new StoredRecord.Appended(entry)));
            return records;
        }
    }
}

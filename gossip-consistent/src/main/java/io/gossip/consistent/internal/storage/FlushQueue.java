/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.consistent.internal.message.StoredRecord;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes records to the writer's thread, and holds output until they are durable. One flush runs at a time, and all that is
 * queued meanwhile forms the next one.
 *
 * <p>A checkpoint is written on a second thread, while records go both to the log and to a list in memory. One flush then adds
 * that list to the checkpoint and renames it.
 *
 * <p>After the first failure nothing is written and no output is released, because a second flush may report success for pages
 * that the first has lost. Only a new queue continues, from what it has read again.
 *
 * <p><b>Threads:</b> confined to the member's thread. The other threads share nothing with it but the tasks that they submit.
 */
final class FlushQueue {
    /** The backlog at which a leader accepts no writes. A follower's is bounded by the acknowledgements that it holds back. */
    static final long THROTTLE_BYTES = 16 << 20;

    /** The backlog of a checkpoint at which flushes wait for it. */
    static final long MAX_TAIL_BYTES = 32 << 20;

    /** The amount of waiting output at which a disk that hangs counts as failed. */
    static final int MAX_WAITING = 100_000;

    /** A running flush is included in the reported flush time from this age on. It is never aborted. */
    private static final long HANGING_MILLIS = 2_000;

    private interface Work {
        /** Blocks, and returns what the member's thread does next. */
        Runnable run() throws IOException;
    }

    interface Query<T> {
        T run(LogDirectory files) throws IOException;
    }

    private static final class Checkpoint {
        enum Phase {
            WRITING,
            ABANDONED,
            WRITTEN,
            SWITCHING
        }

        final List<StoredRecord> tail = new ArrayList<>();
        long tailBytes;
        Phase phase = Phase.WRITING;

        @Nullable
        Draft draft;
    }

    final FlushTimes times;
    final CompletableFuture<IOException> failed = new CompletableFuture<>();

    private final LogDirectory files;
    private final Journal.Wiring wiring;
    private final Runnable beforeFlush;
    private final Random salts;
    private final Queue<Runnable> released = new ArrayDeque<>();
    private @Nullable Flush pending;
    private @Nullable Flush running;
    private @Nullable Checkpoint checkpoint;
    private @Nullable CompletableFuture<@Nullable Void> closed;
    private boolean areFilesClosed;
    private long runningSinceNanos;
    private long fileBytes;
    private long appendedBytes;
    private long checkpoints;

    /** Creates an empty queue. {@code beforeFlush} may add the last records of each flush. */
    FlushQueue(LogDirectory files, Journal.Wiring wiring, long flushNanos, Runnable beforeFlush) {
        this.files = files;
        this.wiring = wiring;
        this.beforeFlush = beforeFlush;
        this.times = new FlushTimes(flushNanos);
        this.salts = new Random(wiring.randomSeed());
        this.fileBytes = files.length();
        this.appendedBytes = files.appendedBytes();
    }

    /** {@return the next flush, which begins after the current task at the earliest} */
    Flush next() {
        if (pending != null) {
            return pending;
        }
        long salt = nextSalt();
        Flush flush = new Flush(
                records -> files.append(records, salt), wiring.nanoTime().getAsLong());
        if (isOpen()) {
            pending = flush;
            if (running == null) {
                wiring.loop().execute(this::advance);
            }
        }
        return flush;
    }

    /** Queues a record, which output waits for once the commit index has reached {@code index}. */
    void add(StoredRecord record, long index, long bytes) {
        Flush flush = next();
        flush.add(record);
        flush.lowestIndex = Math.min(flush.lowestIndex, index);
        flush.bytes += bytes;
        if (checkpoint != null
                && (checkpoint.phase == Checkpoint.Phase.WRITING || checkpoint.phase == Checkpoint.Phase.WRITTEN)) {
            checkpoint.tail.add(record);
            checkpoint.tailBytes += bytes;
        }
    }

    /** Queues a {@linkplain LogDirectory#replace new log}, which all output waits for. */
    void replace(List<StoredRecord> records, @Nullable String formerGroup) {
        abandonCheckpoint();
        long salt = nextSalt();
        Flush flush = next();
        flush.continueWith(all -> files.replace(all, salt, formerGroup), records);
        flush.lowestIndex = 0;
    }

    /** {@return whether no new file is under way, and more than the state was appended to the current one} */
    boolean isCheckpointDue(long stateBytes) {
        return isOpen()
                && checkpoint == null
                && appendedBytes > stateBytes
                && (pending == null || pending.onlyAppends())
                && (running == null || running.onlyAppends());
    }

    /** Begins a checkpoint with records that are equivalent to all that were queued. */
    void checkpoint(List<StoredRecord> records) {
        Checkpoint begun = new Checkpoint();
        checkpoint = begun;
        long salt = nextSalt();
        submit(wiring.checkpointer(), () -> checkpoint = null, () -> {
            Draft draft = files.prepareCheckpoint(records, salt);
            return () -> {
                begun.draft = draft;
                if (begun.phase == Checkpoint.Phase.ABANDONED) {
                    discardCheckpoint(draft);
                } else {
                    begun.phase = Checkpoint.Phase.WRITTEN;
                    next();
                }
            };
        });
    }

    private void abandonCheckpoint() {
        Checkpoint current = checkpoint;
        if (current == null || current.phase == Checkpoint.Phase.SWITCHING) {
            return;
        }
        if (current.phase == Checkpoint.Phase.WRITTEN) {
            discardCheckpoint(Objects.requireNonNull(current.draft));
        }
        current.phase = Checkpoint.Phase.ABANDONED;
        current.tail.clear();
        current.tailBytes = 0;
    }

    private void discardCheckpoint(Draft draft) {
        Runnable ended = () -> checkpoint = null;
        submit(wiring.checkpointer(), ended, () -> {
            draft.close();
            return ended;
        });
    }

    private void advance() {
        if (running != null) {
            return;
        }
        boolean awaitsCheckpoint = checkpoint != null
                && checkpoint.phase == Checkpoint.Phase.WRITING
                && checkpoint.tailBytes > MAX_TAIL_BYTES;
        if (pending != null && !awaitsCheckpoint) {
            start(pending);
        } else if (closed != null && checkpoint == null && !areFilesClosed) {
            closeFiles(closed);
        }
    }

    private void start(Flush flush) {
        beforeFlush.run();
        if (checkpoint != null && checkpoint.phase == Checkpoint.Phase.WRITTEN) {
            checkpoint.phase = Checkpoint.Phase.SWITCHING;
            Draft draft = Objects.requireNonNull(checkpoint.draft);
            flush.replaceWith(tail -> switchTo(draft, tail), checkpoint.tail);
        }
        pending = null;
        running = flush;
        runningSinceNanos = wiring.nanoTime().getAsLong();
        submit(wiring.writer(), this::flushEnded, () -> {
            long begin = wiring.nanoTime().getAsLong();
            flush.run(files);
            long nanos = wiring.nanoTime().getAsLong() - begin;
            long length = files.length();
            long appended = files.appendedBytes();
            return () -> {
                fileBytes = length;
                appendedBytes = appended;
                if (flush.onlyAppends()) {
                    times.add(nanos);
                }
                released.addAll(flush.waiting);
                flushEnded();
            };
        });
    }

    /** Runs on the writer's thread. */
    private void switchTo(Draft draft, List<StoredRecord> tail) throws IOException {
        try (draft) {
            files.switchTo(
                    draft,
                    tail,
                    former -> submit(wiring.checkpointer(), () -> {}, () -> {
                        former.close();
                        return () -> checkpoints++;
                    }));
        }
    }

    private void flushEnded() {
        running = null;
        if (checkpoint != null && checkpoint.phase == Checkpoint.Phase.SWITCHING) {
            checkpoint = null;
        }
    }

    private void submit(Executor thread, Runnable afterFailure, Work work) {
        thread.execute(() -> {
            Runnable outcome = outcomeOf(work, afterFailure);
            wiring.loop().execute(() -> {
                outcome.run();
                advance();
                release();
            });
        });
    }

    private Runnable outcomeOf(Work work, Runnable afterFailure) {
        try {
            return work.run();
        } catch (IOException | RuntimeException | Error e) {
            return () -> {
                fail(e);
                afterFailure.run();
            };
        }
    }

    /** Runs a task when every queued change whose index is at most {@code index} is durable. */
    void after(long index, Runnable task) {
        if (!isOpen()) {
            return;
        }
        Flush awaited = pending != null && pending.lowestIndex <= index ? pending : running;
        if (awaited != null && awaited.lowestIndex <= index) {
            awaited.waiting.add(task);
            if (awaited.waiting.size() > MAX_WAITING) {
                fail(new IOException("more than " + MAX_WAITING + " messages are waiting for a flush"));
            }
        } else if (released.isEmpty()) {
            task.run();
        } else {
            released.add(task); // it must not overtake them
        }
    }

    private void release() {
        try {
            while (!failed.isDone() && !released.isEmpty()) {
                released.remove().run();
            }
        } finally {
            if (!failed.isDone() && !released.isEmpty()) {
                wiring.loop().execute(this::release); // a task has thrown
            }
        }
    }

    private void fail(Throwable cause) {
        if (failed.isDone()) {
            return;
        }
        String reason = cause.getClass() == IOException.class ? cause.getMessage() : cause.toString();
        IOException first = new IOException("Cannot write " + files.path() + ": " + reason, cause);
        pending = null;
        if (running != null) {
            running.waiting.clear();
        }
        abandonCheckpoint();
        failed.complete(first);
    }

    /** Runs a task on the writer's thread, between two flushes. Its failure does not stop the queue. */
    <T> CompletableFuture<T> call(Query<T> query) {
        CompletableFuture<T> result = new CompletableFuture<>();
        wiring.writer().execute(() -> {
            try {
                T found = query.run(files);
                wiring.loop().execute(() -> result.complete(found));
            } catch (IOException | RuntimeException | Error e) {
                wiring.loop().execute(() -> result.completeExceptionally(e));
            }
        });
        return result;
    }

    /** {@return the salt for the header of a new file} */
    long nextSalt() {
        return salts.nextLong();
    }

    /** {@return the wiring of a later queue, whose files must get other headers} */
    Journal.Wiring nextWiring() {
        return new Journal.Wiring(
                wiring.disk(),
                wiring.loop(),
                wiring.writer(),
                wiring.checkpointer(),
                wiring.nanoTime(),
                salts.nextLong());
    }

    CompletableFuture<@Nullable Void> close() {
        if (closed == null) {
            closed = new CompletableFuture<>();
            abandonCheckpoint();
            advance();
        }
        return closed;
    }

    private void closeFiles(CompletableFuture<@Nullable Void> result) {
        areFilesClosed = true;
        boolean isSound = !failed.isDone();
        Runnable ended = () -> result.complete(null);
        submit(wiring.writer(), ended, () -> {
            try (files) {
                if (isSound) {
                    files.flushMark();
                }
            }
            return ended;
        });
    }

    private boolean isOpen() {
        return !failed.isDone() && closed == null;
    }

    boolean hasRoom() {
        return queuedBytes() < THROTTLE_BYTES && (checkpoint == null || checkpoint.tailBytes < THROTTLE_BYTES);
    }

    private long queuedBytes() {
        return (pending == null ? 0 : pending.bytes) + (running == null ? 0 : running.bytes);
    }

    /** {@return the age of the running flush, including its wait for the previous one} */
    long backlogMillis() {
        return running == null
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(wiring.nanoTime().getAsLong() - running.queuedNanos);
    }

    Journal.Stats stats(int lastTerm, long lastIndex) {
        long runningMillis = running == null
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(wiring.nanoTime().getAsLong() - runningSinceNanos);
        long flushMillis = Math.max(times.recentMillis(), runningMillis < HANGING_MILLIS ? 0 : runningMillis);
        return new Journal.Stats(flushMillis, fileBytes, checkpoints, lastTerm, lastIndex);
    }
}

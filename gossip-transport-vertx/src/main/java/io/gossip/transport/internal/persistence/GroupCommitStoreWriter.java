/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import io.gossip.transport.store.NotStoredException;
import io.gossip.transport.store.StoreHealth;
import io.gossip.transport.store.StoreHealth.State;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to a store with group commit: all records that arrive while the disk is busy form the next batch, and
 * share one flush. Confined to the node's context, except for {@link #health}. Only worker threads call the store.
 *
 * <p>A write that cannot be stored fails its future, but stays in effect. If it were rejected, a member with a broken
 * disk could not even report that it is overloaded, or withdraw its service.
 */
public final class GroupCommitStoreWriter {
    /**
     * The limits for an unresponsive store.
     *
     * @param startMillis the timeout for each step of the start
     * @param batchMillis the time after which a pending batch marks the store as failing
     * @param closeMillis the timeout for closing
     * @param waitingBytes the maximum size of the backlog
     */
    public record Limits(long startMillis, long batchMillis, long closeMillis, long waitingBytes) {
        private static final long MIN_WAITING_BYTES = 1L << 20;
        private static final long MAX_WAITING_BYTES = 16L << 20;
        private static final int HEAP_DIVISOR = 32;

        public static Limits forHeap(long heapBytes) {
            long waitingBytes = Math.clamp(heapBytes / HEAP_DIVISOR, MIN_WAITING_BYTES, MAX_WAITING_BYTES);
            return new Limits(30_000, 10_000, 5_000, waitingBytes);
        }
    }

    private static final long LOG_PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The approximate memory of one waiting caller: its future and listeners. Callers count towards the backlog,
     * because repeated writes to one key leave one record but any number of futures.
     */
    private static final int WAITER_BYTES = 512;

    /** A responsive store may exceed the backlog limit by this factor during a burst of writes. */
    private static final int BURST_FACTOR = 4;

    private final NodeEventLoopContext context;
    private final Environment environment;
    private final MemberStore store;
    private final Logger logger;
    private final RateLimitedLog rateLimitedLog;
    private final Limits limits;
    private final CoalescingStateChangeBuffer waiting;
    private Supplier<List<MemberMemory.Key>> allKeys = List::of;
    private @Nullable Future<Void> batchInProgress;
    private long batchBytes;
    private Promise<Void> next;
    private long waiters; // callers that wait for the next batch
    private boolean isStarting;
    private boolean hasTimedOut;
    private State state = State.STORING;
    private long failures;
    private Optional<String> lastError = Optional.empty();
    private long refusedWrites;
    private volatile @Nullable Long overdueSinceNanos;
    private volatile StoreHealth health = new StoreHealth(State.STORING, 0, Optional.empty(), 0, 0);

    public GroupCommitStoreWriter(NodeEventLoopContext context, MemberStore store, Logger logger, Limits limits) {
        this.context = context;
        this.environment = Environment.of(context.vertx());
        this.store = store;
        this.logger = logger;
        this.rateLimitedLog = new RateLimitedLog(logger, environment::nanoTime, LOG_PERIOD_NANOS);
        this.limits = limits;
        this.waiting = new CoalescingStateChangeBuffer(limits.waitingBytes(), () -> allKeys.get());
        this.next = context.promise();
    }

    /** Sets the source of all current keys, which replace the pending changes if there are too many. */
    public void keys(Supplier<List<MemberMemory.Key>> source) {
        allKeys = source;
    }

    /** Opens the store. Fails on a timeout, and then closes the store if it opens later. */
    public Future<MemberMemory> open() {
        Future<MemberMemory> opening = Workers.IO.call(context.vertxContext(), store::open);
        return withStartTimeout(opening).onFailure(failed -> opening.onSuccess(late -> release()));
    }

    /** Stores the records of the start. Fails on a timeout. */
    public Future<Void> begin() {
        isStarting = true;
        return withStartTimeout(stored()).onComplete(begun -> isStarting = false);
    }

    private <T extends @Nullable Object> Future<T> withStartTimeout(Future<T> result) {
        return result.timeout(limits.startMillis(), TimeUnit.MILLISECONDS).recover(failure -> {
            if (!(failure instanceof TimeoutException)) {
                return Future.failedFuture(failure);
            }
            hasTimedOut = true;
            return Future.failedFuture(new IOException(store + " has not responded for "
                    + TimeUnit.MILLISECONDS.toSeconds(limits.startMillis())
                    + " s: its disk or network file system hangs. Check the disk or mount, or start without"
                    + " a data directory (the stored keys, node id and member addresses will not be loaded)"));
        });
    }

    public void add(MemberRecord record) {
        waiting.add(record);
        publishHealth();
    }

    /**
     * Returns a future that completes when everything added so far is durable. It fails if storing fails, and
     * immediately if the backlog is full. The records are still stored once the store responds.
     */
    public Future<Void> durable() {
        return batchInProgress != null && isFull() ? rejectWrite() : stored();
    }

    /** Stores everything added so far, now or with the next batch, without reporting the result. */
    public void storeSoon() {
        if (batchInProgress == null) {
            writeBatch();
        }
    }

    // Appends even if nothing was added, so that the store notices if its earlier data has disappeared.
    private Future<Void> stored() {
        if (batchInProgress == null) {
            return writeBatch();
        }
        waiters++;
        publishHealth();
        return next.future();
    }

    // The batch in progress does not count: it was within the limit, or holds keys that the node has anyway.
    private long backlogBytes() {
        return waiting.bytes() + waiters * WAITER_BYTES;
    }

    private boolean isFull() {
        return overdueSinceNanos == null
                ? backlogBytes() >= BURST_FACTOR * limits.waitingBytes()
                : backlogBytes() >= limits.waitingBytes() || waiting.isOverflowing();
    }

    private Future<Void> rejectWrite() {
        long limitBytes = (overdueSinceNanos == null ? BURST_FACTOR : 1) * limits.waitingBytes();
        String reason = "the store cannot keep up, and its backlog is full (limit: " + limitBytes + " bytes)";
        rateLimitedLog.log(
                Level.ERROR,
                "full",
                () -> reason
                        + "; further writes report a failure, but take effect and are stored once it catches up. Check the disk");
        refusedWrites++;
        publishHealth();
        return Future.failedFuture(new NotStoredException(notStored(reason), null));
    }

    private Future<Void> writeBatch() {
        batchBytes = backlogBytes();
        waiters = 0;
        List<MemberRecord> batch = waiting.take();
        Promise<Void> done = next;
        next = context.promise();
        batchInProgress = done.future();
        long startNanos = environment.nanoTime();
        TimerHandle watch = context.setTimer(limits.batchMillis(), () -> overdue(startNanos));
        Future<Void> append = Workers.IO.call(context.vertxContext(), () -> {
            store.append(batch);
            return null;
        });
        append.onComplete(result -> {
            watch.cancel();
            batchInProgress = null;
            batchBytes = 0;
            batchFinished(result.cause());
            // This comes first, because a fast worker may finish the next batch within the call, and acknowledgements
            // must stay in order.
            settle(done, result.cause());
            if (batchInProgress == null && (waiters > 0 || !waiting.isEmpty())) {
                writeBatch();
            }
        });
        return done.future();
    }

    private void settle(Promise<Void> done, @Nullable Throwable failure) {
        if (failure == null) {
            done.complete();
        } else {
            done.fail(new NotStoredException(notStored(ErrorTextSanitizer.oneLine(failure)), failure));
        }
    }

    private String notStored(String reason) {
        return isStarting
                ? "The member cannot start, because it cannot store its state: " + reason + ". Check the disk"
                : "the change is in effect, but not stored: " + reason
                        + ". Check the disk. The member retries until it stops; if it has stopped, repeat the write after the restart";
    }

    private void overdue(long sinceNanos) {
        overdueSinceNanos = sinceNanos;
        if (state != State.CLOSED) { // otherwise close() has logged it
            logger.log(
                    Level.ERROR,
                    isStarting
                            ? "the store is not responding, and the member cannot start until it does; check the disk"
                            : "the store is not responding; the member keeps running, but a restart would lose new changes. Check the disk");
        }
    }

    private void batchFinished(@Nullable Throwable failure) {
        boolean wasFailing = state == State.FAILING || (overdueSinceNanos != null && state == State.STORING);
        overdueSinceNanos = null;
        if (failure != null) {
            failed(ErrorTextSanitizer.oneLine(failure));
        } else if (wasFailing) {
            state = State.STORING;
            logger.log(Level.INFO, "the store works again" + (waiting.isEmpty() ? ", everything is stored" : ""));
        }
        publishHealth();
    }

    private void failed(String reason) {
        failures++;
        lastError = Optional.of(reason);
        if (state != State.FAILING && !isStarting) { // a failed start reports the reason itself, and does not retry
            logger.log(
                    Level.ERROR,
                    "cannot store keys, so a restart would lose new changes; will retry: " + reason
                            + ". Check the disk of the data directory: it may be full, read-only or unmounted");
        }
        if (state != State.CLOSED) {
            state = State.FAILING;
        }
    }

    /**
     * Stores the remaining records and closes the store, even if storing fails. After a timeout, the future completes,
     * and the store is closed when it responds.
     */
    public Future<Void> close() {
        return stored().transform(last -> release())
                .timeout(limits.closeMillis(), TimeUnit.MILLISECONDS)
                .otherwise(late -> {
                    logger.log(
                            Level.ERROR,
                            "the store is not responding, stopping without it; the batch in progress and "
                                    + waiting.size()
                                    + " further records may be lost. The store stays locked until it responds."
                                    + " Check the disk before you restart the member");
                    becomeClosed();
                    return null;
                });
    }

    /** Closes the store after its pending operation, for a failed start. Does not wait if the store has timed out. */
    public Future<Void> abandon() {
        becomeClosed();
        Future<Void> pending = batchInProgress == null ? Future.succeededFuture() : batchInProgress;
        Future<Void> released = pending.transform(batchFinished -> release());
        return hasTimedOut ? Future.succeededFuture() : released;
    }

    private Future<Void> release() {
        becomeClosed();
        return Workers.IO
                .<Void>call(context.vertxContext(), () -> {
                    store.close();
                    return null;
                })
                .otherwiseEmpty();
    }

    private void becomeClosed() {
        lastError = health().lastError();
        state = State.CLOSED;
        publishHealth();
    }

    private void publishHealth() {
        health = new StoreHealth(state, failures, lastError, batchBytes + backlogBytes(), refusedWrites);
    }

    public StoreHealth health() {
        StoreHealth published = health;
        Long since = overdueSinceNanos;
        if (since == null || published.state() == State.CLOSED) {
            return published;
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(environment.nanoTime() - since);
        return new StoreHealth(
                State.FAILING,
                published.failures(),
                Optional.of("the store has not responded for " + seconds + " s"),
                published.waitingBytes(),
                published.refusedWrites());
    }
}

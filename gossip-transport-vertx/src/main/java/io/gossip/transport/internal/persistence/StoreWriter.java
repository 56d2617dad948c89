/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.NodeContext;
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
 * Hands records to a store, one batch at a time: whatever is written while the disk is busy makes the next batch, so
 * that all who wait share one flush. Confined, except {@link #health}; the store is only touched by worker threads.
 *
 * <p>A write that cannot be stored fails, but stays in effect: were it refused, a member with a broken disk could not
 * even say that it is overloaded or withdraws its service.
 */
public final class StoreWriter {
    /**
     * What a store that does not answer may cost: how long to wait for it at the start, until it is called failing, and at
     * the end; and how many bytes may wait for it.
     */
    public record Patience(long startMillis, long batchMillis, long closeMillis, long waitingBytes) {
        private static final long LEAST_WAITING_BYTES = 1L << 20;
        private static final long MOST_WAITING_BYTES = 16L << 20;
        private static final int HEAP_SHARE = 32;

        public static Patience usual(long heapBytes) {
            long waitingBytes = Math.max(LEAST_WAITING_BYTES, Math.min(MOST_WAITING_BYTES, heapBytes / HEAP_SHARE));
            return new Patience(30_000, 10_000, 5_000, waitingBytes);
        }
    }

    private static final String NOT_STORED = "the change is in effect, but not stored: ";
    private static final long LOG_PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * What a caller who waits takes, about: a future, what it was made of, and what listens to it. Callers count, for
     * one who sets the same key again and again without waiting leaves one record and any number of futures.
     */
    private static final int WAITER_BYTES = 512;

    /** A store that works may fall behind this much further for a moment, when very much is written at once. */
    private static final int MOMENTARILY = 4;

    private final NodeContext context;
    private final MemberStore store;
    private final Logger logger;
    private final RateLimitedLog limited;
    private final Patience patience;
    private final PendingRecords waiting;
    private Supplier<List<MemberMemory.Key>> allKeys = List::of;
    private @Nullable Future<Void> underWay;
    private long bytesUnderWay;
    private Promise<Void> next;
    private long waiters; // for the next batch
    private boolean beginning;
    private boolean hangs;
    private State state = State.STORING;
    private long failures;
    private Optional<String> lastError = Optional.empty();
    private long refusedWrites;
    private volatile @Nullable Long overdueSinceNanos;
    private volatile StoreHealth health = new StoreHealth(State.STORING, 0, Optional.empty());

    public StoreWriter(NodeContext context, MemberStore store, Logger logger, Patience patience) {
        this.context = context;
        this.store = store;
        this.logger = logger;
        this.limited = new RateLimitedLog(logger, System::nanoTime, LOG_PERIOD_NANOS);
        this.patience = patience;
        this.waiting = new PendingRecords(patience.waitingBytes(), () -> allKeys.get());
        this.next = context.promise();
    }

    /** Says where to find all keys as they are, for the case that too many of their changes wait. */
    public void keys(Supplier<List<MemberMemory.Key>> source) {
        allKeys = source;
    }

    /** Opens the store; fails if that takes too long, and has it closed should it answer later. */
    public Future<MemberMemory> open() {
        Future<MemberMemory> opening = context.callBlocking(store::open);
        return inTime(opening).onFailure(failed -> opening.onSuccess(late -> release()));
    }

    /** Stores what is known at the start; fails if that takes too long. */
    public Future<Void> begin() {
        beginning = true;
        return inTime(stored()).onComplete(begun -> beginning = false);
    }

    private <T extends @Nullable Object> Future<T> inTime(Future<T> answer) {
        return answer.timeout(patience.startMillis(), TimeUnit.MILLISECONDS).recover(failure -> {
            if (!(failure instanceof TimeoutException)) {
                return Future.failedFuture(failure);
            }
            hangs = true;
            return Future.failedFuture(new IOException(store + " has not answered for "
                    + TimeUnit.MILLISECONDS.toSeconds(patience.startMillis())
                    + " s: the disk or the network file system under it hangs. Mend or mount it anew, or start without"
                    + " a data directory, which begins without the keys that are remembered there"));
        });
    }

    public void add(MemberRecord record) {
        waiting.add(record);
        publishHealth();
    }

    /**
     * Completes when everything added so far is durable; fails if it is not, and at once if too much waits already. What
     * was added is stored all the same, as soon as the store answers.
     */
    public Future<Void> durable() {
        return underWay != null && isFull() ? refused() : stored();
    }

    /** Has everything added so far stored, now or later; for those who need not know. */
    public void storeSoon() {
        if (underWay == null) {
            writeBatch();
        }
    }

    // Even if nothing was added: what was stored before may be gone, as the store will find.
    private Future<Void> stored() {
        if (underWay == null) {
            return writeBatch();
        }
        waiters++;
        publishHealth();
        return next.future();
    }

    // What is under way does not count: it was within the limit, or is what the node has anyway.
    private long bytesBehind() {
        return waiting.bytes() + waiters * WAITER_BYTES;
    }

    private boolean isFull() {
        return overdueSinceNanos == null
                ? bytesBehind() >= MOMENTARILY * patience.waitingBytes()
                : bytesBehind() >= patience.waitingBytes() || waiting.isOverflowing();
    }

    private Future<Void> refused() {
        String reason =
                "the store does not keep up, as much waits for it as may (" + patience.waitingBytes() + " bytes)";
        limited.log(
                Level.ERROR,
                "full",
                () -> reason + "; further writes fail until it does. They are in effect, and are stored then");
        refusedWrites++;
        publishHealth();
        return Future.failedFuture(new NotStoredException(NOT_STORED + reason, null));
    }

    private Future<Void> writeBatch() {
        bytesUnderWay = bytesBehind();
        waiters = 0;
        List<MemberRecord> batch = waiting.take();
        Promise<Void> done = next;
        next = context.promise();
        underWay = done.future();
        long startNanos = System.nanoTime();
        TimerHandle watch = context.setTimer(patience.batchMillis(), () -> overdue(startNanos));
        Future<Void> append = context.callBlocking(() -> {
            store.append(batch);
            return null;
        });
        append.onComplete(answer -> {
            watch.cancel();
            underWay = null;
            bytesUnderWay = 0;
            answered(answer.cause());
            // First, for a quick worker may have the next batch done within the call, and acknowledgements keep order.
            settle(done, answer.cause());
            if (underWay == null && (waiters > 0 || !waiting.isEmpty())) {
                writeBatch();
            }
        });
        return done.future();
    }

    private static void settle(Promise<Void> done, @Nullable Throwable failure) {
        if (failure == null) {
            done.complete();
        } else {
            done.fail(new NotStoredException(NOT_STORED + ErrorText.oneLine(failure), failure));
        }
    }

    private void overdue(long sinceNanos) {
        overdueSinceNanos = sinceNanos;
        if (state != State.CLOSED) { // else who closes has said so
            logger.log(
                    Level.ERROR,
                    beginning
                            ? "the store does not answer, waiting for it before the member starts"
                            : "the store does not answer, a restart would lose changes from now on; going on without it");
        }
    }

    private void answered(@Nullable Throwable failure) {
        boolean wasFailing = state == State.FAILING || (overdueSinceNanos != null && state == State.STORING);
        overdueSinceNanos = null;
        if (failure != null) {
            failed(ErrorText.oneLine(failure));
        } else if (wasFailing) {
            state = State.STORING;
            logger.log(Level.INFO, "the store works again" + (waiting.isEmpty() ? ", everything is stored" : ""));
        }
        publishHealth();
    }

    private void failed(String reason) {
        failures++;
        lastError = Optional.of(reason);
        if (state != State.FAILING) {
            logger.log(
                    Level.ERROR,
                    "cannot store keys, a restart would lose changes from now on; will try again: " + reason);
        }
        if (state != State.CLOSED) {
            state = State.FAILING;
        }
    }

    /**
     * Stores what is left and gives the store up, whatever comes of it. Does not wait for ever for a store that hangs: that
     * one is given up when it answers.
     */
    public Future<Void> close() {
        return stored().transform(last -> release())
                .timeout(patience.closeMillis(), TimeUnit.MILLISECONDS)
                .otherwise(late -> {
                    logger.log(
                            Level.ERROR,
                            "the store does not answer, stopping without it; what may be lost is the batch under way and "
                                    + waiting.size() + " records behind it. The store stays in use until it answers");
                    becomeClosed();
                    return null;
                });
    }

    /** Gives the store up when it has answered what it was asked; a start that failed because it hangs does not wait. */
    public Future<Void> giveUp() {
        becomeClosed();
        Future<Void> asked = underWay == null ? Future.succeededFuture() : underWay;
        Future<Void> released = asked.transform(answered -> release());
        return hangs ? Future.succeededFuture() : released;
    }

    private Future<Void> release() {
        becomeClosed();
        return context.<Void>callBlocking(() -> {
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
        health = new StoreHealth(state, failures, lastError, bytesUnderWay + bytesBehind(), refusedWrites);
    }

    public StoreHealth health() {
        StoreHealth told = health;
        Long since = overdueSinceNanos;
        if (since == null || told.state() == State.CLOSED) {
            return told;
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - since);
        return new StoreHealth(
                State.FAILING,
                told.failures(),
                Optional.of("the store has not answered for " + seconds + " s"),
                told.waitingBytes(),
                told.refusedWrites());
    }
}

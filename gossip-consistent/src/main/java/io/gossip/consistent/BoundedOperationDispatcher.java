/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.consistent.internal.group.RejectedOperationException;
import io.gossip.consistent.internal.vertx.EventLoops;
import io.gossip.transport.internal.vertx.CallerContextDispatcher;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries the application's operations to the node's event loop, in order, and limits how many may be unfinished. Thread-safe.
 *
 * <p>The limit is checked on the caller's thread, so that a loop that starts operations faster than the event loop takes them cannot
 * fill the heap. Operations are run in batches, so that heartbeats and keep-alives get their turn during a burst.
 */
final class BoundedOperationDispatcher {
    static final int MAX_OPERATIONS = 50_000;
    private static final long MAX_CHARACTERS = 32_000_000;
    private static final int BATCH = 256;

    private record Task(Runnable action, Promise<?> result) {}

    private final Context context;
    private final CallerContextDispatcher callbacks;
    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final AtomicInteger operations = new AtomicInteger();
    private final AtomicLong characters = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();

    BoundedOperationDispatcher(Context context, CallerContextDispatcher callbacks) {
        this.context = context;
        this.callbacks = callbacks;
    }

    /** {@return the number of operations that were rejected here} */
    long rejected() {
        return rejected.get();
    }

    /** Runs an operation that counts towards the limits until it has finished. */
    <T> Future<T> submit(long length, Supplier<CompletableFuture<T>> operation) {
        int count = operations.incrementAndGet();
        long total = characters.addAndGet(length);
        Runnable uncount = () -> {
            operations.decrementAndGet();
            characters.addAndGet(-length);
        };
        if (count <= MAX_OPERATIONS && total <= MAX_CHARACTERS) {
            return run(operation, uncount);
        }
        uncount.run();
        rejected.incrementAndGet();
        Promise<T> result = callbacks.promise();
        result.fail(new OverloadedException("Overloaded: this member has " + (count - 1)
                + " unfinished operations (limit " + MAX_OPERATIONS + "), which would hold " + total
                + " characters with this one (limit " + MAX_CHARACTERS + ")."
                + " The operation was not applied. Retry later, or start fewer operations at once"));
        return result.future();
    }

    /** Runs an operation that is never rejected as overload here. */
    <T> Future<T> run(Supplier<CompletableFuture<T>> operation) {
        return run(operation, () -> {});
    }

    /** Runs an operation whose caller has a limit of its own. {@code finished} runs before the future completes. */
    <T> Future<T> run(Supplier<CompletableFuture<T>> operation, Runnable finished) {
        Promise<T> result = callbacks.promise();
        enqueue(operation, finished, result, () -> {});
        return result.future();
    }

    /** Runs an operation whose result must not be dropped. {@code undelivered} runs if the promise's context rejects its listeners. */
    <T> void deliver(Supplier<CompletableFuture<T>> operation, Promise<T> result, Runnable undelivered) {
        enqueue(operation, () -> {}, result, undelivered);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the outcome goes to the promise
    private <T> void enqueue(
            Supplier<CompletableFuture<T>> operation, Runnable finished, Promise<T> result, Runnable undelivered) {
        BiConsumer<@Nullable T, @Nullable Throwable> completion = (value, failure) -> {
            finished.run();
            try {
                result.complete(value, failure == null ? null : toPublic(failure));
            } catch (RejectedExecutionException closed) {
                undelivered.run();
            }
        };
        tasks.add(new Task(() -> start(operation).whenComplete(completion), result));
        schedule();
    }

    private static <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> operation) {
        try {
            return operation.get();
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private static Throwable toPublic(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof RejectedOperationException rejection) {
            return switch (rejection.kind()) {
                case OVERLOAD -> new OverloadedException(rejection.getMessage());
                case STATE_LIMIT -> new StateLimitException(rejection.getMessage());
            };
        }
        return cause;
    }

    private void schedule() {
        if (!tasks.isEmpty() && isScheduled.compareAndSet(false, true)) {
            onLoop(() -> context.runOnContext(now -> runBatch()));
        }
    }

    private void onLoop(Runnable scheduling) {
        try {
            scheduling.run();
        } catch (RejectedExecutionException closed) {
            isScheduled.set(false);
            for (Task task = tasks.poll(); task != null; task = tasks.poll()) {
                task.result.tryFail(new IllegalStateException(
                        "Vert.x is closed, so the operation was not applied. Finish operations on consistent data"
                                + " before closing Vert.x",
                        closed));
            }
        }
    }

    private void runBatch() {
        for (int i = 0; i < BATCH; i++) {
            Task task = tasks.poll();
            if (task == null) {
                isScheduled.set(false);
                schedule();
                return;
            }
            task.action.run();
        }
        onLoop(() -> EventLoops.runAfterIo(context, this::runBatch));
    }
}

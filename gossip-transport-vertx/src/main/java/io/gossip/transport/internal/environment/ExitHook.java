/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A shutdown hook of the JVM that waits for an asynchronous task. It does not log, because logging can block for ever. */
final class ExitHook extends Thread {
    private final Supplier<CompletableFuture<Void>> task;
    private final Duration limit;
    private final CountDownLatch ended = new CountDownLatch(1);

    private ExitHook(Supplier<CompletableFuture<Void>> task, Duration limit) {
        super("gossip-exit-handover");
        this.task = task;
        this.limit = limit;
    }

    /** {@return removes the hook} */
    static Runnable install(Supplier<CompletableFuture<Void>> task, Duration limit) {
        ExitHook hook = new ExitHook(task, limit);
        unlessExiting(() -> Runtime.getRuntime().addShutdownHook(hook));
        return () -> unlessExiting(() -> Runtime.getRuntime().removeShutdownHook(hook));
    }

    private static void unlessExiting(Runnable change) {
        try {
            change.run();
        } catch (IllegalStateException exiting) {
            // The hooks have started, and cannot be changed any more.
        }
    }

    /** The JVM starts its hooks on the thread that has called exit, so the task can tell which thread is blocked. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the task reports its own failure
    public synchronized void start() {
        task.get().whenComplete((done, failure) -> ended.countDown());
        super.start();
    }

    @Override
    public void run() {
        try {
            ended.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

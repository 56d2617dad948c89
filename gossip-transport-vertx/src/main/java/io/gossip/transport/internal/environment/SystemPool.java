/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A pool of real threads. One starts only if none is idle. Thread-safe. */
final class SystemPool implements Environment.Pool {
    private static final long IDLE_SECONDS = 10;

    /** Pools with the same name share a counter, so that the threads of a JVM have distinct names. */
    private static final Map<String, AtomicInteger> NEXT_THREAD = new ConcurrentHashMap<>();

    private final ThreadPoolExecutor executor;
    private final AtomicInteger unfinished = new AtomicInteger();

    SystemPool(String name, int threads, int maxQueued) {
        AtomicInteger next = NEXT_THREAD.computeIfAbsent(name, first -> new AtomicInteger());
        executor = new ThreadPoolExecutor(
                threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(maxQueued), task -> {
                    Thread thread = new Thread(task, name + "-" + next.getAndIncrement());
                    thread.setDaemon(true);
                    return thread;
                });
        executor.allowCoreThreadTimeOut(true);
    }

    /** Below its core size, the executor starts a thread for each task, so a periodic task would keep starting threads. */
    @Override
    public synchronized void execute(Runnable task) {
        int wanted = Math.max(unfinished.incrementAndGet(), executor.getPoolSize());
        try {
            executor.setCorePoolSize(Math.min(wanted, executor.getMaximumPoolSize()));
            executor.execute(() -> {
                try {
                    task.run();
                } finally {
                    unfinished.decrementAndGet();
                }
            });
        } catch (RejectedExecutionException full) {
            unfinished.decrementAndGet();
            throw full;
        }
    }

    @Override
    public void release() {
        executor.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
    }
}

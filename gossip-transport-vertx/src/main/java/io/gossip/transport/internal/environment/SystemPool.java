/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A pool of real threads, which start on demand. Thread-safe. */
final class SystemPool implements Environment.Pool {
    private static final long IDLE_SECONDS = 10;

    /** Pools with the same name share a counter, so that the threads of a JVM have distinct names. */
    private static final Map<String, AtomicInteger> NEXT_THREAD = new ConcurrentHashMap<>();

    private final ThreadPoolExecutor executor;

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

    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }

    @Override
    public void release() {
        executor.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ticks on an event loop once per millisecond. For each turn, it reports the latency, the CPU time and, on Linux, the
 * time spent waiting for a CPU. A tick costs the loop about 10 µs.
 *
 * <p><b>Threads:</b> ticks run on the loop, and a sampler reads from another thread.
 */
final class EventLoopProbe {
    private static final long PERIOD_NANOS = 1_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Queue<StackTraceElement[]> samples = new ConcurrentLinkedQueue<>();
    private final Consumer<Turn> turns;
    private final Thread thread;
    private final @Nullable RandomAccessFile scheduling;
    private volatile long lastNanos = System.nanoTime();
    private long lastWorked;
    private long lastWaited;

    /**
     * The activity of a loop between two ticks.
     *
     * @param loop the thread name
     * @param startNanos the time of the previous tick
     * @param endNanos the time of this tick
     * @param lateNanos the delay of this tick, which any other task would also have had
     * @param workedNanos the CPU time of the thread
     * @param waitedNanos the time the thread was runnable but waiting for a CPU; 0 if unknown
     * @param samples stack traces taken while the tick was overdue
     */
    record Turn(
            String loop,
            long startNanos,
            long endNanos,
            long lateNanos,
            long workedNanos,
            long waitedNanos,
            Queue<StackTraceElement[]> samples) {}

    private EventLoopProbe(Consumer<Turn> turns) {
        this.turns = turns;
        thread = Thread.currentThread();
        scheduling = scheduling();
        lastWorked = THREADS.getCurrentThreadCpuTime();
        lastWaited = waited();
    }

    /** Monitors a loop until it shuts down. */
    static EventLoopProbe on(EventExecutor loop, Consumer<Turn> turns) {
        EventLoopProbe watch = loop.submit(() -> new EventLoopProbe(turns))
                .syncUninterruptibly()
                .getNow();
        var _ = loop.scheduleWithFixedDelay(watch::tick, PERIOD_NANOS, PERIOD_NANOS, TimeUnit.NANOSECONDS);
        return watch;
    }

    /** Records a stack trace if the next tick is overdue by more than {@code nanos}. The sampler calls this. */
    void sampleIfLate(long nanos) {
        if (System.nanoTime() - lastNanos - PERIOD_NANOS > nanos) {
            samples.add(thread.getStackTrace());
        }
    }

    long threadId() {
        return thread.threadId();
    }

    private void tick() {
        long now = System.nanoTime();
        long worked = THREADS.getCurrentThreadCpuTime();
        long waited = waited();
        Queue<StackTraceElement[]> seen = new ConcurrentLinkedQueue<>();
        for (StackTraceElement[] one = samples.poll(); one != null; one = samples.poll()) {
            seen.add(one);
        }
        long late = Math.max(0, now - lastNanos - PERIOD_NANOS);
        turns.accept(new Turn(thread.getName(), lastNanos, now, late, worked - lastWorked, waited - lastWaited, seen));
        lastWorked = worked;
        lastWaited = waited;
        lastNanos = now;
    }

    private static @Nullable RandomAccessFile scheduling() {
        try {
            return new RandomAccessFile("/proc/thread-self/schedstat", "r"); // stays bound to the opening thread
        } catch (IOException noLinux) {
            return null;
        }
    }

    private long waited() {
        RandomAccessFile file = scheduling;
        if (file == null) {
            return 0;
        }
        try {
            file.seek(0);
            byte[] line = new byte[96];
            int length = file.read(line);
            return Long.parseLong(new String(line, 0, length, java.nio.charset.StandardCharsets.US_ASCII)
                    .trim()
                    .split(" ", -1)[1]);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

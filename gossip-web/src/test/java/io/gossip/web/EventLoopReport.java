/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingStream;

/**
 * Monitors all event loops of a Vert.x instance. It reports the longest turns, what they were doing, and how much of
 * their time was JVM pauses or waiting for a CPU.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class EventLoopReport implements AutoCloseable {
    private static final long SAMPLED_FROM_NANOS = 1_500_000;
    private static final int LONGEST = 4;
    private static final double MILLION = 1e6;

    private final List<EventLoopProbe> loops = new ArrayList<>();
    private final List<EventLoopProbe.Turn> turns = new ArrayList<>();
    private final List<Pause> pauses = new ArrayList<>();
    private final RecordingStream jvm = new RecordingStream();
    private final Thread sampler = new Thread(this::sample, "loop-sampler");
    private volatile boolean open = true;

    private record Pause(String what, long startNanos, long endNanos) {}

    EventLoopReport(Vertx vertx) {
        for (EventExecutor loop : ((VertxInternal) vertx).eventLoopGroup()) {
            loops.add(EventLoopProbe.on(loop, this::add));
        }
        jvm.enable("jdk.ExecuteVMOperation").withThreshold(Duration.ZERO);
        jvm.onEvent("jdk.ExecuteVMOperation", this::paused);
        jvm.startAsync();
        sampler.setDaemon(true);
        sampler.start();
    }

    /** Returns the thread ids of the event loops. */
    List<Long> threadIds() {
        return loops.stream().map(EventLoopProbe::threadId).toList();
    }

    /** Discards all observations. */
    synchronized void restart() {
        turns.clear();
        pauses.clear();
    }

    /** Returns a line of statistics since the last restart, followed by the longest turns. */
    String summary() {
        LockSupport.parkNanos(Duration.ofMillis(1_500).toNanos()); // JFR delivers pauses once per second
        List<EventLoopProbe.Turn> seen;
        synchronized (this) {
            seen = List.copyOf(turns);
        }
        StringBuilder text = new StringBuilder("  late ");
        appendPercentiles(text, seen, EventLoopProbe.Turn::lateNanos);
        appendPercentiles(text.append("; without JVM pauses and waiting for a processor "), seen, this::ownNanos);
        appendPercentiles(text.append("; processor time of a turn "), seen, EventLoopProbe.Turn::workedNanos);
        longest(text, "longest by work", seen, EventLoopProbe.Turn::workedNanos);
        longest(text, "latest", seen, EventLoopProbe.Turn::lateNanos);
        return text.toString();
    }

    /** Returns the highest latency of a loop since the last restart, which bounds the delay of a gossip round. */
    synchronized double latestMillis(String loop) {
        return turns.stream()
                        .filter(turn -> turn.loop().equals(loop))
                        .mapToLong(EventLoopProbe.Turn::lateNanos)
                        .max()
                        .orElse(0)
                / MILLION;
    }

    @Override
    public void close() {
        open = false;
        jvm.close();
    }

    private synchronized void add(EventLoopProbe.Turn turn) {
        turns.add(turn);
    }

    private void paused(RecordedEvent event) {
        if (!event.getBoolean("safepoint")) {
            return;
        }
        long start = System.nanoTime() - event.getStartTime().until(Instant.now(), ChronoUnit.NANOS);
        synchronized (this) {
            pauses.add(new Pause(
                    event.getString("operation"),
                    start,
                    start + event.getDuration().toNanos()));
        }
    }

    private void sample() {
        while (open) {
            loops.forEach(loop -> loop.sampleIfLate(SAMPLED_FROM_NANOS));
            LockSupport.parkNanos(500_000);
        }
    }

    private synchronized long pausedNanos(EventLoopProbe.Turn turn) {
        return pauses.stream()
                .mapToLong(pause ->
                        Math.min(pause.endNanos(), turn.endNanos()) - Math.max(pause.startNanos(), turn.startNanos()))
                .filter(overlap -> overlap > 0)
                .sum();
    }

    private long ownNanos(EventLoopProbe.Turn turn) {
        long foreign = turn.lateNanos() < 1_000_000 ? 0 : turn.waitedNanos() + pausedNanos(turn);
        return Math.max(0, turn.lateNanos() - foreign);
    }

    private static void appendPercentiles(
            StringBuilder text, List<EventLoopProbe.Turn> turns, ToLongFunction<EventLoopProbe.Turn> metric) {
        long[] sorted = turns.stream().mapToLong(metric).sorted().toArray();
        if (sorted.length > 0) {
            text.append(String.format(
                    "p99 %.1f, p99.9 %.1f, longest %.1f ms",
                    sorted[(int) (0.99 * (sorted.length - 1))] / MILLION,
                    sorted[(int) (0.999 * (sorted.length - 1))] / MILLION,
                    sorted[sorted.length - 1] / MILLION));
        }
    }

    private void longest(
            StringBuilder text,
            String title,
            List<EventLoopProbe.Turn> turns,
            ToLongFunction<EventLoopProbe.Turn> metric) {
        turns.stream()
                .sorted(Comparator.comparingLong(metric).reversed())
                .limit(LONGEST)
                .forEach(turn -> text.append(String.format(
                        "%n  %s: %s late %.1f, worked %.1f, no processor %.1f, JVM paused %.1f ms; %s",
                        title,
                        turn.loop(),
                        turn.lateNanos() / MILLION,
                        turn.workedNanos() / MILLION,
                        turn.waitedNanos() / MILLION,
                        pausedNanos(turn) / MILLION,
                        work(turn))));
    }

    private static Map<String, Long> work(EventLoopProbe.Turn turn) {
        return turn.samples().stream()
                .map(EventLoopReport::name)
                .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()));
    }

    /**
     * Summarizes a stack by its top frame, its top project frames and its lowest frame outside the event loop itself.
     */
    private static String name(StackTraceElement[] stack) {
        if (stack.length == 0) {
            return "ended";
        }
        String own = Arrays.stream(stack)
                .filter(frame -> frame.getClassName().startsWith("io.gossip"))
                .map(EventLoopReport::frame)
                .limit(2)
                .collect(Collectors.joining(" < "));
        String netty = Arrays.stream(stack)
                .filter(frame -> frame.getClassName().startsWith("io.vertx")
                        || frame.getClassName().startsWith("io.netty"))
                .map(EventLoopReport::frame)
                .filter(frame -> !frame.startsWith("SingleThread") && !frame.startsWith("FastThreadLocal"))
                .reduce((higher, lower) -> lower)
                .orElse("");
        return frame(stack[0]) + (own.isEmpty() ? "" : " < " + own) + " < " + netty;
    }

    private static String frame(StackTraceElement frame) {
        String type = frame.getClassName();
        return type.substring(type.lastIndexOf('.') + 1) + "." + frame.getMethodName();
    }
}

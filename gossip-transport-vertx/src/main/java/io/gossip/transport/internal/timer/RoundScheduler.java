/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Has rounds run one interval apart, however long each takes. Confined. */
public final class RoundScheduler {
    /** Members that were started together must not stay in step: each due time moves by up to 5 % of the interval either way. */
    private static final double JITTER = 0.05;

    /**
     * A round runs at that of so many moments of each interval which is nearest to its due time, so a gap is off by a tenth at most.
     * Waking a processor takes longer than a round does: members on one machine share that, those on others have other clocks.
     */
    private static final int MOMENTS = 10;

    /** Timers with nanosecond resolution. */
    public interface NanoTimers {
        /** Runs the task at a time of {@link System#nanoTime}. */
        ScheduledFuture<?> runAt(long dueNanos, Runnable task);
    }

    private final NanoTimers timers;
    private final RandomGenerator jitter;
    private final Runnable round;
    private long intervalNanos;
    private long nextNanos = Long.MAX_VALUE;
    private boolean begun;
    private boolean stopped;
    private long lastDueNanos;
    private long dueNanos;
    private @Nullable ScheduledFuture<?> timer;

    public RoundScheduler(NanoTimers timers, RandomGenerator jitter, Runnable round, long intervalMillis) {
        this.timers = timers;
        this.jitter = jitter;
        this.round = round;
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMillis);
    }

    /** Runs the first round after this time, unless {@link #begin} was called before. */
    public void beginWithin(long millis) {
        timer = timers.runAt(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis), this::begin);
    }

    public void begin() {
        if (!begun && !stopped) {
            begun = true;
            cancelTimer();
            dueNanos = System.nanoTime();
            tick();
        }
    }

    public void stop() {
        stopped = true;
        cancelTimer();
    }

    /** Has rounds come at another interval from now on; none is lost, and the next is due by the new one. */
    public void interval(long millis) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        if (nanos != intervalNanos) {
            intervalNanos = nanos;
            if (begun && !stopped) {
                cancelTimer();
                long now = System.nanoTime();
                dueNanos = changedDueNanos(lastDueNanos, now, nanos, jitter.nextDouble());
                timer = timers.runAt(dueNanos, this::tick);
            }
        }
    }

    /** To be told in a round: the next one comes after this time, if that is less than the interval. */
    public void next(long nanos) {
        nextNanos = nanos;
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void tick() {
        try {
            round.run();
        } finally {
            // Nobody can have stopped us meanwhile: who closes a node in one of its handlers is heard later.
            long now = System.nanoTime();
            Turn turn = Turn.after(dueNanos, now, Math.min(nextNanos, intervalNanos), jitter.nextDouble());
            lastDueNanos = turn.lastNanos();
            dueNanos = turn.dueNanos();
            timer = timers.runAt(turn.runNanos(), this::tick);
        }
    }

    /**
     * The times of the next round.
     *
     * @param lastNanos when the one before was due, or ended if that was sooner: a changed interval counts from there
     * @param dueNanos not rounded, for that would undo the jitter
     * @param runNanos the moment at which it runs
     */
    public record Turn(long lastNanos, long dueNanos, long runNanos) {

        /** The turn after a round that was due at one time and has ended at another; {@code chance} is uniform in 0 … 1. */
        public static Turn after(long dueNanos, long nowNanos, long intervalNanos, double chance) {
            long next = nextDueNanos(dueNanos, nowNanos, intervalNanos, chance);
            return new Turn(dueNanos - nowNanos < 0 ? dueNanos : nowNanos, next, nearestMoment(next, intervalNanos));
        }
    }

    /**
     * The due time after {@code dueNanos}: one interval later, unless that has passed already. Then the missed rounds
     * are skipped and the next one is a whole interval from now. {@code chance} is uniform in 0 … 1.
     */
    public static long nextDueNanos(long dueNanos, long nowNanos, long intervalNanos, double chance) {
        long gap = gapNanos(intervalNanos, chance);
        return dueNanos + gap - nowNanos > 0 ? dueNanos + gap : nowNanos + gap;
    }

    /**
     * When the next round is due after the interval changed: one new interval after the last round was, and now if that
     * has passed.
     */
    public static long changedDueNanos(long lastDueNanos, long nowNanos, long intervalNanos, double chance) {
        long dueNanos = lastDueNanos + gapNanos(intervalNanos, chance);
        return dueNanos - nowNanos > 0 ? dueNanos : nowNanos;
    }

    /** {@return the nearest time at which rounds run} */
    public static long nearestMoment(long nanos, long intervalNanos) {
        long apartNanos = intervalNanos / MOMENTS;
        return Math.floorDiv(nanos + apartNanos / 2, apartNanos) * apartNanos;
    }

    private static long gapNanos(long intervalNanos, double chance) {
        return Math.round(intervalNanos * (1 + JITTER * (2 * chance - 1)));
    }
}

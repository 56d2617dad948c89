/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Schedules gossip rounds one interval apart, regardless of how long each takes. Confined to the node's context. */
public final class GossipRoundScheduler {
    /**
     * Each due time varies by up to 5 % of the interval either way, so that members that started together drift apart.
     */
    private static final double JITTER = 0.05;

    /**
     * The number of time slots per interval. A round runs in the slot nearest to its due time, so the time between
     * rounds is off by at most a tenth. Waking a CPU costs more than a round, and members on one machine share the
     * wake-up of a slot. Other machines have other clocks, so their slots differ.
     */
    private static final int SLOTS = 10;

    /** Timers with nanosecond resolution. */
    public interface NanoTimers {
        /** Runs the task after the delay, or as soon as possible if that is not positive. */
        ScheduledFuture<?> runAfter(long delayNanos, Runnable task);
    }

    private final NanoTimers timers;
    private final LongSupplier nanoClock;
    private final RandomGenerator jitter;
    private final Runnable round;
    private long intervalNanos;
    private long nextNanos = Long.MAX_VALUE;
    private boolean started;
    private boolean stopped;
    private long lastDueNanos;
    private long dueNanos;
    private @Nullable ScheduledFuture<?> timer;

    public GossipRoundScheduler(
            NanoTimers timers, LongSupplier nanoClock, RandomGenerator jitter, Runnable round, long intervalMillis) {
        this.timers = timers;
        this.nanoClock = nanoClock;
        this.jitter = jitter;
        this.round = round;
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMillis);
    }

    /** Runs the first round after this delay, unless {@link #start} is called earlier. */
    public void startWithin(long millis) {
        timer = timers.runAfter(TimeUnit.MILLISECONDS.toNanos(millis), this::start);
    }

    public void start() {
        if (!started && !stopped) {
            started = true;
            cancelTimer();
            dueNanos = nanoClock.getAsLong();
            tick();
        }
    }

    public void stop() {
        stopped = true;
        cancelTimer();
    }

    /** Changes the interval. The pending round is rescheduled according to the new one. */
    public void interval(long millis) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        if (nanos != intervalNanos) {
            intervalNanos = nanos;
            if (started && !stopped) {
                cancelTimer();
                long now = nanoClock.getAsLong();
                dueNanos = changedDueNanos(lastDueNanos, now, nanos, jitter.nextDouble());
                timer = runAt(dueNanos, this::tick);
            }
        }
    }

    /** Sets the delay until the next round, which applies if it is shorter than the interval. Called during a round. */
    public void next(long nanos) {
        nextNanos = nanos;
    }

    private ScheduledFuture<?> runAt(long nanos, Runnable task) {
        return timers.runAfter(nanos - nanoClock.getAsLong(), task);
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
            // The scheduler cannot have been stopped meanwhile, because a close() from a handler runs later.
            long now = nanoClock.getAsLong();
            Schedule turn = Schedule.after(dueNanos, now, Math.min(nextNanos, intervalNanos), jitter.nextDouble());
            lastDueNanos = turn.lastNanos();
            dueNanos = turn.dueNanos();
            timer = runAt(turn.runNanos(), this::tick);
        }
    }

    /**
     * The times of the next round.
     *
     * @param lastNanos when the previous round was due, or when it ended if that was earlier; a changed interval counts
     *     from here
     * @param dueNanos the due time, which is not rounded because that would undo the jitter
     * @param runNanos the slot in which the round runs
     */
    public record Schedule(long lastNanos, long dueNanos, long runNanos) {

        /**
         * Returns the times that follow a round that was due at {@code dueNanos} and ended at {@code nowNanos}.
         * {@code chance} is uniform between 0 and 1.
         */
        public static Schedule after(long dueNanos, long nowNanos, long intervalNanos, double chance) {
            long next = nextDueNanos(dueNanos, nowNanos, intervalNanos, chance);
            return new Schedule(dueNanos - nowNanos < 0 ? dueNanos : nowNanos, next, nearestSlot(next, intervalNanos));
        }
    }

    /**
     * Returns the due time one interval after {@code dueNanos}. If that has passed, the missed rounds are skipped and
     * the next one is a whole interval from now. {@code chance} is uniform between 0 and 1.
     */
    public static long nextDueNanos(long dueNanos, long nowNanos, long intervalNanos, double chance) {
        long gap = gapNanos(intervalNanos, chance);
        return dueNanos + gap - nowNanos > 0 ? dueNanos + gap : nowNanos + gap;
    }

    /**
     * Returns the due time after a change of the interval: one new interval after the last round, or now if that has
     * passed.
     */
    public static long changedDueNanos(long lastDueNanos, long nowNanos, long intervalNanos, double chance) {
        long dueNanos = lastDueNanos + gapNanos(intervalNanos, chance);
        return dueNanos - nowNanos > 0 ? dueNanos : nowNanos;
    }

    /** {@return the time of the nearest slot} */
    public static long nearestSlot(long nanos, long intervalNanos) {
        long apartNanos = intervalNanos / SLOTS;
        return Math.floorDiv(nanos + apartNanos / 2, apartNanos) * apartNanos;
    }

    private static long gapNanos(long intervalNanos, double chance) {
        return Math.round(intervalNanos * (1 + JITTER * (2 * chance - 1)));
    }
}

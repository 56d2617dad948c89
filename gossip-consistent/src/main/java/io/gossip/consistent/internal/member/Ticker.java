/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static io.gossip.consistent.internal.group.RaftMemberSettings.TICK_MILLIS;

import io.gossip.common.internal.lifecycle.RunningClock;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The timer of a member's periodic work. A member that has been idle for a while <i>rests</i>: it skips all ticks but
 * those at which a keep-alive can be due. Not thread-safe.
 *
 * <p>Many waits are counted in running time, so that a pause does not use them up. None of them runs in an idle member, and each
 * event that starts one must {@linkplain #wake wake} it. Idleness is checked again at each tick of a rest, so an event that
 * does not is noticed at most three ticks late.
 */
final class Ticker {
    static final int TICKS_BETWEEN_KEEP_ALIVES = 4;

    /** Longer than the waits that follow a change of the membership or the leader. */
    private static final int TICKS_BEFORE_REST = 40;

    private final TimerScheduler timers;
    private final LongSupplier nanoTime;
    private final Runnable onRestEnded;
    private final BooleanSupplier isIdle;
    private final LongConsumer work;
    private final RunningClock clock;
    private TimerHandle timer = TimerHandle.NONE;
    private long next;
    private long busyTick;
    private long restEndNanos;
    private long elapsedMillis;
    private boolean isResting;
    private boolean followsRest;

    /** Creates a stopped timer. {@code work} is given the number of each tick, which also counts the skipped ones. */
    Ticker(
            TimerScheduler timers,
            LongSupplier nanoTime,
            BooleanSupplier isIdle,
            LongConsumer work,
            Runnable onRestEnded) {
        this.timers = timers;
        this.nanoTime = nanoTime;
        this.onRestEnded = onRestEnded;
        this.isIdle = isIdle;
        this.work = work;
        this.clock = new RunningClock(TICK_MILLIS, monotonicMillis());
    }

    /** {@return the time for which this member has been running, without its pauses} */
    long runningMillis() {
        return clock.millisAt(monotonicMillis());
    }

    /** {@return the running time that the current tick adds to a wait} No wait has begun in the skipped ticks of a rest. */
    long elapsedMillis() {
        return elapsedMillis;
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
    }

    /** Runs the first tick. */
    void start() {
        tick();
    }

    private void tick() {
        long ranMillis = clock.advance(monotonicMillis());
        elapsedMillis = followsRest ? Math.min(ranMillis, TICK_MILLIS) : ranMillis;
        long number = next;
        boolean mayRest = number % TICKS_BETWEEN_KEEP_ALIVES == 0;
        boolean isBusy = mayRest;
        try {
            isBusy = mayRest && !isIdle.getAsBoolean();
        } finally { // the ticks end leases, so they must outlast a bug in the check
            if (isBusy) {
                endRest();
            }
            schedule(mayRest && number - busyTick >= TICKS_BEFORE_REST);
            work.accept(number);
        }
    }

    private void schedule(boolean rests) {
        isResting = rests;
        followsRest = rests;
        int ticks = rests ? TICKS_BETWEEN_KEEP_ALIVES : 1;
        next += ticks;
        clock.rest(ticks * TICK_MILLIS);
        restEndNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(ticks * TICK_MILLIS);
        timer = timers.setTimer(ticks * TICK_MILLIS, this::tick);
    }

    boolean isResting() {
        return isResting;
    }

    /** Ends or postpones a rest. The next tick is at most one regular interval away. */
    void wake() {
        if (isResting && TimeUnit.NANOSECONDS.toMillis(restEndNanos - nanoTime.getAsLong()) > TICK_MILLIS) {
            timer.cancel();
            timer = timers.setTimer(TICK_MILLIS, this::tick);
        }
        endRest();
    }

    private void endRest() {
        busyTick = next;
        if (isResting) {
            isResting = false;
            clock.wake(monotonicMillis());
            onRestEnded.run();
        }
    }

    void stop() {
        isResting = false;
        timer.cancel();
    }
}

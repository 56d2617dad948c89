/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static io.gossip.consistent.internal.group.RaftMemberSettings.TICK_MILLIS;

import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.transport.internal.timer.TimerHandle;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * The timer of a member's periodic work. A member that has been idle for a while <i>rests</i>: it skips all ticks but
 * those at which a keep-alive can be due. Not thread-safe.
 *
 * <p>Many waits are counted in ticks, so that a pause does not use them up. None of them runs in an idle member, and each
 * event that starts one must {@linkplain #wake wake} it. Idleness is checked again at each tick of a rest, so an event that
 * does not is noticed at most three ticks late.
 */
final class Ticker {
    static final int TICKS_BETWEEN_KEEP_ALIVES = 4;

    /** Longer than the waits in ticks that follow a change of the membership or the leader. */
    private static final int TICKS_BEFORE_REST = 40;

    private final RaftMemberEnvironment environment;
    private final BooleanSupplier isIdle;
    private final LongConsumer work;
    private TimerHandle timer = TimerHandle.NONE;
    private long next;
    private long busyTick;
    private long restEndNanos;
    private boolean isResting;

    /** Creates a stopped timer. {@code work} is given the number of each tick, which also counts the skipped ones. */
    Ticker(RaftMemberEnvironment environment, BooleanSupplier isIdle, LongConsumer work) {
        this.environment = environment;
        this.isIdle = isIdle;
        this.work = work;
    }

    /** Runs the first tick. */
    void start() {
        tick();
    }

    private void tick() {
        long number = next;
        boolean mayRest = number % TICKS_BETWEEN_KEEP_ALIVES == 0;
        if (mayRest && !isIdle.getAsBoolean()) {
            endRest();
        }
        isResting = mayRest && number - busyTick >= TICKS_BEFORE_REST;
        int ticks = isResting ? TICKS_BETWEEN_KEEP_ALIVES : 1;
        next += ticks;
        restEndNanos = environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ticks * TICK_MILLIS);
        timer = environment.setTimer(ticks * TICK_MILLIS, this::tick);
        work.accept(number);
    }

    boolean isResting() {
        return isResting;
    }

    /** Ends or postpones a rest. The next tick is at most one regular interval away. */
    void wake() {
        if (isResting && TimeUnit.NANOSECONDS.toMillis(restEndNanos - environment.nanoTime()) > TICK_MILLIS) {
            timer.cancel();
            timer = environment.setTimer(TICK_MILLIS, this::tick);
        }
        endRest();
    }

    private void endRest() {
        busyTick = next;
        if (isResting) {
            isResting = false;
            environment.restEnded();
        }
    }

    void stop() {
        isResting = false;
        timer.cancel();
    }
}

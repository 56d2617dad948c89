/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.lifecycle;

/**
 * Measures the time for which this process has been running, without its pauses. A paused process receives nothing, so a wait for
 * other members must not count a pause as their silence.
 *
 * <p>The owner ticks the clock from a timer. The clock follows the monotonic time until a tick is {@link #MAX_DELAY_MILLIS} late,
 * and then stands still until that tick comes. It starts at 0, and reads no clock itself.
 *
 * <p>Leases must not use it, because they expire during a pause too. Not thread-safe.
 */
public final class RunningClock {
    /** A tick that is later than this shows a pause. */
    public static final long MAX_DELAY_MILLIS = 150;

    private final long intervalMillis;
    private long nextIntervalMillis;
    private long lastTickMillis;
    private long runningAtTickMillis;

    /** Starts a clock that its owner ticks every {@code intervalMillis}. */
    public RunningClock(long intervalMillis, long monotonicMillis) {
        this.intervalMillis = intervalMillis;
        this.nextIntervalMillis = intervalMillis;
        this.lastTickMillis = monotonicMillis;
    }

    /** Records that the process is running; {@return the running time} An early tick does no harm. */
    public long tick(long monotonicMillis) {
        runningAtTickMillis = millisAt(monotonicMillis);
        lastTickMillis = monotonicMillis;
        nextIntervalMillis = intervalMillis;
        return runningAtTickMillis;
    }

    /** Ticks the clock; {@return the running time since the previous tick} */
    public long advance(long monotonicMillis) {
        long beforeMillis = runningAtTickMillis;
        return tick(monotonicMillis) - beforeMillis;
    }

    /** {@return the running time at the last tick} */
    public long millis() {
        return runningAtTickMillis;
    }

    /** {@return the running time at a moment since the last tick} */
    public long millisAt(long monotonicMillis) {
        return runningAtTickMillis + Math.min(monotonicMillis - lastTickMillis, nextIntervalMillis + MAX_DELAY_MILLIS);
    }

    /** Records that the owner is idle, and that the next tick follows the last one only after {@code restMillis}. */
    public void rest(long restMillis) {
        nextIntervalMillis = restMillis;
    }

    /** Ends a rest: the next tick is due after the regular interval, or now if that has passed. */
    public void wake(long monotonicMillis) {
        nextIntervalMillis = Math.min(nextIntervalMillis, Math.max(intervalMillis, monotonicMillis - lastTickMillis));
    }
}

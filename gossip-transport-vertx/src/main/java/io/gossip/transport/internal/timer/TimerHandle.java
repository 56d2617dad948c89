/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

/**
 * A handle that cancels one timer.
 *
 * <p>Vert.x identifies timers by numbers that start at 0 and are shared with the application, so a {@code long} field
 * that was never assigned names the application's first timer. A handle can only cancel the timer that it was made for.
 */
@FunctionalInterface
public interface TimerHandle {
    /** Stands for "no timer". Cancelling it does nothing. */
    TimerHandle NONE = () -> {};

    /** Cancels the timer. Does nothing if the timer has already expired or been cancelled. */
    void cancel();
}

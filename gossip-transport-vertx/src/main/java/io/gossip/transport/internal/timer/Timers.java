/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

/** Timers of one context. Confined to it. */
public interface Timers {
    /** Runs the task once, later, on the context; {@return the handle that cancels it} */
    TimerHandle setTimer(long delayMillis, Runnable task);
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

/** The timers of one context. Confined to that context. */
public interface TimerScheduler {
    /** Runs the task once after the delay, on the context. Returns the handle that cancels it. */
    TimerHandle setTimer(long delayMillis, Runnable task);
}

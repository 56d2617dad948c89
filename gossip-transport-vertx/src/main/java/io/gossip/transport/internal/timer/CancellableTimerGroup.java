/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

import java.util.LinkedHashSet;
import java.util.Set;

/** A group of timers that can be cancelled together. Confined to their context. */
public final class CancellableTimerGroup {
    private final TimerScheduler timers;
    private final Set<TimerHandle> pending = new LinkedHashSet<>();

    public CancellableTimerGroup(TimerScheduler timers) {
        this.timers = timers;
    }

    /** Runs the task once, later, on the context. */
    public void set(long delayMillis, Runnable task) {
        TimerHandle[] timer = {TimerHandle.NONE};
        timer[0] = timers.setTimer(delayMillis, () -> {
            pending.remove(timer[0]);
            task.run();
        });
        pending.add(timer[0]);
    }

    public void cancelAll() {
        pending.forEach(TimerHandle::cancel);
        pending.clear();
    }
}

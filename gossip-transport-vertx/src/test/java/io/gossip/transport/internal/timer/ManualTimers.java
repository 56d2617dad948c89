/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Timers that expire only when the test fires them. */
public final class ManualTimers implements TimerScheduler {
    private record Pending(long delayMillis, Runnable task) {}

    private final Map<Long, Pending> pending = new TreeMap<>();
    private long last;

    @Override
    public TimerHandle setTimer(long delayMillis, Runnable task) {
        long id = ++last;
        pending.put(id, new Pending(delayMillis, task));
        return () -> pending.remove(id);
    }

    public List<Long> delays() {
        return pending.values().stream().map(Pending::delayMillis).toList();
    }

    public void fire() {
        List<Pending> due = List.copyOf(pending.values());
        pending.clear();
        due.forEach(timer -> timer.task().run());
    }
}

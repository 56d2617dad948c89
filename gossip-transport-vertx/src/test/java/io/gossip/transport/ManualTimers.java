/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.Timers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Timers that expire only when the test fires them. */
final class ManualTimers implements Timers {
    private record Pending(long delayMillis, Runnable task) {}

    private final Map<Long, Pending> pending = new TreeMap<>();
    private long last;

    @Override
    public TimerHandle setTimer(long delayMillis, Runnable task) {
        long id = ++last;
        pending.put(id, new Pending(delayMillis, task));
        return () -> pending.remove(id);
    }

    List<Long> delays() {
        return pending.values().stream().map(Pending::delayMillis).toList();
    }

    void fire() {
        List<Pending> due = List.copyOf(pending.values());
        pending.clear();
        due.forEach(timer -> timer.task().run());
    }
}

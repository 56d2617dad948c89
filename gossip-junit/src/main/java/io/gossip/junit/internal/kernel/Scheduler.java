/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** The virtual clock of a simulation, and the events that wait for it. Events of the same time run in the order of their creation. */
public final class Scheduler {
    private record Event(long dueNanos, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return dueNanos != other.dueNanos
                    ? Long.compare(dueNanos, other.dueNanos)
                    : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final long randomSeed;
    private long nowNanos;
    private long created;

    public Scheduler(long randomSeed) {
        this.randomSeed = randomSeed;
    }

    public long nowNanos() {
        return nowNanos;
    }

    /**
     * {@return a generator that depends only on the random seed and the purpose} With one generator per purpose, removing a step from a
     * scenario leaves the choices of unrelated parts as they were, so a failure survives shrinking more often.
     */
    public SplittableRandom random(String purpose) {
        return new SplittableRandom(new SplittableRandom(randomSeed).nextLong() + purpose.hashCode()).split();
    }

    public void after(long delayNanos, Runnable action) {
        events.add(new Event(nowNanos + Math.max(0, delayNanos), created++, action));
    }

    /** Runs the next event. If none is due by the deadline, advances the clock to the deadline and returns false. */
    public boolean runNext(long deadlineNanos) {
        Event next = events.peek();
        if (next == null || next.dueNanos() > deadlineNanos) {
            nowNanos = Math.max(nowNanos, deadlineNanos);
            return false;
        }
        events.remove();
        nowNanos = next.dueNanos();
        next.action().run();
        return true;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.metrics;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** The values of an endpoint's counters. They may be read from any thread. */
public final class MessageCounters {
    private final Map<CounterType, LongAdder> sums = new EnumMap<>(CounterType.class);

    /** Creates counters that are all 0. */
    public MessageCounters() {
        Arrays.stream(CounterType.values()).forEach(count -> sums.put(count, new LongAdder()));
    }

    public void increment(CounterType type) {
        add(type, 1);
    }

    public void add(CounterType type, long amount) {
        adder(type).add(amount);
    }

    public long sum(CounterType type) {
        return adder(type).sum();
    }

    private LongAdder adder(CounterType type) {
        return Objects.requireNonNull(sums.get(type));
    }

    /** Returns the number of sent messages that are neither acknowledged nor failed. */
    public long unconfirmed() {
        return sum(CounterType.DATA_SENT) - sum(CounterType.ACKS_RECEIVED) - sum(CounterType.GIVEN_UP);
    }
}

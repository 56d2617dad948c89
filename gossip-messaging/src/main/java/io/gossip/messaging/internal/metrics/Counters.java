/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.metrics;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** The values of an endpoint's counters. They may be read from any thread. */
public final class Counters {
    private final Map<Count, LongAdder> sums = new EnumMap<>(Count.class);

    /** Creates counters that are all 0. */
    public Counters() {
        Arrays.stream(Count.values()).forEach(count -> sums.put(count, new LongAdder()));
    }

    public void increment(Count type) {
        add(type, 1);
    }

    public void add(Count type, long amount) {
        adder(type).add(amount);
    }

    public long sum(Count type) {
        return adder(type).sum();
    }

    private LongAdder adder(Count type) {
        return Objects.requireNonNull(sums.get(type));
    }

    /** Returns the number of sent messages that are neither acknowledged nor failed. */
    public long unconfirmed() {
        return sum(Count.DATA_SENT) - sum(Count.ACKS_RECEIVED) - sum(Count.GIVEN_UP);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.metrics;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Holds the counters of one endpoint. They may be read from any thread. */
public final class MessagingCounterRegistry {
    private final Map<MessagingCounter, LongAdder> sums = new EnumMap<>(MessagingCounter.class);

    /** Creates counters that are all 0. */
    public MessagingCounterRegistry() {
        Arrays.stream(MessagingCounter.values()).forEach(count -> sums.put(count, new LongAdder()));
    }

    public void increment(MessagingCounter type) {
        add(type, 1);
    }

    public void add(MessagingCounter type, long amount) {
        adder(type).add(amount);
    }

    public long sum(MessagingCounter type) {
        return adder(type).sum();
    }

    private LongAdder adder(MessagingCounter type) {
        return Objects.requireNonNull(sums.get(type));
    }

    /** Returns the number of sent messages that are neither acknowledged nor failed. */
    public long unconfirmed() {
        return sum(MessagingCounter.DATA_SENT) - sum(MessagingCounter.ACKS_RECEIVED) - sum(MessagingCounter.GIVEN_UP);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.metrics;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** What was counted since the start; read from any thread. */
public final class Counters {
    private final Map<Count, LongAdder> sums = new EnumMap<>(Count.class);

    /** All are 0. */
    public Counters() {
        Arrays.stream(Count.values()).forEach(count -> sums.put(count, new LongAdder()));
    }

    public void increment(Count what) {
        add(what, 1);
    }

    public void add(Count what, long more) {
        adder(what).add(more);
    }

    public long sum(Count what) {
        return adder(what).sum();
    }

    private LongAdder adder(Count what) {
        return Objects.requireNonNull(sums.get(what));
    }

    /** Every message that was taken is confirmed, given up, or neither yet. */
    public long unconfirmed() {
        return sum(Count.DATA_SENT) - sum(Count.ACKS_RECEIVED) - sum(Count.GIVEN_UP);
    }
}

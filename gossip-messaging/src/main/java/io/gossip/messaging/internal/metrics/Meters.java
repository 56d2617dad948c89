/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The meters of one member's talk, or of a proxy. They read counters that are there anyway.
 *
 * <p>The only class of this module that touches Micrometer, apart from the signatures by which a registry comes in.
 */
public final class Meters {
    private final MeterRegistry registry;
    private final Tags tags;
    private final List<Meter> meters = new ArrayList<>();

    /** Registers one for each count. */
    public Meters(MeterRegistry registry, String clusterId, String nodeId, Counters counters, Set<Count> counts) {
        this.registry = registry;
        tags = Tags.of("cluster", clusterId, "node", nodeId);
        for (Count count : counts) {
            meters.add(FunctionCounter.builder(count.meter, counters, all -> all.sum(count))
                    .description(count.description)
                    .tags(tags.and(count.tag, count.value))
                    .register(registry));
        }
    }

    /** Registers one for messages that wait. */
    public void queue(String channel, String description, Supplier<Number> depth) {
        meters.add(Gauge.builder("gossip.messages.queue", depth)
                .description(description)
                .tags(tags.and("channel", channel))
                .register(registry));
    }

    /** Removes them all. */
    public void close() {
        meters.forEach(registry::remove);
        meters.clear();
    }
}

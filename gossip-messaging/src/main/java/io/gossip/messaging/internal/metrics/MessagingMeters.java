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
 * The Micrometer meters of a node or proxy. They read counters that are maintained with or without Micrometer.
 *
 * <p>This is the only class in the module that calls Micrometer. Others only pass a registry along.
 */
public final class MessagingMeters {
    private final MeterRegistry registry;
    private final Tags tags;
    private final List<Meter> meters = new ArrayList<>();

    /** Registers a meter for each of the given counters. */
    public MessagingMeters(
            MeterRegistry registry,
            String clusterId,
            String nodeId,
            MessagingCounterRegistry counters,
            Set<MessagingCounter> counts) {
        this.registry = registry;
        tags = Tags.of("cluster", clusterId, "node", nodeId);
        for (MessagingCounter count : counts) {
            meters.add(FunctionCounter.builder(count.meter, counters, all -> all.sum(count))
                    .description(count.description)
                    .tags(tags.and(count.tag, count.value))
                    .register(registry));
        }
    }

    /** Registers a gauge for the depth of a queue. */
    public void queue(String channel, String description, Supplier<Number> depth) {
        meters.add(Gauge.builder("gossip.messages.queue", depth)
                .description(description)
                .tags(tags.and("channel", channel))
                .register(registry));
    }

    /** Removes all meters from the registry. */
    public void close() {
        meters.forEach(registry::remove);
        meters.clear();
    }
}

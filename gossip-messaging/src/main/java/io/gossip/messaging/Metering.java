/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.messaging.internal.metrics.Count;
import io.gossip.messaging.internal.metrics.Counters;
import io.gossip.messaging.internal.metrics.Meters;
import io.gossip.transport.Transport;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where meters go, if anywhere. Lambdas hold this and not the registry: one that holds a registry cannot be made without
 * Micrometer on the class path, which nobody needs who measures nothing.
 */
final class Metering {
    static final Metering NONE = new Metering(null);

    private final @Nullable MeterRegistry registry;
    private final ChannelMetrics channels;

    Metering(@Nullable MeterRegistry registry) {
        this(registry, ChannelMetrics.NONE);
    }

    Metering(@Nullable MeterRegistry registry, ChannelMetrics channels) {
        this.registry = registry;
        this.channels = channels;
    }

    ChannelMetrics channels() {
        return channels;
    }

    /** A verticle that gossips, measured or not; over UDP unless there is a transport. */
    GossipVerticle gossip(GossipOptions options, @Nullable Transport transport) {
        GossipVerticle verticle =
                transport == null ? new GossipVerticle(options) : new GossipVerticle(options, transport);
        return registry == null ? verticle : verticle.meterRegistry(registry);
    }

    /** What shows the counts; null if nothing is measured. */
    @Nullable
    Meters meters(String clusterId, String nodeId, Counters counters, Set<Count> counts) {
        return registry == null ? null : new Meters(registry, clusterId, nodeId, counters, counts);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.messaging.internal.metrics.MessagingCounter;
import io.gossip.messaging.internal.metrics.MessagingCounterRegistry;
import io.gossip.messaging.internal.metrics.MessagingMeters;
import io.gossip.transport.Transport;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The optional meter registry and channel listener of an endpoint.
 *
 * <p>Micrometer is an optional dependency. Lambdas capture this class instead of the registry, because a lambda that
 * captures a registry cannot be linked without Micrometer on the class path.
 */
final class OptionalMetricsHolder {
    static final OptionalMetricsHolder NONE = new OptionalMetricsHolder(null);

    private final @Nullable MeterRegistry registry;
    private final ChannelMetrics channels;

    OptionalMetricsHolder(@Nullable MeterRegistry registry) {
        this(registry, ChannelMetrics.NONE);
    }

    OptionalMetricsHolder(@Nullable MeterRegistry registry, ChannelMetrics channels) {
        this.registry = registry;
        this.channels = channels;
    }

    ChannelMetrics channels() {
        return channels;
    }

    /** Creates the gossip verticle, with meters if there is a registry. It uses UDP unless a transport is given. */
    GossipVerticle gossip(GossipOptions options, @Nullable Transport transport) {
        GossipVerticle verticle =
                transport == null ? new GossipVerticle(options) : new GossipVerticle(options, transport);
        return registry == null ? verticle : verticle.meterRegistry(registry);
    }

    /** Registers meters for the counters. Returns null if there is no registry. */
    @Nullable
    MessagingMeters meters(
            String clusterId, String nodeId, MessagingCounterRegistry counters, Set<MessagingCounter> counts) {
        return registry == null ? null : new MessagingMeters(registry, clusterId, nodeId, counters, counts);
    }
}

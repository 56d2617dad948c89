/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.cluster.internal.vertx.ClusterManagerVertxInternals;
import io.gossip.common.internal.status.BusUsage;
import io.gossip.common.internal.status.ClusterManagerMeters;
import io.gossip.common.internal.status.Health;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.vertx.DedicatedEventLoop;
import io.gossip.transport.internal.vertx.DedicatedEventLoop.Purpose;
import io.gossip.transport.internal.vertx.PerVertx;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/**
 * The Micrometer meters of the cluster manager: {@code gossip.manager.*}, {@code gossip.maps.*} and {@code gossip.map.*}.
 * This class needs {@code io.micrometer:micrometer-core} on the class path.
 *
 * <pre>{@code
 * ClusterMetrics.register(vertx, registry);
 * }</pre>
 *
 * <p>The values are sampled once a second. A {@code GossipVerticle} that has the cluster manager's node and a registry
 * registers the same meters by itself. Registering them more than once is harmless. A registry holds the meters of only one
 * member of each cluster.
 *
 * <p><b>Threads:</b> thread-safe.
 */
@SuppressWarnings("exports") // Micrometer is optional, so it is not required transitively
public final class ClusterMetrics implements AutoCloseable {
    private final GossipNode node;
    private final ClusterManagerMeters meters;
    private final Context context;
    private volatile boolean closed;

    private ClusterMetrics(Vertx vertx, GossipNode node, MeterRegistry registry) {
        this.node = node;
        meters = new ClusterManagerMeters(
                registry, node.clusterId(), () -> Health.managerSummary(node), () -> BusUsage.of(node));
        // The samples must go on while the application is blocked, and its registry must stay off the node's loop.
        context = PerVertx.get(
                vertx, "gossip-metrics", Context.class, () -> new DedicatedEventLoop(vertx, Purpose.METRICS).context());
    }

    /**
     * Registers the meters. They are removed when the member leaves the cluster, or by {@link #close}.
     *
     * @param vertx the clustered Vert.x instance
     * @param registry where to register them
     * @return a handle, which is needed only to remove the meters early
     * @throws IllegalStateException if Vert.x is not clustered with a {@link GossipClusterManager}, or has left the cluster
     */
    public static ClusterMetrics register(Vertx vertx, MeterRegistry registry) {
        GossipNode node = ClusterManagerLookup.of(vertx, ClusterMetrics.class).node();
        if (node == null) {
            throw new IllegalStateException(ClusterManagerLookup.NOT_JOINED);
        }
        ClusterMetrics metrics = new ClusterMetrics(vertx, node, registry);
        node.termination().onComplete(ended -> metrics.close());
        metrics.sample();
        return metrics;
    }

    private void sample() {
        if (!closed) {
            ClusterManagerVertxInternals.timer(context, 1, TimeUnit.SECONDS).onSuccess(elapsed -> sample());
            Health.managerStatus(node).ifPresent(meters::update);
        }
    }

    /** Removes the meters from the registry. Calling it again does nothing. */
    @Override
    public void close() {
        closed = true;
        meters.close();
    }
}

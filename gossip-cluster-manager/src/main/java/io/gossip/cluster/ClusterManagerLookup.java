/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.cluster.internal.vertx.ClusterManagerVertxInternals;
import io.gossip.transport.internal.node.ClusteredVertxMarker;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;

/** Finds the cluster manager of a Vert.x instance, which the public API of Vert.x does not expose. */
final class ClusterManagerLookup {
    static final String NOT_JOINED = "The cluster manager has not joined a cluster, or has left it."
            + " It can be used only after buildClustered() has succeeded," + " and until Vert.x is closed";

    private ClusterManagerLookup() {}

    /**
     * Returns the cluster manager.
     *
     * @param user the class that needs it, for the error message
     * @throws IllegalStateException if Vert.x is not clustered, or uses another cluster manager
     */
    static GossipClusterManager of(Vertx vertx, Class<?> user) {
        ClusterManager manager = ClusterManagerVertxInternals.clusterManager(vertx);
        if (manager instanceof GossipClusterManager gossip) {
            return gossip;
        }
        String found = manager == null
                ? "is not clustered"
                : "uses " + manager.getClass().getName();
        throw new IllegalStateException(
                (user == GossipClusterManager.class ? "GossipClusterManager.of" : user.getSimpleName())
                        + " needs GossipClusterManager, but this Vert.x instance " + found + ". "
                        + ClusteredVertxMarker.ADVICE);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/** The Vert.x cluster manager: clustered event bus, membership and shared maps. */
module io.gossip.cluster {
    requires transitive io.gossip.transport;
    requires io.gossip.common;
    requires io.netty.common;
    requires io.netty.handler;
    requires static io.gossip.consistent;
    requires static io.vertx.healthcheck;
    requires static io.vertx.web;
    requires static micrometer.core;

    exports io.gossip.cluster;

    uses io.gossip.common.internal.admin.AdminServer;

    provides io.vertx.core.spi.VertxServiceProvider with
            io.gossip.cluster.GossipClusterManager;
}

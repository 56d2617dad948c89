/* SPDX-License-Identifier: Apache-2.0 */
package portfolio;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Vertx;

/** Starts a clustered Vert.x with the settings of the process. */
final class Member {
    private Member() {}

    static Vertx start() {
        Vertx vertx = Vertx.builder().withClusterManager(new GossipClusterManager()).buildClustered().await();
        ShutdownHook.install(vertx);
        vertx.deployVerticle(new GossipVerticle()).await();
        return vertx;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.node.ClusteredVertxMarker;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ClusteredVertxMarkerIT {
    @Test
    void otherModulesCanSeeThatVertxIsClusteredByThisManager() throws TimeoutException {
        Vertx vertx = Vertx.builder()
                .withClusterManager(new GossipClusterManager(new GossipNodeOptions().setListenAddress("127.0.0.1:0")))
                .buildClustered()
                .await(60, TimeUnit.SECONDS);
        try {
            assertThat(ClusteredVertxMarker.isIn(vertx)).isTrue();
        } finally {
            vertx.close().await(60, TimeUnit.SECONDS);
        }
    }
}

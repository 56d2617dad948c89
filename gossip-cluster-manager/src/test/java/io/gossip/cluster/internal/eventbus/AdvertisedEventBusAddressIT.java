/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AdvertisedEventBusAddressIT {
    @Test
    void announcesTheAdvertisedHostInsteadOfAWildcard() {
        GossipClusterManager manager =
                new GossipClusterManager(new GossipNodeOptions().setListenAddress("127.0.0.1:0"));
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        try {
            GossipNode node = Objects.requireNonNull(manager.node());

            assertThat(AdvertisedEventBusAddress.resolve(new NodeInfo("0.0.0.0", 7, null), node))
                    .isEqualTo(new NodeInfo("127.0.0.1", 7, null));
            assertThat(AdvertisedEventBusAddress.resolve(new NodeInfo("shop", 7, null), node)
                            .host())
                    .isEqualTo("shop");
        } finally {
            vertx.close().await();
        }
    }
}

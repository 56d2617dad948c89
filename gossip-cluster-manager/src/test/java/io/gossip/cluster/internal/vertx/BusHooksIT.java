/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BusHooksIT {
    private final List<Vertx> running = new ArrayList<>();

    @AfterEach
    void close() {
        running.forEach(vertx -> vertx.close().await());
    }

    @Test
    void listensOnTheBusPortWithoutChangingTheApplicationsOptions() {
        int port = FreePorts.next();
        EventBusOptions bus = new EventBusOptions();

        assertThat(info(start(new GossipNodeOptions().setBusPort(port), bus)).port())
                .isEqualTo(port);
        assertThat(bus.getPort()).isZero();
    }

    @Test
    void aPortInTheEventBusOptionsWins() {
        int port = FreePorts.next();

        assertThat(info(start(new GossipNodeOptions().setBusPort(1), new EventBusOptions().setPort(port)))
                        .port())
                .isEqualTo(port);
    }

    @Test
    void readsTheClusterHostUnlessAProxyHidesIt() {
        start(new GossipNodeOptions(), new EventBusOptions().setHost("127.0.0.1"));
        start(
                new GossipNodeOptions(),
                new EventBusOptions().setHost("127.0.0.1").setClusterPublicHost("localhost"));

        assertThat(running).map(vertx -> new BusHooks(vertx).clusterHost()).containsExactly("127.0.0.1", null);
    }

    private static NodeInfo info(GossipClusterManager manager) {
        return Objects.requireNonNull(manager.getNodeInfo());
    }

    private GossipClusterManager start(GossipNodeOptions options, EventBusOptions bus) {
        GossipClusterManager manager = new GossipClusterManager(options.setListenAddress("127.0.0.1:0"));
        running.add(Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(bus))
                .withClusterManager(manager)
                .buildClustered()
                .await());
        return manager;
    }
}

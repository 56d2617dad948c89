/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.eventbus.GossipOptions;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.ext.web.client.WebClient;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Blocks the event loop of a real node. There are enough loops that the server and the client have others. */
@Tag("slow")
class BlockedLoopTest {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(32));
    private final WebClient client = WebClient.create(vertx);
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
    private final GossipServer server = WebFixture.await(GossipServer.start(
            vertx,
            new GossipServerOptions(
                    new GossipOptions()
                            .setNode(new GossipNodeOptions()
                                    .setListenAddress("127.0.0.1:7001")
                                    .setGossipIntervalMillis(100)),
                    new GossipWebOptions().setPort(0)),
            new InMemoryNetwork(new Random(1)).transport(),
            registry));

    @AfterEach
    void close() {
        unblocked.complete(true);
        WebFixture.await(vertx.close());
    }

    private int status(String uri) {
        return WebFixture.await(client.get(server.httpPort(), "127.0.0.1", uri).send())
                .statusCode();
    }

    private List<Double> gauges() {
        return Stream.of("gossip.ready", "gossip.manager.up")
                .flatMap(name -> registry.find(name).gauges().stream())
                .map(gauge -> gauge.value())
                .toList();
    }

    @Test
    void theProbesAndTheGaugesFailUntilTheLoopRunsAgain() {
        ClusterManagerStatus healthy = new ClusterManagerStatus(List.of(), List.of(), 0, 1, List.of(), 0, Map.of());
        Ports.setManager(server.node(), () -> healthy);
        WebFixture.await("both gauges are 1", () -> gauges().equals(List.of(1.0, 1.0)));

        server.node().withState(access -> unblocked.join());

        WebFixture.await("not alive", () -> status("/health/live") == 503);
        assertThat(status("/health/ready")).isEqualTo(503);
        assertThat(gauges()).containsExactly(0.0, 0.0);

        unblocked.complete(true);

        WebFixture.await("alive again", () -> status("/health/live") == 200);
        WebFixture.await("ready again", () -> status("/health/ready") == 200);
        WebFixture.await("both gauges are 1 again", () -> gauges().equals(List.of(1.0, 1.0)));
    }
}

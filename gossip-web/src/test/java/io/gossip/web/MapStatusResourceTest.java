/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.eventbus.GossipOptions;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.transport.internal.node.NodeInternals;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The status of a cluster manager in the HTTP API. Every response is checked against the OpenAPI document. */
@Tag("slow")
class MapStatusResourceTest {
    private static final String MAPS = "/api/v1/maps";

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final GossipServer server = WebFixture.await(GossipServer.start(
            vertx,
            new GossipServerOptions(
                    new GossipOptions()
                            .setNode(
                                    new GossipNodeOptions().setClusterId("shop").setListenAddress("127.0.0.1:7001")),
                    new GossipWebOptions().setPort(0)),
            new InMemoryNetwork(new Random(1)).transport(),
            registry));
    private final ApiContract contract = new ApiContract(send("/openapi.json").bodyAsJsonObject());

    @AfterEach
    void close() {
        WebFixture.await(vertx.close());
    }

    private HttpResponse<Buffer> send(String uri) {
        return WebFixture.await(client.get(server.httpPort(), "127.0.0.1", uri).send());
    }

    private HttpResponse<Buffer> get(String uri) {
        return contract.check(HttpMethod.GET, uri, send(uri));
    }

    private void report(Problem... problems) {
        ClusterManagerStatus status = new ClusterManagerStatus(
                List.of(problems),
                List.of(new MapUsage("a \"b\"\n", 1, 300), new MapUsage("sessions", 2, 900)),
                1_200,
                1 << 20,
                List.of("slow"),
                3,
                Map.of(Operation.WRITE, 4L));
        Ports.setManager(server.node(), () -> status);
    }

    @Test
    void showsNothingWithoutAClusterManager() {
        assertThat(get(MAPS).bodyAsJsonObject()).isEqualTo(JsonObject.of("cluster_manager", false));
        assertThat(registry.scrape()).contains("gossip_ready").doesNotContain("gossip_map", "gossip_manager");
    }

    @Test
    void showsTheStatusWithTheLargestMapFirst() {
        report(new Problem(Kind.MAP_FULL, "why"));

        assertThat(get(MAPS).bodyAsJsonObject()).isEqualTo(new JsonObject("""
                {"cluster_manager":true,"up":true,"problems":[{"kind":"map_full","down":false,"message":"why"}],
                 "entries":3,"bytes":1200,"limit_bytes":1048576,
                 "maps":[{"name":"sessions","entries":2,"bytes":900},{"name":"a \\"b\\"\\n","entries":1,"bytes":300}],
                 "more":false,"lagging_members":["slow"],"rejected_writes":3,
                 "timeouts":{"join":0,"registration":0,"write":4,"leave":0}}
                """));
    }

    @Test
    void limitsTheListButNotTheTotals() {
        report();

        JsonObject page = get(MAPS + "?limit=1").bodyAsJsonObject();

        assertThat(page.getJsonArray("maps")).hasSize(1);
        assertThat(page.getBoolean("more")).isTrue();
        assertThat(page.getLong("entries")).isEqualTo(3);
        assertThat(get(MAPS + "?limit=2").bodyAsJsonObject().getBoolean("more")).isFalse();
        assertThat(get(MAPS + "?limit=1001").statusCode()).isEqualTo(400);
        assertThat(get(MAPS + "?key=a").statusCode()).isEqualTo(400);
    }

    @Test
    void isNotReadyButAliveWhileTheClusterManagerIsDown() {
        report(new Problem(Kind.MISSING_DATA, "entries are missing"));
        WebFixture.await("not ready", () -> get("/health/ready").statusCode() == 503);
        assertThat(get("/health/ready").bodyAsString()).contains("missing_data", "entries are missing");
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
        assertThat(get(MAPS).bodyAsJsonObject().getBoolean("up")).isFalse();
        WebFixture.await("the meter follows", () -> registry.scrape().contains("gossip_ready{cluster=\"shop\"} 0.0"));

        report(new Problem(Kind.MAP_FULL, "the maps are full"));
        WebFixture.await("ready again", () -> get("/health/ready").statusCode() == 200);
        assertThat(get("/health/ready").bodyAsString()).contains("map_full", "the maps are full");
    }

    @Test
    void aTimerThatHasStoppedFailsBothProbesAndShowsInTheMeters() {
        report();

        NodeInternals.of(server.node()).health().loop().add(-60_000); // long overdue, and never beats

        assertThat(get("/health/live").statusCode()).isEqualTo(503);
        assertThat(get("/health/ready").statusCode()).isEqualTo(503);
        assertThat(get("/api/v1/problems").bodyAsString()).contains("loop_stopped");
        assertThat(get(MAPS).bodyAsJsonObject().getBoolean("up")).isFalse();
        WebFixture.await(
                "the meters follow",
                () -> Stream.of(
                                "gossip_ready{cluster=\"shop\"} 0.0",
                                "gossip_manager_up{cluster=\"shop\"} 0.0",
                                "gossip_manager_problem{cluster=\"shop\",kind=\"loop_stopped\"} 1.0")
                        .allMatch(registry.scrape()::contains));
    }

    @Test
    void servesTheMetersUntilTheServerCloses() {
        report();

        WebFixture.await(
                "the meters appear",
                () -> get("/metrics")
                        .bodyAsString()
                        .contains("gossip_map_entries{cluster=\"shop\",map=\"sessions\"} 2.0"));
        assertThat(registry.scrape()).contains("gossip_map_bytes{cluster=\"shop\",map=\"a \\\"b\\\"\\n\"} 300.0");

        WebFixture.await(server.close());
        assertThat(registry.getMeters()).isEmpty();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.healthchecks.HealthCheckHandler;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The health check and the meters, used as an application uses them. */
class MonitoringIT {
    private static final long TIMEOUT_SECONDS = 60;
    private static final long LIMIT_BYTES = 1 << 20;

    private final GossipClusterManager manager = new GossipClusterManager(
            new GossipNodeOptions().setListenAddress("127.0.0.1:0").setMaxMapBytes(LIMIT_BYTES));
    private final Vertx vertx =
            Waiting.result(Vertx.builder().withClusterManager(manager).buildClustered());
    private final Vertx unclustered = Vertx.vertx();
    private final WebClient client = WebClient.create(unclustered);
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
        Waiting.result(unclustered.close());
    }

    @Test
    void theReadinessRouteIsDownOnlyForProblemsThatAreDown() {
        int port = serveReadiness(vertx);
        for (Kind kind : Kind.values()) {
            report(List.of(new Problem(kind, "why")), List.of());

            HttpResponse<Buffer> response = probe(port);

            assertThat(response.statusCode()).as(kind.name()).isEqualTo(kind.isDown() ? 503 : 200);
            assertThat(data(response).getJsonArray("problems"))
                    .isEqualTo(
                            JsonArray.of(JsonObject.of("kind", kind.label(), "down", kind.isDown(), "message", "why")));
        }
    }

    @Test
    void aFullMapIsReportedWithoutKeysOrValuesAndTheMemberStaysReady() {
        int port = serveReadiness(vertx);
        assertThat(probe(port).statusCode()).isEqualTo(200);
        ClusterMetrics.register(vertx, registry);
        AsyncMap<String, String> carts = Waiting.result(vertx.sharedData().getAsyncMap("carts"));
        String value = "secret".repeat(100_000);

        Waiting.result(carts.put("secret-1", value));
        assertThat(Waiting.result(carts.put("secret-2", value).map(true).otherwise(false)))
                .isFalse();

        until(() -> probe(port).bodyAsString().contains("map_full"));
        HttpResponse<Buffer> response = probe(port);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.bodyAsString()).doesNotContain("secret");
        until(() ->
                registry.get("gossip.maps.rejected.writes").functionCounter().count() == 1);
        until(() -> registry.find("gossip.map.entries").tag("map", "carts").gauges().stream()
                .anyMatch(gauge -> gauge.value() == 1));
        assertThat(registry.get("gossip.manager.degraded").gauge().value()).isEqualTo(1);
        assertThat(registry.get("gossip.maps.limit.bytes").gauge().value()).isEqualTo(LIMIT_BYTES);
        assertThat(registry.get("gossip.maps.used.bytes").gauge().value()).isBetween(600_000.0, 601_000.0);

        Waiting.result(carts.remove("secret-1"));
        until(() -> !probe(port).bodyAsString().contains("map_full"));
    }

    @Test
    void omitsDetailsOnRequest() {
        report(List.of(new Problem(Kind.MISSING_DATA, "why")), List.of());

        Status status = run(ClusterHealthCheck.createProcedure(vertx, false));

        assertThat(status.isOk()).isFalse();
        assertThat(status.getData()).isEmpty();
    }

    @Test
    void isDownAfterLeavingTheCluster() {
        report(List.of(), List.of());
        ClusterHealthCheck check = ClusterHealthCheck.createProcedure(vertx);
        assertThat(run(check).isOk()).isTrue();

        Waiting.result(vertx.close());

        assertThat(run(check).isOk()).isFalse();
        assertThatIllegalStateException().isThrownBy(() -> ClusterMetrics.register(vertx, registry));
    }

    @Test
    void namesTheCauseIfVertxIsNotClustered() {
        HttpResponse<Buffer> response = probe(serveReadiness(unclustered));

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(data(response).getString("cause")).contains("GossipClusterManager");
        assertThatIllegalStateException().isThrownBy(() -> ClusterMetrics.register(unclustered, registry));
    }

    @Test
    void metersOutliveTheVerticleThatRegisteredThemAndEndWithTheMember() {
        report(List.of(), List.of());
        String verticle = Waiting.result(
                vertx.deployVerticle(context -> Future.succeededFuture(ClusterMetrics.register(vertx, registry))));
        assertThat(registry.get("gossip.manager.up").gauge().value()).isEqualTo(1);
        Waiting.result(vertx.undeploy(verticle));

        report(List.of(), List.of(new MapUsage("carts", 7, 2_000)));

        until(() -> registry.find("gossip.map.entries").tag("map", "carts").gauges().stream()
                .anyMatch(gauge -> gauge.value() == 7));
        Waiting.result(vertx.close());
        until(() -> registry.getMeters().isEmpty());
    }

    /** Replaces the cluster manager's own status. */
    private void report(List<Problem> problems, List<MapUsage> maps) {
        ClusterManagerStatus status = new ClusterManagerStatus(problems, maps, 0, 1 << 20, List.of(), 0, Map.of());
        Ports.setManager(Objects.requireNonNull(manager.node()), () -> status);
    }

    private static int serveReadiness(Vertx vertx) {
        Handler<Promise<Status>> procedure = ClusterHealthCheck.createProcedure(vertx);
        HealthChecks checks = HealthChecks.create(vertx)
                .register("cluster-health", TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS), procedure);
        Router router = Router.router(vertx);
        router.get("/readiness").handler(HealthCheckHandler.createWithHealthChecks(checks));
        return Waiting.result(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                .actualPort();
    }

    private HttpResponse<Buffer> probe(int port) {
        return Waiting.result(client.get(port, "127.0.0.1", "/readiness").send());
    }

    private static JsonObject data(HttpResponse<Buffer> response) {
        return response.bodyAsJsonObject()
                .getJsonArray("checks")
                .getJsonObject(0)
                .getJsonObject("data");
    }

    private static Status run(ClusterHealthCheck check) {
        return Waiting.result(Future.future(check));
    }

    private static void until(BooleanSupplier condition) {
        Waiting.until(condition, () -> "the condition does not hold");
    }
}

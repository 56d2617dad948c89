/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.ClusterHealthCheck;
import io.gossip.cluster.ClusterMetrics;
import io.gossip.eventbus.GossipHealthCheck;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.healthchecks.HealthCheckHandler;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The blocks about health checks, meters, and verticles on the node of a cluster manager. */
@Tag("slow")
class MonitoringTest {
    @Test
    void theApplicationServesTheChecksAndHoldsTheMeters() {
        Map<String, MeterRegistry> registries = new TreeMap<>();
        ManualCluster.bare(Setup.MANAGER, "verticle", "plain")
                .deploy(1, app -> {
                    MeterRegistry registry = new SimpleMeterRegistry();
                    registries.put(app.name(), registry);
                    return app.name().equals("verticle")
                            ? allMeters(app.vertx(), registry)
                            : managerMeters(app.vertx(), registry);
                })
                .deploy(2, app -> app.serve(checks(app.vertx())))
                .check(cluster -> {
                    for (App app : cluster.apps()) {
                        assertThat(cluster.get(app, "/readiness").bodyAsString())
                                .contains("cluster-health", "\"problems\":[]")
                                .doesNotContain("DOWN");
                        assertThat(cluster.get(app, "/liveness").bodyAsString())
                                .contains("cluster-live", "\"problems\":[]")
                                .doesNotContain("DOWN");
                    }
                    List<String> ofManager = names(Objects.requireNonNull(registries.get("plain")));
                    assertThat(ofManager).isNotEmpty().doesNotContain("gossip.members");
                    assertThat(names(Objects.requireNonNull(registries.get("verticle"))))
                            .containsAll(ofManager)
                            .contains("gossip.members");
                });
    }

    @Test
    void theApplicationServesTheChecksOfItsVerticle() {
        ManualCluster.bare(Setup.VERTICLES, "first", "second")
                .deploy(1, app -> app.vertx().deployVerticle(new GossipVerticle()))
                .deploy(2, app -> app.serve(verticleChecks(app.vertx())))
                .check(cluster -> {
                    for (App app : cluster.apps()) {
                        for (String path : List.of("/readiness", "/liveness")) {
                            assertThat(cluster.get(app, path).bodyAsString())
                                    .contains("gossip", "\"problems\":[]")
                                    .doesNotContain("DOWN");
                        }
                    }
                });
    }

    @Test
    void verticlesShareTheMemberOfTheClusterManager() {
        ManualCluster.bare(Setup.MANAGER, "by-instance", "by-name")
                .deploy(1, app -> app.name().equals("by-name") ? byName(app.vertx()) : byInstance(app.vertx()))
                .check(cluster -> {
                    assertThat(cluster.app("by-name")
                                    .call(vertx -> GossipService.create(vertx, "gossip")
                                            .snapshot())
                                    .liveMembers())
                            .extracting(member -> member.identity().nodeId())
                            .containsExactly("by-instance", "by-name");
                    HttpResponse<Buffer> listing = cluster.app("by-instance")
                            .call(vertx -> WebClient.create(vertx)
                                    .get(GossipWebOptions.DEFAULT_PORT, "127.0.0.1", "/api/v1/members?state=live")
                                    .send());
                    assertThat(listing.bodyAsJsonObject().getJsonArray("members"))
                            .hasSize(2);
                });
    }

    private static List<String> names(MeterRegistry registry) {
        return registry.getMeters().stream()
                .map(meter -> meter.getId().getName())
                .toList();
    }

    private static Router checks(Vertx vertx) {
        Router router = Router.router(vertx);
        HealthChecks ready =
                HealthChecks.create(vertx).register("cluster-health", ClusterHealthCheck.createProcedure(vertx));
        router.get("/readiness").handler(HealthCheckHandler.createWithHealthChecks(ready));
        HealthChecks live =
                HealthChecks.create(vertx).register("cluster-live", ClusterHealthCheck.createLivenessProcedure(vertx));
        router.get("/liveness").handler(HealthCheckHandler.createWithHealthChecks(live));
        return router;
    }

    private static Router verticleChecks(Vertx vertx) {
        Router router = Router.router(vertx);
        HealthChecks ready = HealthChecks.create(vertx).register("gossip", GossipHealthCheck.createProcedure(vertx));
        router.get("/readiness").handler(HealthCheckHandler.createWithHealthChecks(ready));
        HealthChecks live =
                HealthChecks.create(vertx).register("gossip", GossipHealthCheck.createLivenessProcedure(vertx));
        router.get("/liveness").handler(HealthCheckHandler.createWithHealthChecks(live));
        return router;
    }

    private static Future<?> allMeters(Vertx vertx, MeterRegistry registry) {
        return vertx.deployVerticle(new GossipVerticle().meterRegistry(registry));
    }

    private static Future<?> managerMeters(Vertx vertx, MeterRegistry registry) {
        ClusterMetrics.register(vertx, registry);
        return Future.succeededFuture();
    }

    private static Future<?> byInstance(Vertx vertx) {
        return Future.all(vertx.deployVerticle(new GossipVerticle()), vertx.deployVerticle(new GossipWebVerticle()));
    }

    private static Future<?> byName(Vertx vertx) {
        return vertx.deployVerticle("io.gossip.eventbus.GossipVerticle");
    }
}

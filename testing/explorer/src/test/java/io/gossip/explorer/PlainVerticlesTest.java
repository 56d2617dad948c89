/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The two verticles without options are all that an application needs. */
@Tag("slow")
class PlainVerticlesTest {
    private static final int WEB = 9_000;
    private static final int ADMIN = 7_380;
    private static final String FAILED_CALLS =
            "(?s).*gossip_client_calls_total\\{[^}]*\"unsent\",service=\"%s\"} %d.0\n.*";

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void theyReadTheSettingsAndServeTheMetersOfTheMemberAndItsCalls(boolean hasManager, boolean isWebFirst) {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, hasManager);
            GossipVerticle member = new GossipVerticle();
            app.deploy(isWebFirst ? new GossipWebVerticle() : member);
            app.deploy(isWebFirst ? member : new GossipWebVerticle());
            HttpClient orders = app.client("orders");

            app.fail(orders);

            assertThat(member.node().self().nodeId()).isEqualTo("shop");
            assertThat(member.options().getReadyTimeoutMillis()).isEqualTo(7_000);
            if (hasManager) {
                assertThat(member.node()).isSameAs(app.process().node());
            }
            for (int port : hasManager ? List.of(WEB, ADMIN) : List.of(WEB)) {
                assertThat(app.get(port, "/metrics"))
                        .contains("gossip_members{", "gossip_http_streams{")
                        .matches(FAILED_CALLS.formatted("orders", 1));
            }
        });
    }

    @Test
    void theFirstScrapeCountsFromTheStart() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, false);
            app.deploy(new GossipWebVerticle());
            app.deploy(new GossipVerticle());
            app.get(WEB, "/health/live");
            simulation.sleep(Duration.ofSeconds(30));

            String first = app.get(WEB, "/metrics");

            assertThat(value(first, "gossip_rounds_total")).isGreaterThanOrEqualTo(30);
            assertThat(value(first, "gossip_round_duration_seconds_count"))
                    .isCloseTo(value(first, "gossip_rounds_total"), within(1.0));
            assertThat(value(first, "gossip_http_requests_total")).isOne();
            assertThat(first)
                    .contains(
                            "# TYPE gossip_round_duration_seconds summary",
                            "gossip_round_duration_seconds_sum{",
                            "# TYPE gossip_round_duration_seconds_max gauge");
            assertThat(value(first, "gossip_ready")).isOne();
            simulation.sleep(Duration.ofSeconds(10));
            assertThat(value(app.get(WEB, "/metrics"), "gossip_round_duration_seconds_count"))
                    .isCloseTo(value(first, "gossip_round_duration_seconds_count") + 10, within(1.0));
        });
    }

    @Test
    void aFirstScrapeFailsWhileTheMemberDoesNotRespond() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, true);
            app.deploy(new GossipWebVerticle());
            app.deploy(new GossipVerticle());
            Fault stall = app.process().stallNode();

            assertThat(app.get(WEB, "/metrics")).contains("\"status\":503");

            stall.end();
            assertThat(app.get(WEB, "/metrics")).contains("gossip_members{");
        });
    }

    private static double value(String scrape, String name) {
        String line = scrape.lines()
                .filter(one -> one.startsWith(name + "{"))
                .findFirst()
                .orElseThrow();
        return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }

    @Test
    void theWebVerticleRunsATimerOnlyWhileAClientWaits() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, false);
            app.deploy(new GossipVerticle());
            simulation.sleep(Duration.ofMinutes(1));
            int withoutWeb = app.timers();
            app.deploy(new GossipWebVerticle());
            for (int stream = 0; stream < 2; stream++) {
                simulation.sleep(Duration.ofSeconds(40));
                assertThat(app.timers()).isLessThanOrEqualTo(withoutWeb);
                List<String> chunks = new ArrayList<>();
                HttpClientResponse response = simulation.await(app.process()
                        .call(vertx -> app.http()
                                .request(HttpMethod.GET, WEB, "127.0.0.1", "/api/v1/events")
                                .compose(request -> request.send()
                                        .map(head -> head.handler(chunk -> chunks.add(chunk.toString()))))));
                simulation.sleep(Duration.ofSeconds(1));
                chunks.clear();

                simulation.sleep(Duration.ofSeconds(31));

                assertThat(chunks).hasSize(2).allMatch(chunk -> chunk.startsWith(":"));
                simulation.await(app.process()
                        .call(vertx -> response.request().connection().close()));
            }
        });
    }

    @Test
    void theMetersFollowARedeployedMember() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, true);
            app.deploy(new GossipWebVerticle());
            String first = app.deploy(new GossipVerticle());
            HttpClient orders = app.client("orders");

            simulation.await(app.process().call(vertx -> vertx.undeploy(first)));
            assertThat(app.get(WEB, "/metrics")).doesNotContain("gossip_members{", "gossip_client");
            assertThat(app.get(ADMIN, "/metrics")).contains("gossip_members{").doesNotContain("gossip_client");

            app.deploy(new GossipVerticle());
            app.fail(orders);
            assertThat(app.get(WEB, "/metrics")).matches(FAILED_CALLS.formatted("orders", 1));
            assertThat(app.get(ADMIN, "/metrics")).matches(FAILED_CALLS.formatted("orders", 1));
        });
    }

    @Test
    void theAdminServerSumsTheCallsOfItsOwnMemberOnly() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, true);
            app.deploy(new GossipVerticle());
            app.deploy(new GossipVerticle(), JsonObject.of("addressPrefix", "shared"));
            JsonObject node = JsonObject.of("clusterId", "other", "listenAddress", "127.0.0.1:0");
            app.deploy(new GossipVerticle(), JsonObject.of("addressPrefix", "separate", "node", node));
            List<HttpClient> clients = List.of(
                    app.client("gossip", "orders"), app.client("shared", "orders"), app.client("separate", "orders"));

            clients.forEach(app::fail);

            assertThat(app.get(ADMIN, "/metrics")).matches(FAILED_CALLS.formatted("orders", 2));
        });
    }

    @Test
    void aPartialConfigurationOverridesOnlyItsOwnFields() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, false);
            GossipVerticle member = new GossipVerticle();
            GossipWebVerticle web = new GossipWebVerticle();

            app.deploy(member, JsonObject.of("readyTimeoutMillis", 1));
            app.deploy(web, JsonObject.of("port", null, "security", JsonObject.of("maxConnections", 9)));

            assertThat(member.node().self().nodeId()).isEqualTo("shop");
            assertThat(member.options().getReadyTimeoutMillis()).isOne();
            assertThat(web.actualPort()).isEqualTo(WEB);
            assertThat(web.options().getSecurity().getMaxConnections()).isEqualTo(9);
            assertThat(web.options().getSecurity().getAllowedHosts()).containsExactly("shop.example");
        });
    }

    @Test
    void theObjectGossipOverridesTheProcessAndOnlyWhatIsIgnoredCausesAWarning() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, false);
            GossipVerticle member = new GossipVerticle();
            GossipWebVerticle web = new GossipWebVerticle();
            JsonObject config = new JsonObject("""
                    {"port": 8080, "node": "orders-1",
                     "gossip": {"node-id": "till", "ready-timeout": "7000ms", "max-connections": 9, "bus-port": 7290}}""");

            app.deploy(member, config);
            app.deploy(web, config);
            simulation.sleep(Duration.ofSeconds(35));

            assertThat(member.node().self().nodeId()).isEqualTo("till");
            assertThat(web.actualPort()).isEqualTo(WEB);
            assertThat(web.options().getSecurity().getMaxConnections()).isEqualTo(9);
            assertThat(simulation.timeline().toString().lines().filter(line -> line.contains("ignores")))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("ignores GOSSIP_NODE_ID, because gossip.node-id"),
                            line -> assertThat(line).contains("gossip.bus-port", "not a cluster manager"));
        });
    }

    @Test
    void aMemberWarnsOfHttpSettingsThatTheWebVerticleWasNotGiven() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, false);

            app.deploy(new GossipVerticle(), JsonObject.of("gossip", JsonObject.of("health-needs-token", true)));
            app.deploy(new GossipWebVerticle());
            simulation.sleep(Duration.ofSeconds(35));

            assertThat(simulation.timeline().toString()).contains("ignores gossip.health-needs-token");
        });
    }

    @Test
    void besideAManagerTheObjectGossipStartsNoMemberAndMustAgreeWithItsNode() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, true);
            for (JsonObject differing : List.of(
                    JsonObject.of("node-id", "till"),
                    JsonObject.of("seed", "other.test:7280"),
                    JsonObject.of("secret-file", "secrets"),
                    JsonObject.of("admin-read-token-file", "tokens"))) {
                DeploymentOptions options = new DeploymentOptions().setConfig(JsonObject.of("gossip", differing));
                for (Deployable verticle : List.of(new GossipVerticle(), new GossipWebVerticle())) {
                    Future<String> deployed = app.process().call(vertx -> vertx.deployVerticle(verticle, options));
                    simulation.await(deployed::isComplete);
                    assertThat(deployed.cause())
                            .isInstanceOf(IllegalArgumentException.class)
                            .hasMessageContainingAll(
                                    differing.fieldNames().iterator().next(), "running member");
                }
            }
            GossipVerticle member = new GossipVerticle();
            JsonObject same = JsonObject.of(
                    "gossip",
                    JsonObject.of(
                            "node-id", "shop", "gossip-interval", "1s", "ready-timeout", "7s", "max-connections", 9));

            app.deploy(member, same);
            app.deploy(new GossipWebVerticle(), same);

            assertThat(member.node()).isSameAs(app.process().node());
            assertThat(simulation.timeline().toString()).doesNotContain("ignores");
        });
    }

    @Test
    void aSecondMemberDoesNotTakeTheSettingsOfTheClusterManager() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, true);
            GossipVerticle second = new GossipVerticle();

            app.deploy(second, JsonObject.of("useManagerNode", false));

            assertThat(second.node().self().nodeId()).isNotEqualTo("shop");
        });
    }

    @Test
    void aSecondMemberJoinsAManagerOnTheLoopbackAndIsWarnedThatItFindsNoOthers() {
        Simulation.run(1, simulation -> {
            Member process = simulation.addHost("laptop").start(new GossipNodeOptions());
            simulation.await(process.ready());
            GossipVerticle second = new GossipVerticle(new GossipOptions());

            simulation.await(process.call(vertx -> vertx.deployVerticle(second)));
            simulation.sleep(Duration.ofSeconds(5));

            assertThat(simulation.await(second.node().liveNodes())).hasSize(2);
            assertThat(simulation.timeline().toString()).contains("at most the members on the loopback");
        });
    }

    @Test
    void theMemberListHasTheNamesOfTheOffers() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, false);
            app.deploy(new GossipVerticle(), JsonObject.of("service", JsonObject.of("type", "storage", "shard", 1)));
            app.deploy(new GossipWebVerticle());
            assertThat(app.offers("")).containsExactly(JsonArray.of("storage"));

            simulation.await(app.process().call(vertx -> {
                ServiceRegistry services = ServiceRegistry.create(vertx);
                return Future.all(services.offer("tea", 1), services.offer("fx", 2), services.offer("fx", 3));
            }));
            simulation.sleep(Duration.ofSeconds(1));

            assertThat(app.offers("?service=fx&on=data")).containsExactly(JsonArray.of("fx", "storage", "tea"));
            assertThat(app.offers("?service=storage")).hasSize(1);
            assertThat(app.offers("?service=coffee")).isEmpty();
        });
    }

    @Test
    void theMemberListHasTheOfferOfAConsumer() {
        Simulation.run(1, simulation -> {
            App app = App.start(simulation, true);
            app.deploy(new GossipVerticle());
            app.deploy(new GossipWebVerticle());

            simulation.await(app.process()
                    .call(vertx -> ServiceRegistry.create(vertx)
                            .offer("stock", vertx.eventBus().consumer("stock.address", message -> {}))));
            simulation.sleep(Duration.ofSeconds(1));

            assertThat(app.offers("")).containsExactly(JsonArray.of("stock"));
        });
    }

    @Test
    void theInstancesOfAWebVerticleShareOnePortInEachCopy() {
        Simulation.run(1, simulation -> {
            Host host = simulation.addHost("shop");
            for (int port : List.of(10_000, 10_001)) {
                Member copy = host.startVertx();
                simulation.await(copy.ready());
                List<GossipWebVerticle> instances =
                        Stream.generate(GossipWebVerticle::new).limit(4).toList();
                Iterator<GossipWebVerticle> next = instances.iterator();

                simulation.await(
                        copy.call(vertx -> vertx.deployVerticle(next::next, new DeploymentOptions().setInstances(4))));

                assertThat(instances).extracting(GossipWebVerticle::actualPort).containsOnly(port);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aSlowStartWarnsOfAnHttpSettingOnlyIfNothingReadsItAfterwards(boolean hasManager, boolean deploysWeb) {
        Simulation.run(1, simulation -> {
            Host host = simulation.addHost("shop").setVariable("GOSSIP_LISTEN_ADDR", "127.0.0.1:" + WEB);
            simulation.nameServer().put("shop.test", () -> List.of(host));
            Fault outage = simulation.nameServer().fail("shop.test");
            Member process;
            Future<?> started;
            if (hasManager) {
                process = host.start(new GossipNodeOptions()
                        .setListenAddress(host.gossipAddress())
                        .addSeedNode("shop.test:7280"));
                started = process.ready();
            } else {
                process = host.setVariable("GOSSIP_ADVERTISE_ADDR", "shop.test:10000")
                        .startVertx();
                simulation.await(process.ready());
                started = process.call(vertx -> vertx.deployVerticle(new GossipVerticle()));
            }
            simulation.sleep(Duration.ofSeconds(45));
            assertThat(started.isComplete()).isFalse();
            outage.end();
            simulation.await(started);
            if (deploysWeb) {
                if (hasManager) {
                    simulation.await(process.call(vertx -> vertx.deployVerticle(new GossipVerticle())));
                }
                simulation.await(process.call(vertx -> vertx.deployVerticle(new GossipWebVerticle())));
            }
            simulation.sleep(Duration.ofSeconds(35));

            assertThat(simulation.timeline().entries())
                    .filteredOn(entry -> entry.toString().contains("ignores GOSSIP_LISTEN_ADDR"))
                    .hasSize(deploysWeb ? 0 : 1);
        });
    }

    private record App(Simulation simulation, Member process, HttpClient http) {
        static App start(Simulation simulation, boolean hasManager) {
            Host host = simulation
                    .addHost("shop")
                    .setVariable("GOSSIP_NODE_ID", "shop")
                    .setVariable("GOSSIP_READY_TIMEOUT", "7s")
                    .setVariable("GOSSIP_ALLOWED_HOST", "shop.example")
                    .setVariable("GOSSIP_LISTEN_ADDR", "127.0.0.1:" + WEB);
            Member process = hasManager
                    ? host.start(new GossipNodeOptions()
                            .setNodeId("shop")
                            .setListenAddress(host.gossipAddress())
                            .setAdminAddress("127.0.0.1:" + ADMIN))
                    : host.startVertx();
            simulation.await(process.ready());
            HttpClient http = simulation.await(process.call(vertx -> Future.succeededFuture(vertx.createHttpClient())));
            return new App(simulation, process, http);
        }

        String deploy(Deployable verticle) {
            return deploy(verticle, new JsonObject());
        }

        String deploy(Deployable verticle, JsonObject config) {
            return simulation.await(
                    process.call(vertx -> vertx.deployVerticle(verticle, new DeploymentOptions().setConfig(config))));
        }

        HttpClient client(String service) {
            return client("gossip", service);
        }

        HttpClient client(String prefix, String service) {
            return simulation.await(process.call(vertx ->
                    Future.succeededFuture(ServiceRegistry.create(vertx, prefix).balancedClient(service))));
        }

        /** Calls a service that has no provider. */
        void fail(HttpClient service) {
            RequestOptions request = new RequestOptions().setURI("/").setTimeout(200);
            simulation.await(process.call(vertx -> service.request(request).otherwiseEmpty()));
            simulation.sleep(Duration.ofSeconds(1));
        }

        String get(int port, String uri) {
            return simulation
                    .await(process.call(vertx -> http.request(HttpMethod.GET, port, "127.0.0.1", uri)
                            .compose(request -> request.send().compose(HttpClientResponse::body))))
                    .toString();
        }

        /** Vert.x has no API that counts its timers. */
        int timers() {
            return simulation.await(process.call(vertx -> {
                try {
                    Field timers = vertx.getClass().getDeclaredField("timeouts");
                    timers.setAccessible(true);
                    return Future.succeededFuture(((Map<?, ?>) timers.get(vertx)).size());
                } catch (ReflectiveOperationException e) {
                    return Future.failedFuture(e);
                }
            }));
        }

        List<JsonArray> offers(String query) {
            return new JsonObject(get(WEB, "/api/v1/members" + query))
                    .getJsonArray("members").stream()
                            .map(member -> ((JsonObject) member).getJsonArray("offers"))
                            .toList();
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.node;
import static io.gossip.explorer.OfferCluster.registry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.explorer.OfferCluster.Kind;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The end of an offer, as seen by a caller that never tries a second provider. */
@Tag("slow")
class OfferStopTest {
    @ParameterizedTest
    @CsvSource({
        "VERTICLE,CLOSE",
        "VERTICLE,UNDEPLOY",
        "VERTICLE,BOTH",
        "VERTICLE,PARENT",
        "VERTICLE,LEAVE",
        "MANAGER,CLOSE",
        "LITE,CLOSE"
    })
    void aStopFailsNoRequest(Kind kind, Stop stop) {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add(kind == Kind.LITE ? Kind.MANAGER : kind, node -> {});
            Member provider = cluster.add(kind, node -> {});
            cluster.simulation.network().delay(provider.host(), Duration.ofMillis(30));
            String orders = deployOrders(cluster, provider, "1");
            List<Future<?>> calls = callWhileListed(cluster, caller);

            Future<?> stopped = switch (stop) {
                case CLOSE -> provider.stop();
                case LEAVE ->
                    provider.call(vertx -> OfferCluster.service(provider).leave());
                case UNDEPLOY -> provider.call(vertx -> vertx.undeploy(orders));
                case PARENT ->
                    Future.all(cluster.undeployMember(provider), provider.call(vertx -> vertx.undeploy(orders)));
                case BOTH -> {
                    provider.call(vertx -> vertx.undeploy(orders));
                    cluster.sleep(400);
                    yield provider.stop();
                }
            };

            assertThat(cluster.millisUntil(stopped)).isLessThan(3_000);
            assertAllSucceed(cluster, calls);
            assertThat(cluster.log()).doesNotContain("Cannot confirm");
        });
    }

    @Test
    void aMemberThatIsUndeployedWithItsProviderServesTheLastRequests() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.host().startVertx();
            GossipOptions options = cluster.options(provider.host());
            cluster.simulation.await(provider.ready());
            Promise<HttpServerRequest> received = Promise.promise();
            String main = cluster.call(
                    provider,
                    vertx -> vertx.deployVerticle(parent -> vertx.deployVerticle(new GossipVerticle(options))
                            .compose(id -> vertx.deployVerticle(child -> vertx.createHttpServer()
                                    .requestHandler(received::complete)
                                    .listen(8080)
                                    .compose(server -> registry(provider).offer("orders", server))))));
            HttpClient orders = cluster.call(
                    caller, vertx -> Future.succeededFuture(registry(caller).balancedClient("orders")));
            Future<?> response = caller.call(vertx -> orders.request().compose(request -> request.send()));
            HttpServerRequest last = cluster.simulation.await(received.future());

            Future<Void> undeployed = provider.call(vertx -> vertx.undeploy(main));
            cluster.sleep(2_000);
            cluster.offer(caller, "stock", 81, new OfferOptions());

            assertThat(registry(provider).providers("stock")).hasSize(1);
            cluster.call(provider, vertx -> OfferCluster.service(provider).set("order", "7"));
            cluster.call(provider, vertx -> last.response().end());
            assertThat(cluster.millisUntil(Future.all(response, undeployed))).isLessThan(1_000);
        });
    }

    @ParameterizedTest
    @CsvSource({"CLOSE", "UNDEPLOY", "PARENT"})
    void aStopDrainsAServerWhoseOfferWasWithdrawnEarlier(Stop stop) {
        OfferCluster.run(cluster -> {
            Member provider = cluster.add();
            Member caller = cluster.add();
            Promise<HttpServerRequest> received = Promise.promise();
            Promise<Offer> offer = Promise.promise();
            String deployment = cluster.deploy(
                    provider,
                    context -> context.owner()
                            .createHttpServer()
                            .requestHandler(received::complete)
                            .listen(8080)
                            .compose(server -> registry(provider).offer("orders", server))
                            .onComplete(offer));
            HttpClient orders = cluster.call(
                    caller, vertx -> Future.succeededFuture(registry(caller).balancedClient("orders")));
            Future<?> response = caller.call(vertx -> orders.request().compose(request -> request.send()));
            HttpServerRequest last = cluster.simulation.await(received.future());
            cluster.call(provider, vertx -> offer.future().result().withdraw());

            if (stop == Stop.PARENT) {
                cluster.undeployMember(provider);
                cluster.sleep(100);
            }
            Future<?> stopped =
                    stop == Stop.CLOSE ? provider.stop() : provider.call(vertx -> vertx.undeploy(deployment));
            cluster.sleep(2_000);

            assertThat(response.isComplete()).isFalse();
            cluster.call(provider, vertx -> OfferCluster.service(provider).set("order", "7"));
            provider.call(vertx -> last.response().end());
            assertThat(cluster.millisUntil(Future.all(response, stopped))).isLessThan(1_000);
        });
    }

    @Test
    void aWithdrawnServerThatIsAlreadyClosedDoesNotDelayAStop() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            cluster.deploy(
                    member,
                    context -> context.owner()
                            .createHttpServer()
                            .requestHandler(request -> {})
                            .listen(8080)
                            .compose(server -> registry(member)
                                    .offer("orders", server)
                                    .compose(Offer::withdraw)
                                    .compose(withdrawn -> server.close())));
            assertThat(cluster.millisUntil(member.stop())).isLessThan(100);
        });
    }

    @Test
    void aFailedStartEndsItsOffer() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            deployDatabase(cluster, provider);
            Promise<Void> rest = Promise.promise();
            Future<String> deployed = provider.call(vertx ->
                    vertx.deployVerticle(context -> serveOrders(vertx, "1").compose(offer -> rest.future())));
            List<Future<?>> calls = callWhileListed(cluster, caller);
            provider.call(vertx -> Future.succeededFuture(rest.tryFail("bad setting")));

            cluster.simulation.await(deployed::failed);
            assertAllSucceed(cluster, calls);
            assertThat(registry(caller).providers("orders")).isEmpty();
        });
    }

    @Test
    void twoDeploymentsOnOnePortShareAnOfferUntilBothEnd() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            String first = deployOrders(cluster, provider, "1");
            String second = deployOrders(cluster, provider, "2");
            cluster.sleep(200);
            assertThat(registry(caller).where("version", "2").providers("orders"))
                    .hasSize(1);

            cluster.call(provider, vertx -> vertx.undeploy(second));
            assertThat(registry(caller).where("version", "1").providers("orders"))
                    .hasSize(1);
            List<Future<?>> calls = callWhileListed(cluster, caller);
            cluster.call(provider, vertx -> vertx.undeploy(first));
            assertAllSucceed(cluster, calls);
        });
    }

    @Test
    void aServerOutlastsTheOfferOfAnotherDeployment() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            deployDatabase(cluster, provider);
            Promise<HttpServer> server = Promise.promise();
            cluster.deploy(
                    provider, context -> serveOrders(context.owner(), "1").onComplete(server));
            String other = cluster.deploy(
                    provider,
                    context -> registry(provider).offer("other", server.future().result()));
            List<Future<?>> calls = callWhileListed(cluster, caller);

            cluster.call(provider, vertx -> vertx.undeploy(other));
            cluster.sleep(500);
            cluster.simulation.await(provider.stop());
            assertAllSucceed(cluster, calls);
        });
    }

    @Test
    void aCallerThatGetsNoGossipForASecondFailsNoRequest() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            deployOrders(cluster, provider, "1");
            List<Future<?>> calls = callWhileListed(cluster, caller);
            Fault blocked = caller.host().block(Port.GOSSIP);
            cluster.simulation.after(Duration.ofSeconds(1), blocked::end);

            cluster.simulation.await(provider.stop());
            assertAllSucceed(cluster, calls);
        });
    }

    @Test
    void aMissingConfirmationAndAnEndlessRequestHaveLimits() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add(
                    Kind.VERTICLE, node -> node.setPhiThreshold(1_000).setLifeLine(false));
            String stream = cluster.deploy(
                    provider,
                    context -> context.owner()
                            .createHttpServer()
                            .requestHandler(request -> {})
                            .listen(8080)
                            .compose(server -> registry(provider).offer("orders", server)));
            Offer other = cluster.offer(provider, "other", 81, new OfferOptions());
            callWhileListed(cluster, caller);
            caller.pause();

            assertThat(cluster.failure(provider, vertx -> other.withdraw()))
                    .isInstanceOf(TimeoutException.class)
                    .hasMessageContaining("host0");
            assertThat(cluster.millisUntil(provider.call(vertx -> vertx.undeploy(stream))))
                    .isBetween(15_250L, 15_450L);
            assertThat(cluster.log()).contains("'orders' on port 8080 was not confirmed within 5 s by host0");
        });
    }

    @Test
    void theHandoverBeginsAfterTheRequestsHaveEnded() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add(Kind.MANAGER, node -> {});
            Member provider = cluster.add(Kind.MANAGER, node -> {});
            deployOrders(cluster, provider, "1");
            List<Future<?>> calls = callWhileListed(cluster, caller);
            provider.stop();

            cluster.simulation.await(() -> NodeInternals.of(node(caller))
                    .members()
                    .others(true)
                    .anyMatch(other -> other.announces(EventBusReservedKeys.CLOSING)));
            cluster.sleep(10);
            assertThat(calls).isNotEmpty().allMatch(Future::succeeded);
        });
    }

    @Test
    void aMemberWithoutOffersStopsAtOnce() {
        OfferCluster.run(cluster -> {
            cluster.add();
            Member member = cluster.add();
            cluster.call(member, vertx -> registry(member).register("storage", 0, "host:80"));
            assertThat(cluster.millisUntil(member.stop())).isLessThan(100);
        });
    }

    @Test
    void anOfferDoesNotMakeAPartitionedSingletonOverlapItsSuccessor() {
        OfferCluster.run(cluster -> {
            List<Member> members = Stream.generate(cluster::host)
                    .limit(3)
                    .map(host -> host.start(cluster.options(host).getNode().setExpectedMembers(3)))
                    .toList();
            List<Member> workers = new ArrayList<>();
            for (Member member : members) {
                cluster.start(member, new GossipOptions().setUseManagerNode(true));
                cluster.call(
                        member,
                        vertx -> vertx.deployVerticle(new ClusterSingleton(
                                ConsistentData.of(vertx), "job", token -> context -> {
                                    vertx.setPeriodic(20, id -> workers.add(member));
                                    return serveOrders(vertx, "1");
                                })));
            }
            cluster.sleep(10_000);
            Member first = workers.get(0);
            cluster.simulation.network().partition(List.of(first.host()));
            cluster.simulation.await(() -> !workers.get(workers.size() - 1).equals(first));

            workers.clear();
            cluster.sleep(10_000);
            assertThat(workers).isNotEmpty().doesNotContain(first);
        });
    }

    enum Stop {
        CLOSE,
        LEAVE,
        UNDEPLOY,
        /** A close during an undeployment. */
        BOTH,
        /** The provider and the member are undeployed together, as by their parent. */
        PARENT
    }

    private static void deployDatabase(OfferCluster cluster, Member member) {
        cluster.deploy(
                member,
                context -> context.owner()
                        .eventBus()
                        .consumer("database", query -> query.reply("row"))
                        .completion());
    }

    /** Deploys two instances, which need a sibling verticle at the end of each request. */
    private static String deployOrders(OfferCluster cluster, Member member, String version) {
        deployDatabase(cluster, member);
        return cluster.call(
                member,
                vertx -> vertx.deployVerticle(
                        () -> context -> serveOrders(vertx, version), new DeploymentOptions().setInstances(2)));
    }

    private static Future<HttpServer> serveOrders(Vertx vertx, String version) {
        ServiceRegistry services = ServiceRegistry.create(vertx);
        return vertx.createHttpServer()
                .requestHandler(request -> vertx.timer(600)
                        .compose(later -> vertx.eventBus().request("database", ""))
                        .onComplete(row -> request.response()
                                .setStatusCode(row.succeeded() ? 200 : 500)
                                .end()))
                .listen(8080)
                .compose(server -> Future.all(
                                services.offer("alias", server),
                                services.offer("orders", server, new OfferOptions().putMetadata("version", version)))
                        .map(server));
    }

    private static List<Future<?>> callWhileListed(OfferCluster cluster, Member caller) {
        List<Future<?>> calls = new ArrayList<>();
        cluster.deploy(caller, context -> {
            HttpClient client = context.owner().createHttpClient(new PoolOptions().setHttp1MaxSize(100));
            return Future.succeededFuture(context.owner()
                    .setPeriodic(
                            25,
                            id -> registry(caller)
                                    .next("orders")
                                    .ifPresent(provider -> calls.add(client.request(new RequestOptions()
                                                    .setMethod(HttpMethod.POST)
                                                    .setAbsoluteURI("http://" + provider.host()))
                                            .compose(request -> request.send("order"))
                                            .expecting(HttpResponseExpectation.SC_OK)))));
        });
        cluster.sleep(1_000);
        return calls;
    }

    private static void assertAllSucceed(OfferCluster cluster, List<Future<?>> calls) {
        cluster.sleep(1_000);
        assertThat(calls)
                .hasSizeGreaterThan(20)
                .filteredOn(call -> !call.succeeded())
                .isEmpty();
    }
}

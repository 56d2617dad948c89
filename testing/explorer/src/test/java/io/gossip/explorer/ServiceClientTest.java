/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link ServiceRegistry#balancedClient} under faults, on separate hosts. */
@Tag("slow")
class ServiceClientTest {
    private static final int PORT = 8080;

    @Test
    void waitsForItsOwnMemberAndForTheFirstProvider() {
        run(HttpVersion.HTTP_1_1, rig -> {
            Member late = rig.process();
            Future<String> first = late.call(
                    vertx -> send(ServiceRegistry.create(vertx).balancedClient("orders"), new RequestOptions()));
            rig.sleep(2_000);
            rig.join(late);
            rig.sleep(2_000);
            Provider provider = rig.provider();

            assertThat(rig.simulation.await(first)).isEqualTo(provider.name());
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "shutdown", "undeploy", "stop"})
    void closesWhileItStillConnectsToALostProvider(String way) {
        run(HttpVersion.HTTP_1_1, rig -> {
            String deployment = rig.simulation.await(rig.caller.call(vertx -> vertx.deployVerticle(context -> {
                if (way.equals("undeploy")) {
                    rig.client = rig.services.balancedClient("orders");
                }
                return Future.succeededFuture();
            })));
            Provider provider = rig.providers(1).get(0);
            rig.responders(1);
            provider.member.host().powerOff();
            rig.load(2, 1, 5_000);
            rig.sleep(2_500);

            Future<Void> closed = switch (way) {
                case "close" -> rig.caller.call(vertx -> rig.client.close());
                case "shutdown" -> rig.caller.call(vertx -> rig.client.shutdown(1, TimeUnit.SECONDS));
                case "undeploy" -> rig.caller.call(vertx -> vertx.undeploy(deployment));
                default -> rig.caller.stop();
            };

            rig.sleep(10_000);
            assertThat(closed.succeeded())
                    .as("%s%n%s", closed, rig.simulation.timeline())
                    .isTrue();
        });
    }

    @ParameterizedTest
    @CsvSource({"pause, 10, HTTP_1_1", "outage, 10, HTTP_1_1", "outage, 10, HTTP_2", "no UDP, 30, HTTP_1_1"})
    void aHiccupAtTheOnlyProviderFailsNoRequest(String way, int seconds, HttpVersion version) {
        run(version, rig -> {
            Provider provider = rig.provider();
            rig.sleep(15_000);
            List<Future<String>> calls = rig.load(10, 100, 70_000);
            Fault fault = switch (way) {
                case "pause" -> provider.member.pause();
                case "outage" -> rig.simulation.network().partition(List.of(rig.caller.host()));
                default -> rig.caller.host().block(Port.GOSSIP);
            };
            calls.addAll(rig.load(seconds * 10, 100, 70_000));
            assertThat(rig.services.providers("orders")).isEmpty();
            fault.end();

            rig.simulation.await(Future.all(calls));
            assertThat(rig.handled).hasSameSizeAs(calls).doesNotHaveDuplicates();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "true, HTTP_1_1, 2000",
        "true, HTTP_2, 2000",
        "false, HTTP_1_1, 2000",
        "false, HTTP_2, 2000",
        "false, HTTP_2, 300"
    })
    void aLostProviderFailsOnlySentRequestsWithinTheirTimeout(boolean losesPower, HttpVersion version, int timeout) {
        run(version, rig -> {
            Host lost = rig.providers(3).get(0).member.host();
            rig.load(9, 50, timeout);
            if (losesPower) {
                lost.powerOff();
            } else {
                lost.block(Port.BUS);
            }
            List<Future<String>> early = rig.load(60, 50, timeout);
            List<Future<String>> later = rig.load(150, 100, timeout);

            rig.simulation.await(Future.all(later));
            assertThat(early).allMatch(Future::isComplete);
            assertThat(early.stream().filter(Future::failed).map(Future::cause))
                    .isNotEmpty()
                    .noneMatch(ConnectException.class::isInstance);
            assertThat(rig.slowestMillis).isLessThanOrEqualTo(timeout);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void aKillFailsOnlyTheSentRequestAndRepeatsNothing(HttpVersion version) {
        run(version, rig -> {
            Provider killed = rig.providers(2).get(0);
            List<Future<String>> slow = List.of(rig.call("/1000", 5_000), rig.call("/1000", 5_000));
            rig.sleep(100);
            killed.member.kill();
            rig.sleep(10);

            rig.simulation.await(Future.all(rig.load(100, 20, 5_000)));
            assertThat(slow).filteredOn(Future::failed).hasSize(1);
            assertThat(rig.handled).hasSize(102).doesNotHaveDuplicates();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void theWaitInTheQueueCountsTowardsTheTimeout(HttpVersion version) {
        run(version, rig -> {
            Future<String> queued = rig.call("/1000", 8_000);
            rig.sleep(3_000);
            Provider provider = rig.provider();
            rig.simulation.await(() -> !rig.handled.isEmpty());
            provider.member.host().powerOff();

            assertThat(rig.failure(queued)).isNotInstanceOf(ConnectException.class);
            assertThat(rig.slowestMillis).isBetween(7_999L, 8_000L);
        });
    }

    @Test
    void separateTimeoutsKeepTheirFullLength() {
        run(HttpVersion.HTTP_1_1, rig -> {
            RequestOptions slow = new RequestOptions().setURI("/7000").setTimeout(8_000);
            Future<?> both = rig.caller.call(vertx -> Future.all(
                    send(rig.client, new RequestOptions(slow).setIdleTimeout(8_000)),
                    send(rig.client, new RequestOptions(slow).setConnectTimeout(8_000))));
            rig.sleep(3_000);
            rig.provider();

            rig.simulation.await(both);
        });
    }

    @Test
    void anOverloadFailsOnlyTheExcessAndDoesNotSendIt() {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.connect(new HttpClientOptions(), new PoolOptions());
            rig.providers(1);
            List<Future<String>> calls = new ArrayList<>();
            while (calls.size() < 400) { // twice as many as five connections can serve
                calls.add(rig.call("/200", 2_000));
                rig.sleep(20);
            }

            assertThat(calls.stream().filter(Future::succeeded).count()).isGreaterThan(180);
            assertThat(calls.stream().filter(Future::failed).map(Future::cause))
                    .isNotEmpty()
                    .filteredOn(failure -> !(failure instanceof ConnectException))
                    .as("sent in order, until the first timeout showed the overload")
                    .hasSizeLessThanOrEqualTo(5 + 4); // the connections, and the attempts in their pool
        });
    }

    @Test
    void passesOverAProviderThatRefusesConnectionsUntilItIsBack() {
        run(HttpVersion.HTTP_1_1, rig -> {
            List<Provider> providers = rig.providers(2);
            Fault refusal = providers.get(0).member.host().reject(rig.caller.host(), Port.BUS);
            assertThat(rig.responders(6)).containsOnly(providers.get(1).name());
            refusal.end();
            assertThat(rig.responders(6)).containsOnly(providers.get(1).name());
            rig.sleep(5_000);

            assertThat(Set.copyOf(rig.responders(2))).hasSize(2);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void cancelledRequestsEjectNoProvider(HttpVersion version) {
        run(version, rig -> {
            rig.providers(3);
            rig.failure(rig.call("/60000", 100));
            rig.sleep(7_000); // for one failure to fade
            assertThat(Set.copyOf(rig.responders(3))).hasSize(3);

            Future<String> slow = rig.call("/60000", 3_000);
            rig.simulation.await(Future.all(
                    Stream.generate(() -> rig.call("/50", 1_000)).limit(6).toList()));
            rig.failure(slow);
            rig.sleep(10_000);
            assertThat(Set.copyOf(rig.responders(3))).hasSize(3);
            assertThat(rig.simulation.timeline().toString()).doesNotContain("avoids");
        });
    }

    @Test
    void aTimeoutSparesTheOtherStreamsOfItsConnection() {
        run(HttpVersion.HTTP_2, rig -> {
            Provider provider = rig.providers(1).get(0);
            Future<String> patient = rig.call("/90000", 120_000);
            rig.failure(rig.call("/90000", 2_000));

            assertThat(rig.responders(1)).containsOnly(provider.name());
            assertThat(rig.simulation.await(patient)).isEqualTo(provider.name());
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void aWaitingRequestDoesNotGoToAWithdrawnOffer(HttpVersion version) {
        run(version, rig -> {
            rig.connect(options(version).setHttp2MultiplexingLimit(1), new PoolOptions().setHttp1MaxSize(1));
            Provider provider = rig.providers(1).get(0);
            rig.call("/1500", 20_000);
            Future<String> waiting = rig.call("/0", 20_000);
            rig.sleep(100);
            rig.simulation.await(provider.member.call(vertx -> provider.offer.withdraw()));
            rig.sleep(3_000);
            assertThat(rig.handled).hasSize(1);

            // The unused connection or stream must not stay occupied.
            rig.simulation.await(
                    provider.member.call(vertx -> ServiceRegistry.create(vertx).offer("orders", PORT)));
            assertThat(rig.simulation.runUntil(waiting::succeeded, Duration.ofSeconds(1)))
                    .isTrue();
        });
    }

    @Test
    void busyProvidersServeALongQueue() {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.connect(new HttpClientOptions(), new PoolOptions());
            rig.providers(2);
            List<Future<String>> calls =
                    Stream.generate(() -> rig.call("/3000", 40_000)).limit(100).toList();

            rig.simulation.await(Future.all(calls));
            assertThat(rig.handled).hasSize(100).doesNotHaveDuplicates();
        });
    }

    @Test
    void aFailureNamesTheServiceAndTheReason() {
        run(HttpVersion.HTTP_1_1, rig -> {
            assertThat(rig.failure(rig.call("/0", -1)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContainingAll("service orders", "no ready member");
            assertThat(rig.slowestMillis).isBetween(10_000L, 10_010L);

            assertThat(rig.failure(rig.process()
                            .call(vertx -> ServiceRegistry.create(vertx)
                                    .where("version", "2")
                                    .balancedClient("orders")
                                    .request())))
                    .hasMessageContainingAll("service orders", "version=2", "no GossipVerticle");

            rig.providers(1).get(0).member.host().reject(rig.caller.host(), Port.BUS);
            assertThat(rig.failure(rig.call("/0", 1_000)))
                    .hasMessageContainingAll("service orders", "1 failing", "refused")
                    .hasMessageNotContaining("free connection");
        });
    }

    @ParameterizedTest
    @CsvSource({"-1, 10000", "3, 3"})
    void aFullQueueRejectsAtOnceAndClosingEmptiesIt(int setting, int capacity) {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.connect(new HttpClientOptions(), new PoolOptions().setMaxWaitQueueSize(setting));
            List<Future<HttpClientRequest>> queued = rig.atCaller(() ->
                    Stream.generate(() -> rig.client.request()).limit(capacity).toList());

            assertThat(rig.failure(rig.call("/0", 5_000)))
                    .hasMessageContainingAll("service orders", capacity + " requests is full");
            assertThat(queued).noneMatch(Future::isComplete);

            rig.simulation.await(rig.caller.call(vertx -> rig.client.close()));
            assertThat(rig.failure(rig.call("/0", 5_000))).hasMessageContaining("closed");
            assertThat(queued).allMatch(Future::failed);
            assertThat(rig.slowestMillis).isZero();
        });
    }

    private static void run(HttpVersion version, Consumer<Rig> test) {
        Simulation.run(1, simulation -> test.accept(new Rig(simulation, version)));
    }

    private static HttpClientOptions options(HttpVersion version) {
        return new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false);
    }

    private static Future<String> send(HttpClient client, RequestOptions options) {
        return client.request(options.setMethod(HttpMethod.POST))
                .compose(request ->
                        request.send().expecting(HttpResponseExpectation.SC_OK).compose(HttpClientResponse::body))
                .map(Buffer::toString);
    }

    private record Provider(Member member, Offer offer) {
        String name() {
            return member.host().address();
        }
    }

    /** One caller, which is also the seed node, and its providers. A request's path is the delay of its response in milliseconds. */
    private static final class Rig {
        final Simulation simulation;
        final Member caller;
        final ServiceRegistry services;
        final List<String> handled = new ArrayList<>();
        HttpClient client;
        long slowestMillis;
        private int hosts;
        private int requests;

        Rig(Simulation simulation, HttpVersion version) {
            this.simulation = simulation;
            caller = process();
            join(caller);
            services = simulation.await(caller.call(vertx -> Future.succeededFuture(ServiceRegistry.create(vertx))));
            client = atCaller(() -> services.balancedClient("orders", options(version)));
        }

        void connect(HttpClientOptions options, PoolOptions pool) {
            client = atCaller(() -> services.balancedClient("orders", options, pool));
        }

        <T> T atCaller(Supplier<T> code) {
            return simulation.await(caller.call(vertx -> Future.succeededFuture(code.get())));
        }

        Member process() {
            Member member = simulation.addHost("host" + hosts++).startVertx();
            simulation.await(member.ready());
            return member;
        }

        void join(Member member) {
            GossipNodeOptions node = new GossipNodeOptions()
                    .setListenAddress(member.host().gossipAddress())
                    .addSeedNode(caller.host().gossipAddress());
            simulation.await(
                    member.call(vertx -> vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node)))));
        }

        Provider provider() {
            Member member = process();
            join(member);
            return new Provider(member, simulation.await(member.call(vertx -> {
                Router router = Router.router(vertx);
                router.post().handler(call -> {
                    handled.add(call.request().uri());
                    long delay = Long.parseLong("0" + call.request().path().substring(1));
                    vertx.setTimer(
                            Math.max(1, delay), id -> call.end(member.host().address()));
                });
                return vertx.createHttpServer()
                        .requestHandler(router)
                        .listen(PORT)
                        .compose(server -> ServiceRegistry.create(vertx).offer("orders", PORT));
            })));
        }

        List<Provider> providers(int count) {
            List<Provider> providers =
                    Stream.generate(this::provider).limit(count).toList();
            simulation.await(() -> services.providers("orders").size() == count);
            return providers;
        }

        Future<String> call(String path, long timeout) {
            RequestOptions options =
                    new RequestOptions().setURI(path + "?" + requests++).setTimeout(timeout);
            long start = simulation.nowNanos();
            return caller.call(vertx -> send(client, options)
                    .andThen(done ->
                            slowestMillis = Math.max(slowestMillis, (simulation.nowNanos() - start) / 1_000_000)));
        }

        List<Future<String>> load(int count, long periodMillis, long timeout) {
            List<Future<String>> calls = new ArrayList<>();
            while (calls.size() < count) {
                calls.add(call("/0", timeout));
                sleep(periodMillis);
            }
            return calls;
        }

        List<String> responders(int count) {
            return Stream.generate(() -> simulation.await(call("/0", 5_000)))
                    .limit(count)
                    .toList();
        }

        Throwable failure(Future<?> future) {
            simulation.await(future::isComplete);
            assertThat(future.failed()).as("%s has failed", future).isTrue();
            return future.cause();
        }

        void sleep(long millis) {
            simulation.sleep(Duration.ofMillis(millis));
        }
    }
}

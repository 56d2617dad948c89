/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.discovery.PendingResponse;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@link ServiceRegistry#balancedClient} judges its providers. {@link ServiceClientTest} covers waiting and connecting. */
@Tag("slow")
class BalancedClientTest {
    private static final int PORT = 8080;

    @Test
    void openStreamsAndSlowAnswersFailNoCall() {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.providers(1);
            rig.load(20, "/stream/60000", 5_000);
            List<Future<?>> calls = rig.load(120, "/200", 1_000);

            rig.simulation.await(Future.all(calls));
            assertThat(rig.calls("success")).isEqualTo(140);
        });
    }

    @Test
    void longPollsThatRenewTogetherHoldNoQuickCallBack() {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.providers(1);
            List<Future<?>> calls = new ArrayList<>();
            for (int second = 0; second < 30; second++) {
                if (second % 15 == 0) {
                    IntStream.range(0, 10).forEach(i -> calls.add(rig.call("/14900", 60_000)));
                }
                rig.sleep(500);
                calls.add(rig.call("/5", 1_000));
                rig.sleep(500);
            }

            rig.simulation.await(Future.all(calls));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "503, HTTP_1_1, its latest calls have failed",
        "close, HTTP_1_1, its latest calls have failed",
        "hang, HTTP_2, it does not respond",
        "refuse, HTTP_2, its latest calls have failed"
    })
    void avoidsASickProviderSaysSoAndReturnsToIt(String sickness, HttpVersion version, String reason) {
        run(version, rig -> {
            rig.providers(3);
            rig.sickness = sickness;
            List<Future<?>> calls = rig.load(240, "/50", 1_000);
            rig.sleep(1_000);

            assertThat(calls.stream().filter(call -> !call.succeeded())).hasSizeBetween(3, 12);
            assertThat(rig.gauge("avoided")).isEqualTo(1);
            assertThat(rig.simulation.timeline().toString()).containsOnlyOnce("on member provider0, because " + reason);

            rig.sickness = "";
            rig.sleep(30_000);
            rig.handledByFirst = 0;
            rig.simulation.await(Future.all(rig.load(60, "/50", 1_000)));
            assertThat(rig.handledByFirst).isGreaterThan(15);
            assertThat(rig.gauge("avoided")).isZero();
        });
    }

    /** In the second case, the oldest calls are sent with too little time for a response. */
    @ParameterizedTest
    @ValueSource(ints = {250, 1_000})
    void twoProvidersThatStartWhileCallsWaitSoonShareTheLoad(int callsBefore) {
        run(HttpVersion.HTTP_1_1, rig -> {
            Member first = rig.join(rig.process(rig.simulation.addHost("first")));
            Member second = rig.join(rig.process(rig.simulation.addHost("second")));
            rig.serve(first, true);
            rig.serve(second, false);
            rig.load(callsBefore, "/500", 5_000);

            rig.offer(first, first);
            rig.load(20, "/20", 5_000);
            rig.offer(second, second);
            rig.load(500, "/20", 5_000);

            rig.handledByFirst = 0;
            rig.simulation.await(Future.all(rig.load(100, "/20", 5_000)));
            assertThat(rig.handledByFirst).isBetween(25, 75);
            assertThat(rig.simulation.timeline().toString()).doesNotContain("avoids");
        });
    }

    @Test
    void aNewProviderLeavesCallsToOneThatHasLongPolls() {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.providers(1);
            Member second = rig.join(rig.process(rig.simulation.addHost("second")));
            rig.serve(second, false);
            rig.load(100, "/60000", 120_000);
            rig.offer(second, second);
            rig.load(500, "/2", 5_000);

            rig.handledByFirst = 0;
            rig.simulation.await(Future.all(rig.load(500, "/2", 5_000)));
            assertThat(rig.handledByFirst).isBetween(100, 400);
        });
    }

    @Test
    void theCallsThatACloseBreaksBlameNoProvider() {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.providers(1);
            List<Future<?>> calls = rig.load(10, "/60000", 60_000);
            rig.simulation.await(rig.client.close());
            rig.sleep(1_000);

            assertThat(calls).allMatch(Future::failed);
            assertThat(rig.simulation.timeline().toString()).doesNotContain("avoids");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void earlyCancellationsDoNotCountAgainstAProvider(HttpVersion version) {
        run(version, rig -> {
            rig.providers(1);
            for (int i = 0; i < 5; i++) {
                rig.caller.call(vertx -> rig.client
                        .request(new RequestOptions().setURI("/1000"))
                        .onSuccess(request -> {
                            request.exceptionHandler(expected -> {}).send();
                            vertx.setTimer(50, id -> request.reset());
                        }));
                rig.sleep(100);
            }

            assertThat(rig.calls("cancelled")).isEqualTo(5);
            assertThat(rig.gauge("avoided")).isZero();
        });
    }

    @Test
    void aStalledCallerHoldsNothingBackFromAHealthyProvider() {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.providers(1);
            rig.simulation.await(Future.all(rig.load(5, "/20", 5_000)));
            Future<?> seenLate = rig.call("/20", 5_000);
            rig.sleep(5);
            rig.caller.pause().endAfter(Duration.ofMillis(1_500));
            rig.simulation.await(seenLate);

            List<Future<?>> burst = rig.atCaller(() -> {
                List<Future<?>> calls = IntStream.range(0, 100)
                        .<Future<?>>mapToObj(i -> rig.send("/3000", 5_000))
                        .toList();
                assertThat(rig.gauge("waiting")).isZero();
                return calls;
            });
            rig.simulation.await(Future.all(burst));
        });
    }

    @Test
    void aStrangerAtTheAddressOfADeadMemberGetsNoCall() {
        run(HttpVersion.HTTP_1_1, rig -> {
            Host host = rig.providers(1).get(0).host();
            rig.sleep(15_000);
            host.powerOff();
            rig.simulation.await(() -> rig.services.providers("orders").isEmpty());
            rig.serve(rig.process(host), true);
            List<Future<?>> calls = rig.load(5, "/0", 1_000);
            rig.sleep(1_100);

            assertThat(rig.handledByFirst).isZero();
            assertThat(calls).allSatisfy(call -> assertThat(call.cause()).hasMessageContaining("no ready member"));
        });
    }

    @Test
    void aBusyServerGetsCallsOnlyWhileTheOtherOneFails() {
        run(HttpVersion.HTTP_1_1, rig -> {
            rig.providers(1);
            Member busy = rig.join(rig.process(rig.simulation.addHost("busy")));
            rig.serve(busy, false);
            AtomicLong queueMillis = new AtomicLong(1);
            rig.simulation.await(busy.call(vertx -> ServiceRegistry.create(vertx)
                    .offer(
                            "orders",
                            PORT,
                            new OfferOptions()
                                    .setCheck(() -> Future.succeededFuture(
                                            new PendingResponse(vertx.timer(queueMillis.get())))))));
            queueMillis.set(10_000);
            rig.sleep(15_000);
            rig.simulation.await(Future.all(rig.load(20, "/0", 1_000)));
            assertThat(rig.handledByFirst).isEqualTo(20);

            rig.sickness = "503";
            List<Future<?>> calls = rig.load(100, "/0", 1_000);
            rig.sleep(1_000);
            assertThat(calls.stream().filter(call -> !call.succeeded())).hasSizeBetween(3, 6);
        });
    }

    @Test
    void followsAHostNameToItsNewAddress() {
        run(HttpVersion.HTTP_1_1, rig -> {
            Member before = rig.process(rig.simulation.addHost("before"));
            Member after = rig.process(rig.simulation.addHost("after"));
            rig.serve(before, false);
            rig.serve(after, true);
            rig.simulation.nameServer().publish("orders.test", before.host());
            rig.simulation.await(rig.caller.call(
                    vertx -> rig.services.offer("orders", PORT, new OfferOptions().setHost("orders.test"))));
            rig.simulation.await(rig.call("/0", 1_000));

            rig.simulation.nameServer().publish("orders.test", after.host());
            rig.sleep(3_000);
            rig.simulation.await(rig.call("/0", 1_000));
            assertThat(rig.handledByFirst).isOne();
        });
    }

    @ParameterizedTest
    @CsvSource({"HTTP_1_1, false", "HTTP_2, false", "HTTP_1_1, true"})
    void endsTheCallsToAMachineThatStaysLost(HttpVersion version, boolean withdrawsFirst) {
        run(version, rig -> {
            Member provider = rig.providers(1).get(0);
            List<Future<?>> calls = List.of(rig.call("/600000", -1), rig.call("/stream/600000", 5_000));
            rig.sleep(500);
            if (withdrawsFirst) {
                rig.simulation.await(provider.call(vertx -> rig.offers.get(0).withdraw()));
                rig.call("/0", 100);
            }
            provider.host().powerOff();

            rig.sleep(60_000);
            assertThat(calls).noneMatch(Future::isComplete);
            rig.sleep(30_000);
            assertThat(calls)
                    .allSatisfy(call -> assertThat(call.cause())
                            .isInstanceOf(HttpClosedException.class)
                            .hasMessageContaining(version == HttpVersion.HTTP_2 ? "closed" : "member provider0"));
            assertThat(rig.simulation.timeline().toString()).containsOnlyOnce("because member provider0 has been dead");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "outage, /100000, HTTP_1_1",
        "outage, /100000, HTTP_2",
        "sidecar restarts, /100000, HTTP_1_1",
        "sidecar leaves, /100000, HTTP_1_1",
        "sidecar dies, /drip/100000, HTTP_1_1",
        "sidecar dies, /drip/100000, HTTP_2"
    })
    void cutsNoCallToAServerThatLives(String event, String path, HttpVersion version) {
        run(version, rig -> {
            Member server = rig.process(rig.simulation.addHost("server"));
            rig.serve(server, false);
            Host host = rig.simulation.addHost("sidecar");
            Member sidecar = rig.offer(rig.join(rig.process(host)), server);
            rig.sleep(15_000);
            Future<?> call = rig.call(path, -1);
            rig.sleep(500);

            switch (event) {
                case "outage" ->
                    rig.simulation
                            .network()
                            .partition(List.of(rig.caller.host()))
                            .endAfter(Duration.ofSeconds(20));
                case "sidecar leaves" -> rig.simulation.await(sidecar.stop());
                default -> sidecar.kill();
            }
            rig.sleep(19_000);
            assertThat(rig.services.providers("orders")).isEmpty();
            if (event.equals("sidecar restarts")) {
                rig.offer(rig.join(rig.process(host)), server);
            }

            rig.sleep(82_000);
            assertThat(call.succeeded()).as("%s", call).isTrue();
        });
    }

    @Test
    void theMetersOfAServiceCoverAllItsClientsAndEndWithTheLast() {
        run(HttpVersion.HTTP_1_1, rig -> {
            HttpClient other = rig.atCaller(() -> rig.services.balancedClient("orders"));
            rig.call("/0", 1_000);
            rig.caller.call(vertx -> other.request(new RequestOptions().setTimeout(1_000)));
            rig.sleep(500);
            assertThat(rig.gauge("waiting")).isEqualTo(2);
            rig.sleep(1_000);
            assertThat(rig.gauge("waiting")).isZero();

            rig.simulation.await(rig.caller.call(vertx -> other.close()));
            assertThat(rig.calls("unsent")).isEqualTo(2);
            rig.simulation.await(rig.caller.call(vertx -> rig.client.close()));
            assertThat(rig.meters.getMeters()).noneMatch(meter -> meter.getId().getTag("service") != null);
        });
    }

    private static void run(HttpVersion version, Consumer<Rig> test) {
        Simulation.run(1, simulation -> test.accept(new Rig(simulation, version)));
    }

    /** One caller, whose client is older than its member, and its providers. A path ends with the milliseconds that its response takes. */
    private static final class Rig {
        final Simulation simulation;
        final MeterRegistry meters = new SimpleMeterRegistry();
        final Member caller;
        final ServiceRegistry services;
        final HttpClient client;
        final List<Offer> offers = new ArrayList<>();

        /** Names the way in which the first provider fails to respond. */
        String sickness = "";

        int handledByFirst;

        Rig(Simulation simulation, HttpVersion version) {
            this.simulation = simulation;
            caller = process(simulation.addHost("caller"));
            services = simulation.await(caller.call(vertx -> Future.succeededFuture(ServiceRegistry.create(vertx))));
            client = atCaller(() -> services.balancedClient(
                    "orders",
                    new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false)));
            simulation.await(
                    caller.call(vertx -> vertx.deployVerticle(verticle(caller).meterRegistry(meters))));
        }

        <T> T atCaller(Supplier<T> code) {
            return simulation.await(caller.call(vertx -> Future.succeededFuture(code.get())));
        }

        Member process(Host host) {
            Member member = host.startVertx();
            simulation.await(member.ready());
            return member;
        }

        private GossipVerticle verticle(Member member) {
            return new GossipVerticle(new GossipOptions()
                    .setNode(new GossipNodeOptions()
                            .setNodeId(member.host().toString())
                            .setListenAddress(member.host().gossipAddress())
                            .addSeedNode(caller.host().gossipAddress())));
        }

        Member join(Member member) {
            simulation.await(member.call(vertx -> vertx.deployVerticle(verticle(member))));
            return member;
        }

        Member offer(Member member, Member server) {
            OfferOptions options = new OfferOptions().setHost(server.host().address());
            offers.add(simulation.await(
                    member.call(vertx -> ServiceRegistry.create(vertx).offer("orders", PORT, options))));
            return member;
        }

        List<Member> providers(int count) {
            List<Member> providers = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Member member = join(process(simulation.addHost("provider" + i)));
                serve(member, i == 0);
                providers.add(offer(member, member));
            }
            simulation.await(() -> services.providers("orders").size() == count);
            return providers;
        }

        void serve(Member member, boolean isFirst) {
            simulation.await(member.call(vertx -> vertx.createHttpServer()
                    .requestHandler(request -> {
                        handledByFirst += isFirst ? 1 : 0;
                        switch (isFirst ? sickness : "") {
                            case "503" -> request.response().setStatusCode(503).end();
                            case "close" -> request.connection().close();
                            case "refuse" -> request.response().reset(7);
                            case "hang" -> {}
                            default -> respond(vertx, request);
                        }
                    })
                    .listen(PORT)));
        }

        private static void respond(Vertx vertx, HttpServerRequest request) {
            String path = request.path();
            HttpServerResponse response = request.response().setChunked(true);
            if (path.startsWith("/stream")) {
                response.write("first");
            } else if (path.startsWith("/drip")) {
                vertx.setTimer(45_000, id -> response.write("second"));
                vertx.setTimer(90_000, id -> response.write("third"));
            }
            vertx.setTimer(Long.parseLong(path.substring(path.lastIndexOf('/') + 1)) + 1, id -> response.end());
        }

        Future<?> send(String path, long timeout) {
            return client.request(new RequestOptions().setURI(path).setTimeout(timeout))
                    .compose(request -> request.send()
                            .expecting(HttpResponseExpectation.SC_OK)
                            .compose(HttpClientResponse::body));
        }

        Future<?> call(String path, long timeout) {
            return caller.call(vertx -> send(path, timeout));
        }

        /** Sends 125 requests a second. */
        List<Future<?>> load(int count, String path, long timeout) {
            List<Future<?>> calls = new ArrayList<>();
            while (calls.size() < count) {
                calls.add(call(path, timeout));
                sleep(8);
            }
            return calls;
        }

        double calls(String outcome) {
            return meters.get("gossip.client.calls")
                    .tags("service", "orders", "outcome", outcome)
                    .functionCounter()
                    .count();
        }

        double gauge(String name) {
            return meters.get("gossip.client." + name)
                    .tag("service", "orders")
                    .gauge()
                    .value();
        }

        void sleep(long millis) {
            simulation.sleep(Duration.ofMillis(millis));
        }
    }
}

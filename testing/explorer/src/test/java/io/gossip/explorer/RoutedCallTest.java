/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.registry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.explorer.OfferCluster.Kind;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests of a balanced client that have a routing key, name a provider, or prefer a zone. */
@Tag("slow")
class RoutedCallTest {
    private static final List<String> KEYS =
            IntStream.range(0, 30).mapToObj(number -> "key-" + number).toList();

    @Test
    void aKeyStaysWithAnOwnerThatRespondsWithErrorsOrPauses() {
        run(rig -> {
            for (String key : KEYS) {
                assertThat(rig.answer(keyed(key))).isEqualTo(rig.owners(key).getFirst().name);
            }
            Server owner = rig.owners("k").getFirst();
            owner.behavior = request -> request.response().setStatusCode(500).end(owner.name);
            assertThat(rig.answers(20, () -> keyed("k"))).containsOnly(owner.name);

            Fault pause = owner.member.pause();
            rig.cluster.simulation.await(() ->
                    rig.services.preferred(rig.services.providers("carts")).size() == 2);
            Future<String> call = rig.send(keyed("k"));
            rig.cluster.sleep(200);
            pause.end();
            assertThat(rig.cluster.simulation.await(call)).isEqualTo(owner.name);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeyGoesToTheNextOwnerOnlyWhileTheFirstTakesNoConnection(boolean refuses) {
        run(rig -> {
            List<Server> owners = rig.owners("k");
            List<Runnable> repairs = new ArrayList<>();
            for (int down = 0; down < 2; down++) {
                Server server = owners.get(down);
                if (refuses) {
                    server.close();
                    repairs.add(server::listen);
                } else {
                    repairs.add(server.member.host().block(Port.BUS)::end);
                    server.close(); // so that the caller has no connection to it
                    rig.connect(new PoolOptions());
                    server.listen();
                }
                assertThat(rig.answers(10, () -> keyed("k"))).containsOnly(owners.get(down + 1).name);
            }

            repairs.forEach(Runnable::run);
            rig.cluster.sleep(6_000);
            assertThat(rig.answers(10, () -> keyed("k"))).containsOnly(owners.getFirst().name);
        });
    }

    @Test
    void aBusyOwnerKeepsItsKeysAndDelaysNoOtherRequest() {
        run(rig -> {
            rig.connect(new PoolOptions().setHttp1MaxSize(1));
            Server busy = rig.owners("k").getFirst();
            busy.takeMillisEach(100);
            List<Future<String>> backlog =
                    Stream.generate(() -> rig.send(keyed("k"))).limit(40).toList();

            for (String key : KEYS) {
                Server owner = rig.owners(key).getFirst();
                if (!owner.equals(busy)) {
                    assertThat(rig.answer(keyed(key))).isEqualTo(owner.name);
                }
            }
            assertThat(rig.answers(5, RoutedCallTest::plain)).doesNotContain(busy.name);
            assertThat(backlog.get(20).isComplete()).isFalse();
            assertThat(rig.cluster.simulation.await(Future.all(backlog)).<String>list())
                    .containsOnly(busy.name);
        });
    }

    @Test
    void waitingRequestsFollowTheirKeyButNotTheirNamedProvider() {
        run(rig -> {
            rig.connect(new PoolOptions().setHttp1MaxSize(1));
            List<Server> owners = rig.owners("k");
            ServiceProvider first = rig.services.owner("carts", "k").orElseThrow();
            owners.getFirst().takeMillisEach(1_000);
            List<Future<String>> keyed =
                    Stream.generate(() -> rig.send(keyed("k"))).limit(10).toList();
            Future<String> named = rig.send(plain().setServer(first));

            rig.cluster.simulation.await(rig.cluster.undeployMember(owners.getFirst().member));

            assertThat(named.cause()).isInstanceOf(ConnectException.class);
            assertThat(rig.cluster
                            .simulation
                            .await(Future.all(keyed))
                            .<String>list()
                            .subList(1, 10))
                    .containsOnly(owners.get(1).name);
        });
    }

    @Test
    void aKeyDoesNotWaitBehindTheRequestsThatNameItsUnreachableOwner() {
        run(rig -> {
            List<Server> owners = rig.owners("k");
            ServiceProvider first = rig.services.owner("carts", "k").orElseThrow();
            owners.getFirst().member.host().block(Port.BUS);
            rig.connect(new PoolOptions());
            List<Future<String>> named = Stream.generate(
                            () -> rig.send(plain().setServer(first).setTimeout(60_000)))
                    .limit(20)
                    .toList();
            rig.cluster.sleep(500);

            assertThat(rig.answer(keyed("k"))).isEqualTo(owners.get(1).name);
            assertThat(named).noneMatch(Future::isComplete);
        });
    }

    @Test
    void aNamedProviderIsTheOnlyOneThatIsTried() {
        run(rig -> {
            List<ServiceProvider> providers = rig.services.providers("carts");
            for (ServiceProvider provider : providers) {
                Server server = rig.server(provider);
                rig.cluster.offer(server.member, "carts", 8080, new OfferOptions().setShards(4, 5));
                assertThat(rig.answers(3, () -> keyed("k").setServer(provider))).containsOnly(server.name);
                HttpClientRequest request =
                        rig.cluster.call(rig.caller, vertx -> rig.client.request(plain().setServer(provider)));
                assertThat(request.traceOperation()).isEqualTo("carts at " + provider.host());
            }
            ServiceProvider closed = providers.getFirst();
            rig.server(closed).close();
            assertThat(rig.failure(plain().setServer(closed))).isInstanceOf(ConnectException.class);
            ServiceProvider foreign =
                    new ServiceProvider(closed.member(), new ServiceInfo("other", false, 0, closed.host()));
            assertThat(rig.failure(plain().setServer(foreign))).isInstanceOf(IllegalArgumentException.class);
        });
    }

    @Test
    void aRedirectKeepsTheKeyAndTheProvider() {
        run(rig -> {
            rig.servers
                    .values()
                    .forEach(server -> server.behavior = request -> request.response()
                            .setStatusCode(request.path().equals("/") ? 302 : 200)
                            .putHeader("Location", "/moved")
                            .end(server.name));
            ServiceProvider owner = rig.services.owner("carts", "k").orElseThrow();

            assertThat(rig.answers(6, () -> keyed("k").setFollowRedirects(true)))
                    .containsOnly(rig.server(owner).name);
            assertThat(rig.answers(6, () -> plain().setServer(owner).setFollowRedirects(true)))
                    .containsOnly(rig.server(owner).name);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"withdrawn", "refusing", "errors", "paused"})
    void callsLeaveTheirZoneOnlyWhileItsProviderIsUnwell(String way) {
        run(rig -> {
            Server near = rig.preferZone();
            assertThat(rig.answers(20, RoutedCallTest::plain)).containsOnly(near.name);
            assertThat(rig.services.providers("carts")).map(rig::server).containsExactly(near);
            for (String key : KEYS) {
                assertThat(rig.services.owners("carts", key, 3))
                        .isEqualTo(registry(rig.caller).owners("carts", key, 3));
                assertThat(rig.answer(keyed(key))).isEqualTo(rig.owners(key).getFirst().name);
            }

            Runnable repair = switch (way) {
                case "withdrawn" -> {
                    rig.cluster.call(
                            near.member,
                            vertx ->
                                    OfferCluster.discovery(near.member).offers().drain(null));
                    assertThat(rig.services.providers("carts")).hasSize(2);
                    yield () -> rig.cluster.call(
                            near.member,
                            vertx ->
                                    OfferCluster.discovery(near.member).offers().resume(null));
                }
                case "refusing" -> {
                    near.close();
                    yield near::listen;
                }
                case "errors" -> {
                    near.behavior =
                            request -> request.response().setStatusCode(500).end(near.name);
                    rig.answers(3, RoutedCallTest::plain);
                    yield () -> near.takeMillisEach(1);
                }
                default -> {
                    Fault pause = near.member.pause();
                    rig.cluster.simulation.await(
                            () -> rig.services.providers("carts").size() == 3);
                    yield pause::end;
                }
            };
            assertThat(rig.answers(20, RoutedCallTest::plain)).doesNotContain(near.name);

            repair.run();
            rig.cluster.sleep(20_000);
            assertThat(rig.answers(20, RoutedCallTest::plain)).containsOnly(near.name);
        });
    }

    @Test
    void aZonePassesOnItsExcessButNoBurstThatItCanTake() {
        run(rig -> {
            Server near = rig.preferZone();
            near.takeMillisEach(2);
            List<Future<String>> burst =
                    Stream.generate(() -> rig.send(plain())).limit(100).toList();
            assertThat(rig.cluster.simulation.await(Future.all(burst)).<String>list())
                    .containsOnly(near.name);

            near.takeMillisEach(50);
            List<Future<String>> calls = new ArrayList<>();
            while (calls.size() < 900) { // three times what it can take, for three times the timeout
                calls.add(rig.send(plain()));
                rig.cluster.sleep(17);
            }
            assertThat(rig.cluster.simulation.await(Future.all(calls)).<String>list())
                    .filteredOn(near.name::equals)
                    .hasSizeBetween(250, 400);
        });
    }

    private static RequestOptions plain() {
        return new RequestOptions().setTimeout(5_000);
    }

    private static RequestOptions keyed(String key) {
        return plain().setRoutingKey(key).setTimeout(10_000);
    }

    private static void run(Consumer<Rig> test) {
        OfferCluster.run(cluster -> test.accept(new Rig(cluster)));
    }

    /** A provider, which responds with its node id. Its offer stays while it is closed. */
    private static final class Server {
        final OfferCluster cluster;
        final Member member;
        final String name;
        Handler<HttpServerRequest> behavior;
        private final List<HttpServer> listening = new ArrayList<>();
        private long freeAtMillis;

        Server(OfferCluster cluster, String zone) {
            this.cluster = cluster;
            member = cluster.add(Kind.VERTICLE, node -> node.setZone(zone));
            name = member.host().toString();
            behavior = request -> request.response().end(name);
            listen();
            cluster.offer(member, "carts", 8080, new OfferOptions());
        }

        void listen() {
            listening.add(cluster.call(
                    member,
                    vertx -> vertx.createHttpServer()
                            .requestHandler(request -> behavior.handle(request))
                            .listen(8080)));
        }

        void close() {
            cluster.call(member, vertx -> listening.removeLast().close());
            cluster.sleep(100);
        }

        /** Lets it work on one request at a time. */
        void takeMillisEach(long millis) {
            behavior = request -> {
                long now = cluster.simulation.nowNanos() / 1_000_000;
                freeAtMillis = Math.max(freeAtMillis, now) + millis;
                Objects.requireNonNull(member.vertx())
                        .setTimer(freeAtMillis - now, due -> request.response().end(name));
            };
        }
    }

    /** A caller in the zone a, and one provider in each of the zones a, b and c. */
    private static final class Rig {
        final OfferCluster cluster;
        final Member caller;
        final Map<String, Server> servers = new HashMap<>();
        final Server near;
        ServiceRegistry services;
        HttpClient client;

        Rig(OfferCluster cluster) {
            this.cluster = cluster;
            caller = cluster.add(Kind.VERTICLE, node -> node.setZone("a"));
            near = new Server(cluster, "a");
            Stream.of(near, new Server(cluster, "b"), new Server(cluster, "c"))
                    .forEach(server -> servers.put(server.name, server));
            cluster.sleep(15_000);
            services = registry(caller);
            client = cluster.call(caller, vertx -> Future.succeededFuture(services.balancedClient("carts")));
        }

        void connect(PoolOptions pool) {
            client = cluster.call(
                    caller,
                    vertx -> Future.succeededFuture(services.balancedClient("carts", new HttpClientOptions(), pool)));
        }

        Server preferZone() {
            services = services.preferZone();
            connect(new PoolOptions().setHttp1MaxSize(256));
            return near;
        }

        Server server(ServiceProvider provider) {
            return Objects.requireNonNull(servers.get(provider.member().nodeId()));
        }

        List<Server> owners(String key) {
            return services.owners("carts", key, 3).stream().map(this::server).toList();
        }

        Future<String> send(RequestOptions options) {
            return caller.call(vertx -> client.request(options)
                    .compose(request -> request.send().compose(response -> response.body()))
                    .map(Object::toString));
        }

        String answer(RequestOptions options) {
            return cluster.simulation.await(send(options));
        }

        List<String> answers(int count, Supplier<RequestOptions> options) {
            return Stream.generate(options).limit(count).map(this::answer).toList();
        }

        Throwable failure(RequestOptions options) {
            return cluster.failure(caller, vertx -> client.request(options));
        }
    }
}

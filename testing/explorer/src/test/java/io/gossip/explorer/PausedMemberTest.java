/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.KeyedBus;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.resolver.GossipAddressResolver;
import io.gossip.eventbus.resolver.ServiceAddress;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.spi.endpoint.EndpointBuilder;
import io.vertx.core.spi.endpoint.EndpointResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What applications see while a member is paused. {@link LostMachineTest} covers the detection itself. */
@Tag("slow")
class PausedMemberTest {
    @ParameterizedTest
    @ValueSource(ints = {6, 14})
    void publicationsWaitWhileRequestsGoElsewhere(int seconds) {
        run(shop -> {
            List<Future<String>> shared = new ArrayList<>();
            List<Future<String>> sole = new ArrayList<>();
            shop.paused.pause().endAfter(ofSeconds(seconds));
            List<Integer> tenths = IntStream.range(0, 10 * seconds + 20).boxed().toList();
            for (int tenth : tenths) {
                shop.sender.call(
                        vertx -> Future.succeededFuture(vertx.eventBus().publish("news", tenth)));
                shared.add(shop.request("shared"));
                sole.add(shop.request("m1"));
                shop.simulation.sleep(ofMillis(100));
            }

            assertThat(shop.news).isEqualTo(tenths);
            assertThat(sole).allMatch(Future::succeeded);
            assertThat(shared).allMatch(Future::succeeded);
            assertThat(shared.subList(20, 10 * seconds)).map(Future::result).containsOnly("m0", "m2");
            assertThat(shared.subList(10 * seconds, shared.size()))
                    .map(Future::result)
                    .contains("m1");
        });
    }

    @Test
    void aMessageThatAvoidsThePausedMemberKeepsItsPlaceWhileTheConsumersAreLookedUp() {
        run(shop -> {
            List<Integer> received = new ArrayList<>();
            shop.simulation.await(shop.sender.call(vertx -> vertx.eventBus()
                    .<Integer>consumer("news", message -> received.add(message.body()))
                    .completion()));
            shop.paused.pause();
            shop.simulation.await(() -> shop.shown().isPaused());

            shop.sender.call(vertx -> Future.succeededFuture(
                    vertx.eventBus().send("news", 1).send("news", 2).publish("news", 3)));
            shop.simulation.sleep(ofMillis(100));

            assertThat(received).containsExactly(1, 2, 3);
        });
    }

    @Test
    void discoveryAvoidsTheMemberAtOnceAndAllItsKeysMoveTogetherLater() {
        run(shop -> {
            Fault pause = shop.paused.pause();
            shop.simulation.sleep(ofSeconds(2));
            assertThat(shop.shown().isPaused()).isTrue();
            assertThat(IntStream.range(0, 6)
                            .mapToObj(turn -> shop.services
                                    .next("storage")
                                    .orElseThrow()
                                    .member()
                                    .nodeId()))
                    .containsOnly("m0", "m2");
            assertThat(shop.owners()).contains("m1");
            assertThat(shop.servers(new GossipAddressResolver(shop.services))).containsOnly("m0", "m2");

            for (int tenth = 20; tenth < 80; tenth++) {
                shop.simulation.sleep(ofMillis(100));
                assertThat(shop.owners().contains("m1"))
                        .isEqualTo(shop.services.providers("storage").size() == 3)
                        .isEqualTo(shop.servers(GossipAddressResolver.forKeys(shop.services))
                                .contains("m1"));
            }
            assertThat(shop.owners()).containsOnly("m0", "m2");
            assertThat(shop.shown().isLive()).isTrue();
            assertThat(shop.sender.manager().getNodes()).hasSize(3);
            ClusterPicture fresh = shop.simulation.await(shop.sender.call(
                    vertx -> GossipService.create(vertx, "gossip").snapshot()));
            assertThat(ClusterPicture.fromJson(fresh.toJson()).member("m1"))
                    .get()
                    .matches(MemberPicture::isOverdue);

            pause.end();
            shop.simulation.sleep(ofSeconds(1));
            assertThat(shop.shown().isPaused()).isFalse();
            assertThat(shop.owners()).contains("m1");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NO_WAITS"})
    void locksMapsAndJoinsDoNotWaitForTheTimeout(Tolerance tolerance) {
        run(tolerance, shop -> {
            shop.simulation.await(shop.paused.call(vertx -> vertx.sharedData().getLock("lock")));
            shop.paused.pause();
            Future<?> lock = shop.sender.call(vertx -> vertx.sharedData().getLock("lock"));
            shop.simulation.sleep(ofSeconds(8));
            Future<?> write = shop.sender.call(vertx ->
                    vertx.sharedData().getAsyncMap("vertx-web.sessions").compose(map -> map.put("key", "value")));
            Future<?> join = shop.start().ready();
            shop.simulation.sleep(ofSeconds(3));

            assertThat(List.of(lock, write, join)).allMatch(Future::succeeded);
            assertThat(shop.shown().isPaused()).isTrue();

            shop.simulation.sleep(ofSeconds(7));
            assertThat(shop.shown()).matches(member -> !member.isLive() && !member.isPaused());
            Future<String> request = shop.request("m1");
            shop.simulation.sleep(ofMillis(100));
            assertThat(request.failed())
                    .isEqualTo(tolerance == Tolerance.NO_WAITS); // otherwise it waits for the member
        });
    }

    private static void run(Consumer<Shop> test) {
        run(Tolerance.FULL, test);
    }

    private static void run(Tolerance tolerance, Consumer<Shop> test) {
        Simulation.run(1, simulation -> test.accept(new Shop(simulation, tolerance)));
    }

    /** Three members that serve requests, keys and a service, as the first one sees them. */
    private static final class Shop {
        final Simulation simulation;
        final Tolerance tolerance;
        final Member sender;
        final Member paused;
        final ServiceRegistry services;
        final List<Integer> news = new ArrayList<>();
        private final List<Host> hosts = new ArrayList<>();
        private final ClusterView view;

        Shop(Simulation simulation, Tolerance tolerance) {
            this.tolerance = tolerance;
            this.simulation = simulation;
            sender = start();
            paused = start();
            List.of(sender, paused, start()).forEach(this::serve);
            simulation.await(paused.call(vertx -> vertx.eventBus()
                    .<Integer>consumer("news", message -> news.add(message.body()))
                    .completion()));
            view = simulation.await(sender.call(vertx -> ClusterView.follow(vertx, "gossip")));
            services = simulation.await(sender.call(vertx ->
                    Future.succeededFuture(ServiceRegistry.create(view, GossipService.create(vertx, "gossip")))));
            simulation.sleep(ofSeconds(30));
        }

        Member start() {
            String name = "m" + hosts.size();
            Host host = simulation.addHost(name);
            hosts.add(host);
            return host.start(tolerance
                    .applyTo(new GossipNodeOptions())
                    .setNodeId(name)
                    .setExpectedMembers(3)
                    .addSeedNode(hosts.get(0).gossipAddress()));
        }

        private void serve(Member member) {
            simulation.await(member.ready());
            String name = Objects.requireNonNull(member.node()).self().nodeId();
            simulation.await(member.call(vertx -> Future.all(
                    vertx.eventBus()
                            .consumer("shared", message -> message.reply(name))
                            .completion(),
                    vertx.eventBus()
                            .consumer(name, message -> message.reply(name))
                            .completion(),
                    KeyedBus.create(vertx, "keyed").consumer(message -> {}).completion(),
                    vertx.deployVerticle(new GossipVerticle(new GossipOptions(), member.node()))
                            .compose(deployed -> GossipService.create(vertx, "gossip")
                                    .setService("storage", 0, "127.0.0.1:8080")))));
        }

        Future<String> request(String address) {
            return sender.call(
                    vertx -> vertx.eventBus().<String>request(address, "").map(reply -> reply.body()));
        }

        /** {@return the node ids of the servers that a resolver gives to a load balancer} */
        List<String> servers(GossipAddressResolver resolver) {
            return simulation.await(sender.call(vertx -> servers(resolver.endpointResolver(vertx))));
        }

        private static <S, D, E> Future<List<String>> servers(EndpointResolver<ServiceAddress, S, D, E> resolver) {
            List<String> keys = new ArrayList<>();
            EndpointBuilder<E, S> recorder = new EndpointBuilder<>() {
                @Override
                public EndpointBuilder<E, S> addServer(S server, String key) {
                    keys.add(key);
                    return this;
                }

                @Override
                @SuppressWarnings("unchecked") // the resolver treats an endpoint as opaque
                public E build() {
                    return (E) keys;
                }
            };
            return resolver.resolve(new ServiceAddress("storage"), recorder)
                    .map(resolver::endpoint)
                    .map(keys);
        }

        MemberPicture shown() {
            return view.current().member("m1").orElseThrow();
        }

        /** {@return the owners of some keys} Fails unless the keyed bus and service discovery agree on them. */
        List<String> owners() {
            List<String> keys = IntStream.range(0, 30).mapToObj(String::valueOf).toList();
            KeyedBus bus =
                    simulation.await(sender.call(vertx -> Future.succeededFuture(KeyedBus.create(vertx, "keyed"))));
            List<String> owners =
                    keys.stream().map(key -> bus.owner(key).orElseThrow()).toList();
            assertThat(keys)
                    .map(key -> services.owner("storage", key)
                            .orElseThrow()
                            .member()
                            .nodeId())
                    .isEqualTo(owners);
            return owners;
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.messaging.DeliveryException;
import io.gossip.messaging.MessageNode;
import io.gossip.messaging.MessageNodeOptions;
import io.gossip.messaging.MessagingOptions;
import io.gossip.messaging.Replies;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The blocks and promises of {@code guides/direct-messages.md}. */
@Tag("slow")
class DirectMessagesTest {
    @ParameterizedTest
    @EnumSource
    void membersOnTwoHostsExchangeMessages(Setup setup) {
        Map<String, MessageNode> nodes = new HashMap<>();
        ManualCluster.of(setup, "server-a", "server-b")
                .deploy(1, app -> join(app.vertx()).onSuccess(node -> nodes.put(app.name(), node)))
                .check(cluster -> {
                    MessageNode sender = Objects.requireNonNull(nodes.get("server-a"));
                    assertThat(cluster.app("server-a").run(vertx -> send(sender)))
                            .containsExactly("pong");
                    assertThat(cluster.app("server-b").printed()).containsExactly("server-a: hello", "server-a: ping");
                    assertThat(warnings(cluster.simulation(), "listenAddress")).isZero();
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSurvivorOfTwoJoinsSendsAndReceives(boolean closesFirst) {
        Simulation.run(1, simulation -> {
            Member a = start(simulation, "a");
            MeterRegistry meters = new SimpleMeterRegistry();
            MessageNode peer = echo(simulation, start(simulation, "b"), new SimpleMeterRegistry());
            MessageNode first = echo(simulation, a, meters);
            assertTalk(simulation, first, peer);
            assertThat(warnings(simulation, "call join once")).isZero();

            MessageNode second = echo(simulation, a, meters);
            assertThat(warnings(simulation, "call join once")).isOne();
            simulation.await(first.update(
                    new MessageNodeOptions(new GossipOptions(), options(a).setMaxPayloadBytes(2_000))));
            assertTalk(simulation, second, peer);
            Future<?> waiting = first.direct("b", Buffer.buffer("late"));

            simulation.await((closesFirst ? first : second).close());
            MessageNode survivor = closesFirst ? second : first;
            assertTalk(simulation, survivor, peer);
            assertThat(waiting.cause())
                    .isInstanceOfSatisfying(
                            DeliveryException.class,
                            failure -> assertThat(failure.reason()).isEqualTo(DeliveryException.Reason.CLOSED));
            assertThat(meters.find("gossip.messages").functionCounters())
                    .isNotEmpty()
                    .allMatch(counter -> counter.count() > 0);

            simulation.await(survivor.close());
            simulation.await(() -> peer.peers().current().isEmpty());
            assertThat(meters.getMeters()).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({", false, 1", "localhost:0, false, 1", "[::1]:0, false, 1", "a.example:0, false, 0", ", true, 0"})
    void anAddressThatOtherMachinesCannotReachIsReported(@Nullable String advertised, boolean hasProxy, long expected) {
        Simulation.run(1, simulation -> {
            MessagingOptions options = new MessagingOptions()
                    .setListenAddress("127.0.0.1:0")
                    .setProxies(hasProxy ? List.of("proxy.test:7000") : List.of());
            if (advertised != null) {
                options.setAdvertiseAddress(advertised);
            }

            simulation.await(start(simulation, "a")
                    .call(vertx -> MessageNode.join(vertx, "gossip", options).compose(MessageNode::close)));

            assertThat(warnings(simulation, "listenAddress")).isEqualTo(expected);
        });
    }

    @Test
    void aMemberThatListensOnAWildcardAdvertisesTheHostOfItsGossip() {
        Simulation.run(1, simulation -> {
            MessageNode a = echo(simulation, start(simulation, "a"), new SimpleMeterRegistry());
            Host host = simulation.addHost("b");
            GossipOptions gossip = new GossipOptions();
            gossip.getNode()
                    .setNodeId("b")
                    .setListenAddress("0.0.0.0:7280")
                    .setAdvertiseAddress(host.gossipAddress())
                    .setLifeLine(false)
                    .addSeedNode("a.test:7280");
            MessageNodeOptions defaults = new MessageNodeOptions(gossip, new MessagingOptions());
            Member member = host.startVertx();
            simulation.await(member.ready());
            MessageNode b = simulation.await(member.call(vertx -> MessageNode.start(vertx, defaults)
                    .onSuccess(node -> node.incoming().handler(message -> message.reply(message.payload())))));
            assertTalk(simulation, a, b);

            simulation.await(b.update(MessageNodeOptions.fromJson(defaults.toJson())));
            assertTalk(simulation, a, b);
        });
    }

    @Test
    void askReachesAMemberForAsLongAsItOffersTheService() {
        Simulation.run(1, simulation -> {
            MessageNode caller = echo(simulation, start(simulation, "a"), new SimpleMeterRegistry());
            Member b = start(simulation, "b");
            Offer offer = simulation.await(
                    b.call(vertx -> ServiceRegistry.create(vertx).offer("orders", 8080)));
            MessageNode provider = echo(simulation, b, new SimpleMeterRegistry());
            Supplier<Replies> ask = () -> {
                assertTalk(simulation, caller, provider);
                return simulation.await(caller.ask("orders", Buffer.buffer("ping"), Duration.ofSeconds(5)));
            };

            assertThat(ask.get().received()).hasSize(1);
            simulation.await(b.call(vertx -> offer.withdraw()));
            assertThat(ask.get().received()).isEmpty();
        });
    }

    private static Future<MessageNode> join(Vertx vertx) {
        MessagingOptions options = new MessagingOptions().setCallerContext(true);
        return MessageNode.join(vertx, "gossip", options)
                .onSuccess(messaging -> messaging.incoming().handler(message -> {
                    System.out.println(message.sender().nodeId() + ": " + message.payload());
                    if (message.isRequest()) {
                        message.reply(Buffer.buffer("pong"));
                    }
                }));
    }

    private static void send(MessageNode messaging) {
        Promise<Void> found = Promise.promise();
        Runnable check = () -> {
            if (messaging.peers().current().keySet().stream()
                    .anyMatch(peer -> peer.nodeId().equals("server-b"))) {
                found.tryComplete();
            }
        };
        messaging.peers().onChange(peers -> check.run());
        check.run();
        found.future()
                .timeout(30, TimeUnit.SECONDS)
                .compose(known -> messaging.direct("server-b", Buffer.buffer("hello")))
                .compose(acknowledged -> messaging.request("server-b", Buffer.buffer("ping"), Duration.ofSeconds(5)))
                .onSuccess(reply -> System.out.println(reply))
                .onFailure(Throwable::printStackTrace);
    }

    private static Member start(Simulation simulation, String name) {
        Host host = simulation.addHost(name);
        simulation.nameServer().put(name + ".test", () -> List.of(host));
        GossipOptions options = new GossipOptions();
        options.getNode().setNodeId(name).setListenAddress(host.gossipAddress()).addSeedNode("a.test:7280");
        Member member = host.startVertx();
        simulation.await(member.ready());
        simulation.await(member.call(vertx -> vertx.deployVerticle(new GossipVerticle(options))));
        return member;
    }

    private static MessagingOptions options(Member member) {
        return new MessagingOptions().setListenAddress(member.host().address() + ":0");
    }

    private static MessageNode echo(Simulation simulation, Member member, MeterRegistry meters) {
        return simulation.await(member.call(vertx -> MessageNode.join(vertx, "gossip", options(member), meters)
                .onSuccess(node -> node.incoming().handler(message -> message.reply(message.payload())))));
    }

    private static void assertTalk(Simulation simulation, MessageNode a, MessageNode b) {
        simulation.sleep(ManualCluster.SETTLING);
        Buffer ping = Buffer.buffer("ping");
        assertThat(simulation.await(a.request("b", ping, Duration.ofSeconds(5))))
                .isEqualTo(ping);
        assertThat(simulation.await(b.request("a", ping, Duration.ofSeconds(5))))
                .isEqualTo(ping);
    }

    private static long warnings(Simulation simulation, String text) {
        return simulation.timeline().entries().stream()
                .filter(entry ->
                        entry.level().equals(Level.WARNING) && entry.toString().contains(text))
                .count();
    }
}

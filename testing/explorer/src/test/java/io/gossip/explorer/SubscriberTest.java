/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.KeyEvent;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the handlers of an application receive after they or their member have fallen behind. */
class SubscriberTest {
    private static final int KEYS = 3_000;

    /** The overwritten keys have later versions than the collected deletion, and fill several datagrams. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"AUTO, 0", "AUTO, 3", "V0, 3"})
    void keyHandlersReportOnlyWhatChangedDuringALongPartition(ProtocolChoice protocol, int lossPercent) {
        Simulation.run(Long.getLong("gossip.randomSeed", 1), simulation -> {
            Host first = simulation.addHost("owner");
            Member owner = start(simulation, first, first, protocol);
            Member reader = start(simulation, simulation.addHost("reader"), first, protocol);
            Random random = new Random(1);
            simulation.await(owner.call(vertx -> write(vertx, 0, random)));
            simulation.sleep(Duration.ofSeconds(20));
            List<KeyEvent> events = new ArrayList<>();
            simulation.await(reader.call(
                    vertx -> ClusterView.follow(vertx, "gossip").map(view -> view.onKeys("k", events::add))));

            simulation.network().partition(List.of(first)).endAfter(Duration.ofSeconds(700));
            simulation.await(
                    owner.call(vertx -> GossipService.create(vertx, "gossip").delete("k7")));
            simulation.await(owner.call(vertx -> write(vertx, KEYS / 2, random)));
            if (lossPercent > 0) {
                simulation.network().lose(first, lossPercent);
            }
            simulation.sleep(Duration.ofSeconds(800));

            assertThat(events)
                    .filteredOn(event -> !event.isSet())
                    .extracting(event -> event.key() + " " + event.kind())
                    .containsExactly("7 EXPIRED");
            assertThat(events)
                    .filteredOn(KeyEvent::isSet)
                    .extracting(KeyEvent::key)
                    .isEqualTo(IntStream.range(KEYS / 2, KEYS)
                            .mapToObj(String::valueOf)
                            .toList());
        });
    }

    /** The next round can be seconds away, as while a new member looks up its seed nodes. */
    @Test
    void aVanishedKeyExpiresWithTheDatagramThatEndsItsRefill() {
        Simulation.run(1, simulation -> {
            Host first = simulation.addHost("owner");
            Member owner = start(simulation, first, first, ProtocolChoice.AUTO);
            Member reader = start(simulation, simulation.addHost("reader"), first, ProtocolChoice.AUTO);
            simulation.await(owner.call(vertx -> write(vertx, 0, new Random(1))));
            simulation.sleep(Duration.ofSeconds(20));
            List<String> events = new ArrayList<>();
            simulation.await(reader.call(vertx -> ClusterView.follow(vertx, "gossip")
                    .map(view -> view.onKeys("k", event -> events.add(event.key() + " " + event.kind())))));

            Fault partition = simulation.network().partition(List.of(first));
            simulation.await(
                    owner.call(vertx -> GossipService.create(vertx, "gossip").delete("k7")));
            simulation.sleep(Duration.ofSeconds(700));
            partition.end();
            NodeIdentity identity = nodeOf(owner).self();
            MemberTable table = NodeInternals.of(nodeOf(reader)).members();
            simulation.await(() -> table.copy(identity).isRefilling());
            simulation.await(() -> !table.copy(identity).isRefilling());
            simulation.sleep(Duration.ofMillis(1));

            assertThat(events).containsExactly("7 EXPIRED");
        });
    }

    @Test
    void aBlockedHandlerOfAClusterManagersNodeSkipsToTheLatestState() {
        Simulation.run(1, simulation -> {
            Host host = simulation.addHost("a");
            Member member = host.start(new GossipNodeOptions()
                    .setListenAddress(host.gossipAddress())
                    .setGossipIntervalMillis(20));
            simulation.await(member.ready());
            GossipNode node = Objects.requireNonNull(member.node());
            List<Duration> rounds = new ArrayList<>();
            simulation.await(member.call(vertx -> Future.succeededFuture(node.observeRounds(rounds::add))));

            member.stallApplication().endAfter(Duration.ofSeconds(30));
            simulation.sleep(Duration.ofSeconds(31));

            assertThat(rounds).as("of more than 1,500 rounds").hasSizeBetween(1, 100);
        });
    }

    @Test
    void aFastViewReceivesEveryChangeOfABurst() {
        Simulation.run(1, simulation -> {
            Host host = simulation.addHost("a");
            Member member = start(simulation, host, host, ProtocolChoice.AUTO);
            List<Long> sequences = new ArrayList<>();

            simulation.await(member.call(vertx -> ClusterView.follow(vertx, "gossip")
                    .compose(view -> {
                        view.onPublication(publication -> sequences.add(publication.sequence()));
                        return write(vertx, 0, new Random(1));
                    })));
            simulation.sleep(Duration.ofSeconds(1));

            assertThat(sequences).hasSizeGreaterThanOrEqualTo(KEYS);
        });
    }

    private static Member start(Simulation simulation, Host host, Host seed, ProtocolChoice protocol) {
        Member member = host.startVertx();
        simulation.await(member.ready());
        GossipNodeOptions options = new GossipNodeOptions()
                .setListenAddress(host.gossipAddress())
                .setSeedNodes(List.of(seed.gossipAddress()))
                .setProtocolVersion(protocol);
        simulation.await(
                member.call(vertx -> vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(options)))));
        return member;
    }

    private static GossipNode nodeOf(Member member) {
        return VertxLocalMemberRegistry.node(Objects.requireNonNull(member.vertx()), new GossipAddresses("gossip"))
                .orElseThrow();
    }

    private static Future<Void> write(Vertx vertx, int from, Random random) {
        GossipService service = GossipService.create(vertx, "gossip");
        List<Future<?>> writes = new ArrayList<>();
        for (int i = from; i < KEYS; i++) {
            byte[] value = new byte[100];
            random.nextBytes(value);
            writes.add(service.set("k" + i, Base64.getEncoder().encodeToString(value)));
        }
        return Future.all(writes).mapEmpty();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two applications with the default cluster id, each with its own seed name. A host passes from one to the other. */
@Tag("slow")
class AddressReuseTest {
    enum End {
        SIGTERM,
        SIGKILL,
        CUT_LINK
    }

    /** An application, whose seed name resolves to the hosts in the list. */
    private static final class Application {
        final List<Host> records = new ArrayList<>();
        final GossipNodeOptions options;

        Application(Simulation simulation, String name) {
            simulation.nameServer().put(name, () -> List.copyOf(records));
            options = new GossipNodeOptions()
                    .addSeedNode(name + ":7280")
                    .setPeerPort(7281)
                    .setBusPort(7290);
        }

        Member start(Host host, boolean isClustered) {
            if (!records.contains(host)) {
                records.add(host);
            }
            return isClustered ? host.start(options) : host.startNode(options);
        }
    }

    static Stream<Arguments> cases() {
        return Stream.of(End.values())
                .flatMap(end -> Stream.of(5, 70)
                        .flatMap(gap -> Stream.of(true, false).map(consistent -> Arguments.of(end, gap, consistent))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("long")
    void applicationsStayApart(End end, int gapSeconds, boolean isConsistent) {
        Simulation.run(gapSeconds + end.name().hashCode(), simulation -> {
            Application shop = new Application(simulation, "shop");
            Application blog = new Application(simulation, "blog");
            if (isConsistent) {
                shop.options.setExpectedMembers(3);
                blog.options.setExpectedMembers(2);
            }
            Host reused = simulation.addHost("reused");
            Member shop1 = shop.start(simulation.addHost("shop1"), true);
            Member shop2 = shop.start(simulation.addHost("shop2"), true);
            Member ending = shop.start(reused, true);
            Member blog1 = blog.start(simulation.addHost("blog1"), true);
            awaitCluster(simulation, shop1, shop2, ending);
            awaitCluster(simulation, blog1);
            if (isConsistent) {
                assertThat(count(simulation, shop1)).isEqualTo(1);
            }

            switch (end) {
                case SIGTERM -> simulation.await(ending.stop());
                case SIGKILL -> ending.kill();
                case CUT_LINK -> reused.powerOff();
            }
            // The record outlives the process, so the lookup at its end still returns the address.
            simulation.sleep(Duration.ofSeconds(3));
            shop.records.remove(reused);
            simulation.sleep(Duration.ofSeconds(gapSeconds - 3));
            Member blog2 = blog.start(reused, true);
            simulation.sleep(Duration.ofSeconds(10));
            // A member that joins now learns of the ended one, and contacts its address.
            Member shop3 = shop.start(simulation.addHost("shop3"), true);
            simulation.sleep(Duration.ofSeconds(65));

            assertThat(known(simulation, blog1)).as("%s", simulation.timeline()).hasSize(2);
            assertThat(known(simulation, shop1)).doesNotContainAnyElementsOf(known(simulation, blog2));
            awaitCluster(simulation, blog1, blog2);
            awaitCluster(simulation, shop1, shop2, shop3);
            if (isConsistent) {
                assertThat(count(simulation, shop3)).isEqualTo(2);
                assertThat(count(simulation, blog2)).isEqualTo(1);
            }
        });
    }

    @Test
    void firstMemberOfAnotherApplicationStaysAloneWhileTheOldNameFails() {
        Simulation.run(1, simulation -> {
            Application shop = new Application(simulation, "shop");
            Host reused = simulation.addHost("reused");
            Member shop1 = shop.start(simulation.addHost("shop1"), false);
            awaitCluster(simulation, shop1, shop.start(reused, false));
            simulation.sleep(Duration.ofSeconds(3));
            simulation.nameServer().fail("shop");
            reused.powerOff();

            Member blog1 = new Application(simulation, "blog").start(reused, false);
            simulation.sleep(Duration.ofSeconds(130));

            assertThat(known(simulation, blog1)).hasSize(1);
            assertThat(known(simulation, shop1)).doesNotContainAnyElementsOf(known(simulation, blog1));
            assertThat(simulation.timeline().toString()).containsOnlyOnce("ignoring " + reused.gossipAddress());
        });
    }

    /** The life line identifies the new process, long before the missing heartbeats would count. */
    @Test
    void vanishedMemberIsDeadSoonAfterAnotherApplicationRespondsAtItsAddress() {
        Simulation.run(2, simulation -> {
            Application shop = new Application(simulation, "shop");
            Host reused = simulation.addHost("reused");
            Member shop1 = shop.start(simulation.addHost("shop1"), false);
            awaitCluster(simulation, shop1, shop.start(reused, false));
            simulation.sleep(Duration.ofMillis(5_500));
            reused.powerOff();
            shop.records.remove(reused);

            new Application(simulation, "blog").start(reused, false);
            simulation.sleep(Duration.ofMillis(1_500));

            assertThat(live(simulation, shop1)).isEqualTo(1);
        });
    }

    /** No datagram reveals the heir, so its predecessor stays live for some seconds, and gets messages. */
    @Test
    void busMapsAndRaftDeliverNothingToTheHeirOfALiveMember() {
        Simulation.run(5, simulation -> {
            Application shop = new Application(simulation, "shop");
            shop.options.setExpectedMembers(3).setSilenceTimeoutMillis(0L);
            Host reused = simulation.addHost("reused");
            Member shop1 = shop.start(simulation.addHost("shop1"), true);
            Member shop2 = shop.start(simulation.addHost("shop2"), true);
            Member ending = shop.start(reused, true);
            awaitCluster(simulation, shop1, shop2, ending);
            List<String> atPredecessor = consume(simulation, ending);
            assertThat(count(simulation, shop1)).isEqualTo(1);
            simulation.sleep(Duration.ofMillis(5_700));
            publish(simulation, shop1);
            assertThat(atPredecessor).hasSize(1);

            reused.powerOff();
            shop.records.remove(reused);
            reused.block(Port.GOSSIP);
            Application blog = new Application(simulation, "blog");
            Member heir = blog.start(reused, true);
            simulation.await(heir.ready());
            List<String> atHeir = consume(simulation, heir);
            assertThat(live(simulation, shop1)).isEqualTo(3);
            assertThat(live(simulation, shop2)).isEqualTo(3);
            for (int i = 0; i < 5; i++) {
                publish(simulation, shop1); // connects again
                publish(simulation, shop2); // connects for the first time
            }
            simulation.await(shop1.call(vertx -> sessions(vertx).compose(map -> map.put("user", "admin"))));
            assertThat(count(simulation, shop1)).isEqualTo(2);
            simulation.await(heir.call(vertx -> sessions(vertx).compose(map -> map.put("author", "guest"))));
            simulation.sleep(Duration.ofSeconds(20));

            assertThat(atHeir).isEmpty();
            assertThat(keys(simulation, heir)).containsExactly("author");
            assertThat(keys(simulation, shop2)).containsExactly("user");
        });
    }

    private static List<String> consume(Simulation simulation, Member member) {
        List<String> received = new ArrayList<>();
        simulation.await(member.call(vertx -> vertx.eventBus()
                .<String>consumer("news", message -> received.add(message.body()))
                .completion()));
        return received;
    }

    private static void publish(Simulation simulation, Member member) {
        simulation.await(
                member.call(vertx -> Future.succeededFuture(vertx.eventBus().publish("news", "secret"))));
        simulation.sleep(Duration.ofMillis(20));
    }

    private static Future<AsyncMap<String, String>> sessions(Vertx vertx) {
        return vertx.sharedData().getAsyncMap("sessions");
    }

    private static Set<String> keys(Simulation simulation, Member member) {
        return simulation.await(member.call(vertx -> sessions(vertx).compose(AsyncMap::keys)));
    }

    /** The source fails, so each response of the heir asks for another lookup. */
    @Test
    void heirOfASeedCausesAtMostOneLookupASecond() {
        Simulation.run(6, simulation -> {
            Host reused = simulation.addHost("reused");
            Member first = new Application(simulation, "shop").start(reused, false);
            AtomicInteger calls = new AtomicInteger();
            Host host = simulation.addHost("other");
            Member other = host.startNode(new GossipNodeOptions()
                    .setListenAddress(host.gossipAddress())
                    .setGossipIntervalMillis(100)
                    .setSeedSource(vertx -> first.hasEnded()
                            ? Future.failedFuture("call " + calls.incrementAndGet())
                            : Future.succeededFuture(List.of(reused.gossipAddress()))));
            awaitCluster(simulation, first, other);
            simulation.sleep(Duration.ofSeconds(3));
            first.kill();

            new Application(simulation, "blog").start(reused, false);
            simulation.sleep(Duration.ofSeconds(30));

            // Five more are the retries of a member that is alone.
            assertThat(calls.get()).isBetween(20, 35);
        });
    }

    /** The seed has a new node id and contacts nobody. A name that never responds does not hold back its own. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartedOnlySeedIsFound(boolean isFromSource) {
        Simulation.run(3, simulation -> {
            Host seed = simulation.addHost("seed");
            Application shop = new Application(simulation, "shop");
            Member first = shop.start(seed, false);
            simulation.nameServer().delay("slow", Duration.ofMinutes(10));
            GossipNodeOptions options = new GossipNodeOptions().addSeedNode("slow:7280");
            AtomicInteger calls = new AtomicInteger();
            if (isFromSource) {
                options.setSeedSource(vertx -> {
                    calls.incrementAndGet();
                    return Future.succeededFuture(List.of(seed.gossipAddress()));
                });
            } else {
                options.addSeedNode("shop:7280");
            }
            Host host = simulation.addHost("other");
            Member other = host.startNode(options.setListenAddress(host.gossipAddress()));
            awaitCluster(simulation, first, other);
            first.kill();
            simulation.sleep(Duration.ofSeconds(20));

            Member second = shop.start(seed, false);
            simulation.sleep(Duration.ofSeconds(2));

            assertThat(List.of(live(simulation, other), live(simulation, second)))
                    .containsOnly(2);
            assertThat(calls.get()).isLessThan(10);
        });
    }

    /** A member joins only at an address that a lookup has just confirmed, so a late result must count as one. */
    @Test
    void memberJoinsThroughASourceThatIsAlwaysLate() {
        Simulation.run(3, simulation -> {
            Host seed = simulation.addHost("seed");
            Member first = new Application(simulation, "shop").start(seed, false);
            Host host = simulation.addHost("other");
            Member other = host.startNode(new GossipNodeOptions()
                    .setListenAddress(host.gossipAddress())
                    .setSeedSource(vertx -> vertx.timer(12_000).map(List.of(seed.gossipAddress()))));

            simulation.sleep(Duration.ofSeconds(60));

            assertThat(List.of(live(simulation, first), live(simulation, other)))
                    .containsOnly(2);
        });
    }

    /** The partition outlasts the dead-node grace period, so neither side knows a member of the other. */
    @Test
    void longPartitionHealsIfAllSeedsAreOnOneSideAndHaveBeenReplaced() {
        Simulation.run(4, simulation -> {
            Application shop = new Application(simulation, "shop");
            shop.options.setDeadNodeGraceMillis(60_000);
            Host seed = simulation.addHost("seed");
            Member first = shop.start(seed, false);
            Member far1 = simulation.addHost("far1").startNode(shop.options);
            Member far2 = simulation.addHost("far2").startNode(shop.options);
            awaitCluster(simulation, first, far1, far2);
            Fault partition = simulation.network().partition(List.of(seed));
            first.kill();
            Member second = shop.start(seed, false);
            simulation.sleep(Duration.ofSeconds(150));
            assertThat(known(simulation, far1)).hasSize(2);

            partition.end();
            simulation.sleep(Duration.ofSeconds(5));

            assertThat(Stream.of(second, far1, far2).map(member -> live(simulation, member)))
                    .containsOnly(3);
        });
    }

    private static void awaitCluster(Simulation simulation, Member... members) {
        for (Member member : members) {
            simulation.await(member.ready());
            for (int tries = 0; live(simulation, member) != members.length; tries++) {
                assertThat(tries).as("%s", simulation.timeline()).isLessThan(100);
                simulation.sleep(Duration.ofMillis(100));
            }
        }
    }

    private static int live(Simulation simulation, Member member) {
        return simulation
                .await(member.call(
                        vertx -> Objects.requireNonNull(member.node()).liveNodes()))
                .size();
    }

    /** Returns the node ids of all members, including dead ones. */
    private static List<String> known(Simulation simulation, Member member) {
        return simulation
                .await(member.call(
                        vertx -> Objects.requireNonNull(member.node()).withState(access -> access.snapshot())))
                .members()
                .stream()
                .map(known -> known.node().identity().nodeId())
                .toList();
    }

    private static long count(Simulation simulation, Member member) {
        return simulation.await(member.call(
                vertx -> vertx.sharedData().getCounter("visits").compose(counter -> counter.incrementAndGet())));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.junit.internal.simulation.Timeline;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs several processes with identical settings on each host, in virtual time. */
@Tag("slow")
class CopiesOnOneHostTest {
    private static final String SESSIONS = "vertx-web.sessions";

    @TempDir
    Path directory;

    @Test
    void fiveCopiesOnEachOfTwoHostsJoinAndTheLastCopyStillAnswersForTheSeed() {
        Simulation.run(1, simulation -> {
            Host near = simulation.addHost("near");
            Host far = simulation.addHost("far");
            GossipNodeOptions options = options("a", near);
            List<Member> members = copies(5, () -> near.startNode(options));
            members.addAll(copies(5, () -> far.startNode(options)));
            awaitCluster(simulation, members);

            assertThat(ports(members.subList(0, 5))).containsExactlyInAnyOrder(7280, 19580, 19581, 19582, 19583);
            assertThat(log(simulation))
                    .anyMatch(line -> line.contains(":19580/udp") && line.contains("7280 was in use"));

            for (int round = 0; round < 4; round++) {
                Member holder = holder(simulation, members, near);
                members.remove(holder);
                holder.kill();
                simulation.sleep(ofSeconds(4));
                members.add(simulation.addHost("late" + round).startNode(options));
                awaitCluster(simulation, members);
            }
        });
    }

    @Test
    void aCopyLeavesTheNextPortToAnotherClusterWhoseSeedRestarts() {
        Simulation.run(1, simulation -> {
            Host shared = simulation.addHost("shared");
            GossipNodeOptions shop = options("a", shared).setClusterId("shop");
            GossipNodeOptions billing =
                    options("b").addSeedNode(shared.address() + ":7281").setClusterId("billing");
            Member first = shared.startNode(shop);
            Member seed = shared.startNode(billing);
            Member remote = simulation.addHost("far").startNode(billing);
            awaitCluster(simulation, List.of(seed, remote));

            simulation.await(seed.stop());
            awaitCluster(simulation, List.of(first, shared.startNode(shop)));

            awaitCluster(simulation, List.of(shared.startNode(billing), remote));
        });
    }

    @Test
    void theFirstOfTenCopiesRestartsAfterAnotherHasTakenOverItsPort() {
        Simulation.run(1, simulation -> {
            Host near = simulation.addHost("near");
            GossipNodeOptions options = options("a", near);
            List<Member> members = copies(10, () -> near.startNode(options));
            awaitCluster(simulation, members);
            Member first = holder(simulation, members, near);
            members.remove(first);
            simulation.await(first.stop());
            simulation.sleep(ofSeconds(5));
            Member heir = holder(simulation, members, near);

            members.add(near.startNode(options));

            awaitCluster(simulation, members);
            assertThat(holder(simulation, members, near)).isSameAs(heir);
        });
    }

    /** Without a gap, the successor of the seed's process gets its port. With one, another copy has taken it over. */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 4"})
    void tenCopiesCreateOneGroupAndSurviveRestartsInAnyOrder(int seed, int gapSeconds) {
        restartInRandomOrder(seed, gapSeconds, 1);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "4, 1", "5, 2", "6, 4", "7, 0", "8, 1", "9, 2", "10, 4"})
    @Tag("long")
    void tenCopiesSurviveFurtherOrders(int seed, int gapSeconds) {
        restartInRandomOrder(seed, gapSeconds, 2);
    }

    private void restartInRandomOrder(int seed, int gapSeconds, int rounds) {
        Simulation.run(seed, simulation -> {
            Host near = simulation.addHost("near");
            Host far = simulation.addHost("far");
            GossipNodeOptions options = options("a", near).setExpectedMembers(10);
            List<Member> members = copies(5, () -> near.start(options));
            members.addAll(copies(5, () -> far.start(options)));
            awaitCluster(simulation, members);
            long count = 0;
            for (Member member : members) {
                assertThat(increment(simulation, member)).isEqualTo(++count);
            }
            simulation.await(members.get(0)
                    .call(vertx ->
                            vertx.sharedData().getAsyncMap(SESSIONS).compose(map -> map.put("session", "user"))));
            Random random = new Random(seed);

            for (int round = 0; round < rounds; round++) {
                Collections.shuffle(members, random);
                for (int i = 0; i < members.size(); i++) {
                    simulation.await(members.get(i).stop());
                    simulation.sleep(ofSeconds(gapSeconds));
                    Member successor = members.get(i).host().start(options);
                    members.set(i, successor);
                    simulation.await(successor.ready());
                    assertThat(increment(simulation, successor)).isEqualTo(++count);
                }
            }

            awaitCluster(simulation, members);
            for (Member member : members) {
                Future<Integer> sessions = member.call(
                        vertx -> vertx.sharedData().getAsyncMap(SESSIONS).compose(AsyncMap::size));
                assertThat(simulation.await(sessions)).isEqualTo(1);
                assertThat(increment(simulation, member)).isEqualTo(++count);
            }
        });
    }

    /** The strict hold counts no mere reply, and the bootstrap waits for every seed without a limit. */
    @Test
    void theHoldAndTheBootstrapCountASeedWhosePortWasTakenOver() {
        Simulation.run(1, simulation -> {
            Host near = simulation.addHost("near");
            GossipNodeOptions options = options("a", near).setExpectedMembers(3).setStartHold(StartHold.STRICT);
            Member first = near.startNode(options("a", near));
            simulation.await(first.ready());
            first.pause();
            Member copy = near.start(options);
            Member remote = simulation.addHost("far").start(options);
            simulation.sleep(ofSeconds(40));
            assertThat(List.of(copy, remote)).noneMatch(member -> member.ready().isComplete());

            first.kill();

            awaitCluster(simulation, List.of(copy, remote));
            assertThat(increment(simulation, copy)).isEqualTo(1);
            assertThat(increment(simulation, remote)).isEqualTo(2);
        });
    }

    /** Only a datagram from the seed's own address tells a member that its secret is wrong. */
    @Test
    void aCopyThatAnswersForTheSeedHoldsAMemberWithAWrongSecret() {
        Simulation.run(1, simulation -> {
            Host near = simulation.addHost("near");
            Host far = simulation.addHost("far");
            Member first = near.start(options("a", near, far));
            simulation.await(first.ready());
            Member copy = near.start(options("a", near, far));
            simulation.await(copy.ready());
            simulation.await(first.stop());
            simulation.sleep(ofSeconds(4));

            Member wrong = far.start(options("b", near, far));
            simulation.sleep(ofSeconds(60));

            assertThat(wrong.ready().isComplete()).isFalse();
            assertThat(log(simulation)).anyMatch(line -> line.contains("use another secret"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-id", "advertise-addr", "gossip-addr", "peer-port"})
    void aSettingThatOnlyOneProcessCanHaveStopsTheCopy(String key) {
        Simulation.run(1, simulation -> {
            Host near = simulation.addHost("near");
            GossipNodeOptions options = options("a", near);
            switch (key) {
                case "node-id" -> options.setNodeId("one");
                case "advertise-addr" -> options.setAdvertiseAddress(near.gossipAddress());
                case "gossip-addr" -> options.setListenAddress(near.gossipAddress());
                default -> options.setPeerPort(7281);
            }
            simulation.await(near.start(options).ready());

            Member copy = near.start(options);
            simulation.await(copy.ready()::isComplete);

            assertThat(copy.ready().cause()).isInstanceOf(BindException.class).hasMessageContaining(key);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1:7280", "127.0.0.1:10000"})
    void copiesOnTheLoopbackFindEachOtherAlsoAfterARestartOfTheFirst(String seed) {
        Simulation.run(1, simulation -> {
            Host laptop = simulation.addHost("laptop");
            GossipNodeOptions options =
                    new GossipNodeOptions().setSeedNodes(seed.isEmpty() ? List.of() : List.of(seed));
            List<Member> members = copies(3, () -> laptop.startNode(options));
            awaitCluster(simulation, members);
            assertThat(ports(members)).containsExactlyInAnyOrder(10_000, 10_001, 10_002);

            int first = ports(members).indexOf(10_000);
            simulation.await(members.get(first).stop());
            members.set(first, laptop.startNode(options));

            awaitCluster(simulation, members);
        });
    }

    @Test
    void theDefaultHttpPortGivesWayToOtherProcessesAndToOtherServersOfTheProcess() {
        Simulation.run(1, simulation -> {
            Host laptop = simulation.addHost("laptop");
            Member first = started(simulation, laptop);
            Member second = started(simulation, laptop);
            GossipWebOptions other = new GossipWebOptions().setAddressPrefix("other");

            assertThat(deploy(simulation, first, new GossipWebOptions()).result())
                    .isEqualTo(10_000);
            assertThat(deploy(simulation, first, other).result()).isEqualTo(10_001);
            assertThat(deploy(simulation, second, new GossipWebOptions().setPort(10_000))
                            .cause())
                    .hasCauseInstanceOf(BindException.class);
            assertThat(deploy(simulation, second, new GossipWebOptions().setHost("127.0.0.1"))
                            .cause())
                    .hasCauseInstanceOf(BindException.class);

            List<GossipWebVerticle> instances = new ArrayList<>();
            Supplier<GossipWebVerticle> instance = () -> {
                instances.add(new GossipWebVerticle(new GossipWebOptions()));
                return instances.get(instances.size() - 1);
            };
            simulation.await(
                    second.call(vertx -> vertx.deployVerticle(instance, new DeploymentOptions().setInstances(3))));
            assertThat(instances).map(GossipWebVerticle::actualPort).containsExactly(10_002, 10_002, 10_002);
        });
    }

    @Test
    void aMemberAnnouncesItsSpareHttpPortWhileItListensThere() {
        Simulation.run(1, simulation -> {
            Host laptop = simulation.addHost("laptop");
            deploy(simulation, started(simulation, laptop), new GossipWebOptions());
            Member copy = started(simulation, laptop);
            GossipVerticle member = new GossipVerticle();
            String web = simulation.await(
                    copy.call(vertx -> vertx.deployVerticle(new GossipWebVerticle(new GossipWebOptions()))));
            simulation.await(copy.call(vertx -> vertx.deployVerticle(member)));
            simulation.sleep(ofSeconds(2));
            assertThat(announced(member.node(), ReservedKeys.HTTP_SPARE)).isEqualTo("127.0.0.1:10001");

            simulation.await(copy.call(vertx -> vertx.undeploy(web)));
            simulation.sleep(ofSeconds(2));

            assertThat(announced(member.node(), ReservedKeys.HTTP_SPARE)).isNull();
        });
    }

    private GossipNodeOptions options(String secret, Host... seeds) {
        try {
            Path file = Files.writeString(directory.resolve(secret), ("0123456789abcde" + secret).repeat(4));
            return new GossipNodeOptions()
                    .setSecretFile(file.toString())
                    .setSeedNodes(Stream.of(seeds).map(Host::gossipAddress).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Member> copies(int count, Supplier<Member> start) {
        return new ArrayList<>(Stream.generate(start).limit(count).toList());
    }

    private static Member started(Simulation simulation, Host host) {
        Member member = host.startVertx();
        simulation.await(member.ready());
        return member;
    }

    /** {@return the completed deployment, with the bound port} */
    private static Future<Integer> deploy(Simulation simulation, Member member, GossipWebOptions options) {
        GossipWebVerticle web = new GossipWebVerticle(options);
        Future<Integer> port = member.call(vertx -> vertx.deployVerticle(web).map(id -> web.actualPort()));
        simulation.await(port::isComplete);
        return port;
    }

    /** Waits until each member has started, and lists exactly these as live. */
    private static void awaitCluster(Simulation simulation, List<Member> members) {
        members.forEach(member -> simulation.await(member.ready()));
        Set<NodeIdentity> all =
                members.stream().map(member -> node(member).self()).collect(Collectors.toSet());
        Predicate<Member> seesAll =
                member -> Set.copyOf(simulation.await(node(member).liveNodes())).equals(all);
        for (int i = 0; i < 20 && !members.stream().allMatch(seesAll); i++) {
            simulation.sleep(ofSeconds(1));
        }
        assertThat(members).as(() -> simulation.timeline().toString()).allMatch(seesAll);
    }

    /** {@return the one member that has the seed's address, or has taken over its port} */
    private static Member holder(Simulation simulation, List<Member> members, Host host) {
        GossipAddress seed = GossipAddress.parse(host.gossipAddress());
        List<Member> holders = members.stream()
                .filter(member -> node(member).listenAddress().equals(seed)
                        || "7280".equals(announced(node(member), ReservedKeys.SEED_PORTS)))
                .toList();
        assertThat(holders).as(() -> simulation.timeline().toString()).hasSize(1);
        return holders.get(0);
    }

    private static @Nullable String announced(GossipNode node, String key) {
        return NodeInternals.of(node)
                .members()
                .liveAt(node.self().gossipAddress())
                .findFirst()
                .orElseThrow()
                .announced(key);
    }

    private static List<Integer> ports(List<Member> members) {
        return members.stream()
                .map(member -> node(member).listenAddress().port())
                .toList();
    }

    private static GossipNode node(Member member) {
        return Objects.requireNonNull(member.node());
    }

    private static List<String> log(Simulation simulation) {
        return simulation.timeline().entries().stream()
                .map(Timeline.Entry::text)
                .toList();
    }

    private static long increment(Simulation simulation, Member member) {
        return simulation.await(
                member.call(vertx -> vertx.sharedData().getCounter("counter").compose(Counter::incrementAndGet)));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Future;
import io.vertx.core.datagram.DatagramSocket;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections among nodes without a cluster manager, on the loopback of one host. {@code ConsistentDataIT} has a real run of each case. */
class PlainNodeGroupTest {
    private static final String FIRST = "127.0.0.1:7000";

    private record Node(Simulation simulation, Member member, Future<ConsistentData> data) {
        /** Does not wait for the start. */
        static Node launch(Simulation simulation, Host host, GossipNodeOptions options) {
            Member member = host.startNode(options);
            return new Node(
                    simulation,
                    member,
                    member.ready()
                            .compose(ready ->
                                    member.call(vertx -> ConsistentData.join(Objects.requireNonNull(member.node())))));
        }

        <T> Future<T> submit(Function<ConsistentData, Future<T>> code) {
            return data.compose(joined -> member.call(vertx -> code.apply(joined)));
        }

        long increment() {
            return simulation.await(submit(joined -> joined.counter("c").incrementAndGet()));
        }

        GroupStatus status() {
            return simulation.await(submit(ConsistentData::status));
        }

        GroupStatus until(Predicate<GroupStatus> condition) {
            for (int i = 0; !condition.test(status()); i++) {
                assertThat(i).as("tenths of a second until %s", status()).isLessThan(300);
                simulation.sleep(ofMillis(100));
            }
            return status();
        }
    }

    /** The first node has no seed node, and is that of the others. */
    private static GossipNodeOptions options(int number) {
        return new GossipNodeOptions()
                .setListenAddress("127.0.0.1:" + (7000 + 10 * number))
                .setGossipIntervalMillis(100)
                .setSeedNodes(number == 0 ? List.of() : List.of(FIRST));
    }

    @ParameterizedTest(name = "graceful leave and liveness connection: {0}")
    @ValueSource(booleans = {true, false})
    void rejoinsTheExistingGroupWhenTheSeedlessMemberIsRestarted(boolean isGraceful) {
        Simulation.run(1, simulation -> {
            Host host = simulation.addHost("host");
            // Gossip rounds are so rare that the restarted member cannot learn of the group from them.
            Function<Integer, Node> launch = number -> Node.launch(
                    simulation,
                    host,
                    options(number)
                            .setExpectedMembers(1)
                            .setLifeLine(isGraceful)
                            .setGossipIntervalMillis(3_000));
            Node first = launch.apply(0);
            first.increment();
            simulation.await(launch.apply(1).data());
            String group = launch.apply(2)
                    .until(status -> status.isVoter() && status.voters().size() == 3)
                    .group();

            if (isGraceful) {
                simulation.await(first.member().stop());
            } else {
                first.member().kill();
            }
            Node again = launch.apply(0);

            assertThat(again.until(status -> status.group() != null).group()).isEqualTo(group);
            again.until(GroupStatus::isVoter);
            assertThat(again.increment()).isEqualTo(2);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NONE"})
    void bootstrapsOnlyWhenTheSilentLoopbackSeedHasClosedItsPort(Tolerance tolerance) {
        Simulation.run(1, simulation -> {
            Host host = simulation.addHost("host");
            Member stranger = host.startVertx();
            simulation.await(stranger.ready());
            DatagramSocket silent = simulation.await(
                    stranger.call(vertx -> vertx.createDatagramSocket().listen(9000, "127.0.0.1")));
            String seed = "127.0.0.1:9000";
            Node first = Node.launch(
                    simulation,
                    host,
                    tolerance.applyTo(options(0)).addSeedNode(seed).setExpectedMembers(3));
            Node.launch(
                    simulation,
                    host,
                    tolerance.applyTo(options(1)).addSeedNode(seed).setExpectedMembers(3));

            Future<Long> read = first.submit(data -> data.counter("c").get());
            if (tolerance == Tolerance.NONE) {
                simulation.await(read::isComplete);
                assertThat(read.cause()).hasMessageContaining("not bootstrapped");
            } else {
                simulation.sleep(ofSeconds(10));
                assertThat(read.isComplete()).as("it waits for the bootstrap").isFalse();
            }
            assertThat(first.status().trouble()).contains(seed);

            simulation.await(stranger.call(vertx -> silent.close()));
            first.until(status -> status.trouble() == null);
            if (tolerance == Tolerance.FULL) {
                assertThat(simulation.await(read)).isZero();
            }
            assertThat(first.increment()).isOne();
        });
    }

    @Test
    void handsOverWhenItsNodeIsClosed() {
        Simulation.run(1, simulation -> {
            Host host = simulation.addHost("host");
            Node first = Node.launch(simulation, host, options(0).setExpectedMembers(2));
            Node second = Node.launch(simulation, host, options(1).setExpectedMembers(2));
            first.until(status -> status.trouble() == null);
            first.increment();

            simulation.await(first.member()
                    .call(vertx -> Objects.requireNonNull(first.member().node()).close()));

            assertThat(second.increment()).isEqualTo(2);
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void bootstrapsOneGroupWhenMembersStartSimultaneously(long randomSeed) {
        Simulation.run(randomSeed, simulation -> {
            Host host = simulation.addHost("host");
            simulation.await(host.startNode(options(0)).ready());

            List<Node> nodes = IntStream.rangeClosed(1, 3)
                    .mapToObj(number ->
                            Node.launch(simulation, host, options(number).setExpectedMembers(3)))
                    .toList();

            for (int i = 0; i < 3; i++) {
                assertThat(nodes.get(i).until(status -> status.leader() != null).group())
                        .isEqualTo(nodes.get(0).status().group());
                assertThat(nodes.get(i).increment()).isEqualTo(i + 1);
            }
        });
    }
}

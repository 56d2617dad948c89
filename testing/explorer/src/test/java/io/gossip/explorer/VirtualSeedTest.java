/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ProtocolChoice;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The seed is a load balancer that keeps each port of a client at one backend, as a Service with a cluster IP does. */
@Tag("slow")
class VirtualSeedTest {
    @TempDir
    Path directory;

    /** The name {@code members} resolves to the balancer. It chooses the backends of the gossip ports by a rule, and others at random. */
    private static final class Service {
        final Host front;
        final List<Host> hosts;
        int newFlows;

        Service(Simulation simulation, int size, IntUnaryOperator backendOfMember) {
            front = simulation.addHost("balancer");
            hosts = IntStream.range(0, size)
                    .mapToObj(i -> simulation.addHost("m" + i))
                    .toList();
            List<String> addresses = hosts.stream().map(Host::gossipAddress).toList();
            SplittableRandom random = simulation.random("backends");
            simulation.nameServer().put("members", () -> List.of(front));
            simulation.network().balanceGossip(front, client -> {
                int member = addresses.indexOf(client.getAddress().getHostAddress() + ":" + client.getPort());
                newFlows += member < 0 ? 1 : 0;
                return hosts.get(member < 0 ? random.nextInt(size) : backendOfMember.applyAsInt(member));
            });
        }

        List<Member> startNodes(GossipNodeOptions options) {
            return hosts.stream().map(host -> host.startNode(options)).toList();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void twoPairsMeetWithinAMinute(boolean hasSecret, boolean isNamed) {
        Simulation.run(1, simulation -> {
            Service service = new Service(simulation, 4, member -> member ^ 1);
            GossipNodeOptions options = options(hasSecret, isNamed ? "members:7280" : service.front.gossipAddress());

            awaitCluster(simulation, service.startNodes(options));
        });
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 2", "true, 10", "false, 10"})
    void membersThatAreRoutedToThemselvesMeetWithinAMinute(boolean hasSecret, int size) {
        Simulation.run(1, simulation -> {
            Service service = new Service(simulation, size, member -> member);

            awaitCluster(simulation, service.startNodes(options(hasSecret, "members:7280")));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void anyRoutingOfTwoToTenMembersEndsInOneCluster(boolean hasSecret) {
        for (int run = 0; run < 45; run++) {
            int size = 2 + run % 9;
            int part = 1 + run / 9;
            Simulation.run(run, simulation -> {
                Service service = new Service(simulation, size, member -> member / part * part);

                awaitCluster(simulation, service.startNodes(options(hasSecret, "members:7280")));
            });
        }
    }

    @Test
    void membersMeetAlthoughTheirPortsLeadToABackendThatIsDown() {
        Simulation.run(1, simulation -> {
            Service service = new Service(simulation, 3, member -> 2);
            GossipNodeOptions options = options(true, "members:7280");

            awaitCluster(
                    simulation,
                    List.of(
                            service.hosts.get(0).startNode(options),
                            service.hosts.get(1).startNode(options)));
        });
    }

    /** Like Rust members, those of the second pair read only V0, and never leave the pair by themselves. */
    @Test
    void aPairFindsMembersThatOpenNoNewPort() {
        Simulation.run(1, simulation -> {
            Service service = new Service(simulation, 4, member -> member ^ 1);
            GossipNodeOptions passive =
                    options(false, service.hosts.get(2).gossipAddress()).setProtocolVersion(ProtocolChoice.V0);
            List<Member> members = new ArrayList<>();
            for (Host host : service.hosts) {
                members.add(host.startNode(members.size() < 2 ? options(false, "members:7280") : passive));
            }

            awaitCluster(simulation, members);
        });
    }

    /** The group is created only while the seed address answers, which it never does at these gossip ports. */
    @Test
    void clusterManagersThatAreRoutedToThemselvesCreateOneGroup() {
        Simulation.run(1, simulation -> {
            Service service = new Service(simulation, 3, member -> member);
            GossipNodeOptions options = options(true, "members:7280").setExpectedMembers(3);
            List<Member> members =
                    service.hosts.stream().map(host -> host.start(options)).toList();
            awaitCluster(simulation, members);

            long count = 0;
            for (Member member : members) {
                long value = simulation.await(member.call(
                        vertx -> vertx.sharedData().getCounter("counter").compose(Counter::incrementAndGet)));
                assertThat(value).isEqualTo(++count);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10})
    void anIdleClusterOfAnySizeOpensAboutOneFlowInTwoSecondsAndFetchesNoKeys(int size) {
        Simulation.run(1, simulation -> {
            Service service = new Service(simulation, size, member -> member == 0 ? 1 : 0);
            List<Member> members = service.startNodes(options(true, "members:7280"));
            awaitCluster(simulation, members);
            long withoutKey = bytesSentIn(simulation, ofMinutes(1));
            simulation.await(node(members.get(0)).withState(state -> state.set("large", "x".repeat(30_000))));
            simulation.sleep(ofSeconds(5));
            service.newFlows = 0;

            long withKey = bytesSentIn(simulation, ofMinutes(1));

            assertThat(service.newFlows).isBetween(15, 45);
            assertThat(withKey - withoutKey).isLessThan(90_000);
            assertThat(service.hosts).allMatch(host -> host.udpSocketCount() <= 3);
        });
    }

    @Test
    void aSeedThatAMemberHasOrHadCostsNoSocket() {
        Simulation.run(1, simulation -> {
            Host first = simulation.addHost("first");
            Host second = simulation.addHost("second");
            GossipNodeOptions options = options(true, first.gossipAddress());
            Member early = second.startNode(options);
            simulation.await(() -> second.udpSocketCount() == 2);
            Member seed = first.startNode(options);
            awaitCluster(simulation, List.of(seed, early));

            assertThat(simulation.runUntil(() -> second.udpSocketCount() > 1, ofSeconds(20)))
                    .isFalse();
            seed.kill();
            assertThat(simulation.runUntil(() -> second.udpSocketCount() > 1, ofSeconds(20)))
                    .isFalse();
        });
    }

    /** The members keep the address while their lookups fail, and new flows lead to another application with the same secret. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aClusterThatInheritsTheVirtualAddressStaysApart(int size) {
        Simulation.run(1, simulation -> {
            Host front = simulation.addHost("balancer");
            Host other = simulation.addHost("other");
            List<Host> hosts = IntStream.range(0, size)
                    .mapToObj(i -> simulation.addHost("m" + i))
                    .toList();
            List<Host> backend = new ArrayList<>(hosts);
            simulation.network().balanceGossip(front, client -> backend.getFirst());
            simulation.nameServer().put("members", () -> List.of(front));
            List<Member> members = hosts.stream()
                    .map(host -> host.startNode(options(true, "members:7280")))
                    .toList();
            Member stranger = other.startNode(options(true, other.gossipAddress()));
            awaitCluster(simulation, members);

            simulation.nameServer().fail("members");
            simulation.sleep(ofSeconds(3));
            backend.addFirst(other);
            simulation.sleep(ofMinutes(2));

            assertThat(live(simulation, stranger)).isOne();
            assertThat(members).allMatch(member -> live(simulation, member) == size);
        });
    }

    private GossipNodeOptions options(boolean hasSecret, String seed) {
        GossipNodeOptions options = new GossipNodeOptions().addSeedNode(seed);
        try {
            return hasSecret
                    ? options.setSecretFile(Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4))
                            .toString())
                    : options.setPlain(PlainDatagrams.SEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for up to a minute, until each member has started and lists all as live. */
    private static void awaitCluster(Simulation simulation, List<Member> members) {
        for (int second = 0; second < 60 && !isCluster(simulation, members); second++) {
            simulation.sleep(ofSeconds(1));
        }
        assertThat(isCluster(simulation, members))
                .as(() -> simulation.timeline().toString())
                .isTrue();
    }

    private static boolean isCluster(Simulation simulation, List<Member> members) {
        return members.stream()
                .allMatch(member -> member.ready().succeeded() && live(simulation, member) == members.size());
    }

    private static long bytesSentIn(Simulation simulation, Duration time) {
        long before = simulation.network().sentBytes();
        simulation.sleep(time);
        return simulation.network().sentBytes() - before;
    }

    private static int live(Simulation simulation, Member member) {
        return simulation.await(node(member).liveNodes()).size();
    }

    private static GossipNode node(Member member) {
        return requireNonNull(member.node());
    }
}

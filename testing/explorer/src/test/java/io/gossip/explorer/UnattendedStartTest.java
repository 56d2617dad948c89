/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the default hold lets the usual clusters start without an operator. Each test prints its virtual time until all are ready. */
@Tag("slow")
class UnattendedStartTest {
    @ParameterizedTest
    @CsvSource({"true, 1", "false, 35"})
    void aFirstDeployment(boolean publishesUnready, int limitSeconds) {
        run(publishesUnready, platform -> {
            platform.assertReady("first deployment", limitSeconds, () -> platform.add(3));
            platform.assertConsistentDataWorks();
        });
    }

    @ParameterizedTest
    @CsvSource({"true, 5", "false, 35"})
    void aStatefulSetThatWaitsForEachPod(boolean publishesUnready, int limitSeconds) {
        run(publishesUnready, platform -> {
            platform.options.setConsistentDataDir("/data");
            platform.assertReady("ordered start", limitSeconds, () -> {
                for (int pod = 0; pod < 3; pod++) {
                    platform.add(1);
                    platform.awaitReady();
                }
            });
            platform.assertConsistentDataWorks();
        });
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 1", "true, 30, 35", "false, 0, 35", "false, 30, 65"})
    void aRestartOfAllMembersAtNewAddresses(boolean publishesUnready, int staleSeconds, int limitSeconds) {
        run(publishesUnready, platform -> {
            platform.add(3);
            platform.awaitReady();
            platform.assertConsistentDataWorks();
            platform.members.forEach(member -> platform.stale.add(member.host()));
            platform.stale.forEach(Host::powerOff);
            platform.members.clear();
            platform.simulation.after(ofSeconds(staleSeconds), platform.stale::clear);

            platform.assertReady(
                    "restart, old addresses listed for " + staleSeconds + " s", limitSeconds, () -> platform.add(3));
            platform.assertConsistentDataWorks();
        });
    }

    @ParameterizedTest
    @CsvSource({"true, 4", "false, 35"})
    void oneReplica(boolean publishesUnready, int limitSeconds) {
        run(publishesUnready, platform -> {
            platform.assertReady("one replica", limitSeconds, () -> platform.add(1));
        });
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "1, 3", "1, 1"})
    void aFirstDeploymentWithAPlainNodeAsItsSeed(int podsAtOnce, int steps) {
        run(true, platform -> {
            Host seed = platform.newHost();
            platform.options.setSeedNodes(List.of(seed.gossipAddress()));
            platform.simulation.await(seed.startNode(new GossipNodeOptions(platform.options).setExpectedMembers(null))
                    .ready());

            platform.assertReady(steps + " times " + podsAtOnce + " beside a plain seed", 4, () -> {
                for (int step = 0; step < steps; step++) {
                    platform.add(podsAtOnce);
                    platform.awaitReady();
                }
            });
            if (platform.members.size() > 1) {
                platform.assertConsistentDataWorks();
            }
        });
    }

    /** The name of the plain node has no address until that is ready, and the member has started meanwhile. */
    @Test
    void oneReplicaBeforeItsPlainSeedIsListed() {
        run(false, platform -> {
            Host seed = platform.newHost();
            platform.simulation.after(ofSeconds(10), () -> {
                seed.startNode(new GossipNodeOptions(platform.options).setExpectedMembers(null));
                platform.stale.add(seed);
            });

            platform.assertReady("one replica, late plain seed", 20, () -> platform.add(1));
        });
    }

    @Test
    void oneReplicaWhoseSeedNameAlsoListsALiteMember() {
        run(true, platform -> {
            Host worker = platform.newHost();
            platform.stale.add(worker);
            worker.start(new GossipNodeOptions(platform.options).setLiteMember(true));

            platform.assertReady("one replica and a lite member", 4, () -> platform.add(1));
        });
    }

    @ParameterizedTest
    @CsvSource({"false,", "true, REFUSE", "true, ACCEPT", "true, SEND"})
    void oneReplicaThatALoadBalancerLeadsToItself(
            boolean hasSecret, @Nullable PlainDatagrams plain, @TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
        run(true, platform -> {
            Host balancer = platform.newHost();
            Host host = platform.newHost();
            platform.simulation.network().forwardGossip(balancer, host);
            platform.options
                    .setSeedNodes(List.of(balancer.gossipAddress()))
                    .setSecretFile(hasSecret ? secret.toString() : null)
                    .setPlain(plain);

            platform.assertReady("one replica behind a load balancer", 36, () -> platform.start(host));
        });
    }

    @ParameterizedTest
    @CsvSource({"false, 4", "true, 35"})
    void theLastOfTwoHostsWithoutExpectedMembers(boolean isOtherOff, int limitSeconds) {
        run(true, platform -> {
            List<Host> hosts = platform.listHosts(2);
            platform.options.setExpectedMembers(null);
            hosts.forEach(platform::start);
            platform.awaitReady();
            platform.members.forEach(member -> platform.simulation.await(member.stop()));
            platform.members.clear();
            if (isOtherOff) {
                hosts.get(0).powerOff();
            }

            platform.assertReady("the last of two hosts", limitSeconds, () -> platform.start(hosts.get(1)));
        });
    }

    /** The list keeps the addresses of the first start, so two of the three are silent. */
    @Test
    void aDurableGroupTwoOfWhoseVotersHaveNewAddresses() {
        run(true, platform -> {
            List<Host> hosts = platform.listHosts(3);
            platform.options.setConsistentDataDir("/data");
            hosts.forEach(platform::start);
            platform.awaitReady();
            platform.assertConsistentDataWorks();
            platform.simulation.sleep(ofSeconds(2));
            hosts.forEach(Host::powerOff);
            platform.members.clear();

            platform.assertReady("two voters at new addresses", 15, () -> {
                platform.start(hosts.get(0));
                for (Host former : hosts.subList(1, 3)) {
                    Host host = platform.newHost();
                    former.disk().moveTo(host);
                    platform.start(host);
                }
            });
            assertThat(platform.increment()).isEqualTo(2);
        });
    }

    @Test
    void aStaticListWithOneOfThreeHostsOff() {
        run(true, platform -> {
            List<Host> hosts = platform.listHosts(3);
            hosts.get(2).powerOff();

            platform.assertReady("static list", 4, () -> hosts.subList(0, 2).forEach(platform::start));
        });
    }

    @Test
    void aLaptopWithoutANetwork() {
        run(true, platform -> {
            Host laptop = platform.newHost();
            laptop.loseAddress();
            platform.options.setSeedNodes(List.of()).setExpectedMembers(1);

            platform.assertReady("laptop", 4, () -> platform.start(laptop));
            platform.assertConsistentDataWorks();
        });
    }

    @Test
    void aLaptopOnWhichOneOfThreeListedMembersRuns() {
        run(true, platform -> {
            platform.options.setSeedNodes(List.of("127.0.0.1:7280", "127.0.0.1:7281", "127.0.0.1:7282"));

            platform.assertReady("laptop, one of three", 4, () -> platform.add(1));
        });
    }

    private static void run(boolean publishesUnready, Consumer<Platform> body) {
        Simulation.run(1, simulation -> body.accept(new Platform(simulation, publishesUnready)));
    }

    private static boolean isReady(Member member) {
        return member.ready().succeeded() && Health.isReady(Health.problems(Objects.requireNonNull(member.node())));
    }

    /** Each process has a new address, and one name lists them, like a headless Service. */
    private static final class Platform {
        final Simulation simulation;
        final GossipNodeOptions options =
                new GossipNodeOptions().setExpectedMembers(3).addSeedNode("members.test:7280");
        final List<Member> members = new ArrayList<>();
        final List<Host> stale = new ArrayList<>();
        private final boolean publishesUnready;
        private int hosts;

        Platform(Simulation simulation, boolean publishesUnready) {
            this.simulation = simulation;
            this.publishesUnready = publishesUnready;
            simulation.nameServer().put("members.test", this::listed);
        }

        private List<Host> listed() {
            Stream<Host> current = members.stream()
                    .filter(member -> publishesUnready || member.ready().succeeded())
                    .map(Member::host);
            return Stream.concat(stale.stream(), current).toList();
        }

        Host newHost() {
            return simulation.addHost("m" + hosts++);
        }

        /** {@return new hosts, whose addresses are the seeds from now on} */
        List<Host> listHosts(int count) {
            List<Host> listed = Stream.generate(this::newHost).limit(count).toList();
            options.setSeedNodes(listed.stream().map(Host::gossipAddress).toList());
            return listed;
        }

        void add(int count) {
            IntStream.range(0, count).forEach(pod -> start(newHost()));
        }

        void start(Host host) {
            members.add(host.start(new GossipNodeOptions(options)));
        }

        void awaitReady() {
            for (int i = 0; i < 2_400 && !members.stream().allMatch(UnattendedStartTest::isReady); i++) {
                simulation.sleep(ofMillis(50));
            }
            assertThat(members).as(() -> simulation.timeline().toString()).allMatch(UnattendedStartTest::isReady);
        }

        void assertReady(String name, int limitSeconds, Runnable start) {
            long startNanos = simulation.nowNanos();
            start.run();
            awaitReady();
            double seconds = (simulation.nowNanos() - startNanos) / 1e9;
            System.out.println(name + (publishesUnready ? "" : ", only ready members listed") + ": " + seconds + " s");
            assertThat(seconds).isLessThan(limitSeconds);
        }

        void assertConsistentDataWorks() {
            assertThat(increment()).isEqualTo(1);
        }

        long increment() {
            Future<Long> number = members.get(0)
                    .call(vertx -> vertx.sharedData().getCounter("counter").compose(Counter::incrementAndGet));
            return simulation.await(number);
        }
    }
}

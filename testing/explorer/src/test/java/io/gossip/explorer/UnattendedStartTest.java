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
import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

    @Test
    void aStaticListWithOneOfThreeHostsOff() {
        run(true, platform -> {
            List<Host> hosts = Stream.generate(platform::newHost).limit(3).toList();
            platform.options.setSeedNodes(
                    hosts.stream().map(Host::gossipAddress).toList());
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
            Future<Long> number = members.get(0)
                    .call(vertx -> vertx.sharedData().getCounter("counter").compose(Counter::incrementAndGet));
            assertThat(simulation.await(number)).isEqualTo(1);
        }
    }
}

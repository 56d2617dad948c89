/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.Fault;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.shareddata.AsyncMap;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the faults of the simulation by what cluster managers with default settings make of them. */
class MemberTest {
    private static List<Member> cluster(Simulation simulation, UnaryOperator<GossipNodeOptions> settings) {
        List<Host> hosts = Stream.of("a", "b", "c").map(simulation::addHost).toList();
        simulation.nameServer().put("members.test", () -> hosts);
        List<Member> members = hosts.stream()
                .map(host -> host.start(settings.apply(new GossipNodeOptions().addSeedNode("members.test:7280"))))
                .toList();
        members.forEach(member -> simulation.await(member.ready()));
        simulation.sleep(ofSeconds(10));
        assertThat(members).allMatch(member -> size(member) == 3);
        return members;
    }

    private static void withCluster(BiConsumer<Simulation, List<Member>> test) {
        Simulation.run(1, simulation -> test.accept(simulation, cluster(simulation, options -> options)));
    }

    private static int size(Member member) {
        return member.reachable().size();
    }

    private static Future<AsyncMap<String, String>> map(Vertx vertx) {
        return vertx.sharedData().getAsyncMap("sessions");
    }

    private static void assertDataAndMessagesPass(Simulation simulation, Member from, Member to) {
        simulation.await(from.call(vertx -> map(vertx).compose(map -> map.put("user", "alice"))));
        simulation.await(to.call(vertx -> vertx.eventBus()
                .consumer("echo", message -> message.reply(message.body()))
                .completion()));

        String stored = simulation.await(to.call(vertx -> map(vertx).compose(map -> map.get("user"))));
        Message<String> reply =
                simulation.await(from.call(vertx -> vertx.eventBus().<String>request("echo", "hello")));

        assertThat(stored).isEqualTo("alice");
        assertThat(reply.body()).isEqualTo("hello");
    }

    @Test
    void membersShareMapsAndTheEventBusAndStopWithoutAWarning() {
        withCluster((simulation, members) -> {
            int formed = simulation.timeline().entries().size();
            assertDataAndMessagesPass(simulation, members.get(0), members.get(2));

            simulation.await(members.get(0).stop());
            simulation.sleep(ofMillis(100));

            assertThat(size(members.get(1))).isEqualTo(2);
            assertThat(simulation.timeline().entries().stream().skip(formed))
                    .isNotEmpty()
                    .allMatch(entry -> entry.level().equals(Level.INFO));
        });
    }

    @Test
    void randomReplyAddressesDoNotChangeTheOrderInWhichConsumersEnd() {
        assertThat(endsOfConsumersAfterRequests()).hasSize(100).isEqualTo(endsOfConsumersAfterRequests());
    }

    private static List<String> endsOfConsumersAfterRequests() {
        List<String> ended = new ArrayList<>();
        Simulation.run(1, simulation -> {
            Member member = simulation.addHost("a").start(new GossipNodeOptions());
            simulation.await(member.ready());
            simulation.await(member.call(vertx -> {
                // "Aa" and "BB" have the same hash code. A table that grows can reorder such neighbors.
                List<String> addresses = IntStream.range(0, 100)
                        .mapToObj(i -> i / 2 + (i % 2 == 0 ? "Aa" : "BB"))
                        .toList();
                addresses.forEach(address -> vertx.eventBus()
                        .localConsumer(address, message -> message.reply(""))
                        .endHandler(end -> ended.add(address)));
                return Future.all(IntStream.range(0, 500)
                        .mapToObj(i -> vertx.eventBus().request(addresses.getFirst(), ""))
                        .toList());
            }));
            simulation.await(member.stop());
        });
        return ended;
    }

    @Test
    void membersWithASecretUseEncryptionAndTls(@TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "q7Jr0mXw3ZkP9vTn5LsB2yHc8GdF4aUe6RiO1xMbWNk=\n");

        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, options -> options.setSecretFile(secret.toString()));

            assertDataAndMessagesPass(simulation, members.get(0), members.get(2));
        });
    }

    @Test
    void aKillIsNoticedAtOnceAndAPowerFailureOnlyByTheFailureDetector() {
        withCluster((simulation, members) -> {
            members.get(1).kill();
            members.get(2).host().powerOff();

            simulation.sleep(ofSeconds(1));
            assertThat(size(members.get(0))).isEqualTo(2);
            simulation.await(() -> size(members.get(0)) == 1);
        });
    }

    @Test
    void aMemberIsDeadWhileItIsPartitionedPausedSuspendedStalledOrBlocked() {
        withCluster((simulation, members) -> {
            Member victim = members.get(2);
            List<Supplier<Fault>> faults = List.of(
                    () -> simulation.network().partition(List.of(victim.host())),
                    victim::pause,
                    victim.host()::suspend,
                    victim::stallNode);
            for (Supplier<Fault> begin : faults) {
                Fault fault = begin.get();
                simulation.sleep(ofSeconds(60));
                assertThat(size(members.get(0))).isEqualTo(2);
                simulation.sleep(ofSeconds(30)); // node-left-delay
                assertThat(members.get(0).manager().getNodes()).hasSize(2);

                fault.end();
                simulation.sleep(ofSeconds(60));
                assertThat(members).allMatch(member -> size(member) == 3);
            }

            victim.host().block(Port.GOSSIP);
            simulation.await(() -> size(victim) == 1);
        });
    }

    @Test
    void aStalledApplicationWaitsWhileItsNodeStaysLive() {
        withCluster((simulation, members) -> {
            Fault stall = members.get(2).stallApplication();
            Future<Void> call = members.get(2).call(vertx -> Future.succeededFuture());

            simulation.sleep(ofSeconds(60));
            assertThat(call.isComplete()).isFalse();
            assertThat(size(members.get(0))).isEqualTo(3);

            stall.end();
            simulation.await(call);
        });
    }

    @Test
    void timersCountAPauseButNotASuspend() {
        withCluster((simulation, members) -> {
            Future<Void> paused = members.get(0).call(vertx -> vertx.timer(10_000));
            Future<Void> suspended = members.get(1).call(vertx -> vertx.timer(10_000));
            simulation.sleep(ofSeconds(1));
            members.get(0).pause().endAfter(ofSeconds(20));
            members.get(1).host().suspend().endAfter(ofSeconds(20));

            simulation.sleep(ofMillis(19_999));
            assertThat(paused.isComplete()).isFalse();
            simulation.sleep(ofSeconds(9));
            assertThat(paused.isComplete()).isTrue();
            assertThat(suspended.isComplete()).isFalse();
            simulation.sleep(ofMillis(10));
            assertThat(suspended.isComplete()).isTrue();
        });
    }

    @Test
    void aMemberReadsTheWallClockOfItsHost() {
        Simulation.run(1, simulation -> {
            Host host = simulation.addHost("a");
            long before = host.currentTimeMillis();
            host.jumpClock(Duration.ofHours(-1));

            Member member = host.startNode(new GossipNodeOptions());
            simulation.await(member.ready());

            assertThat(Objects.requireNonNull(member.node()).self().generation() - before)
                    .isBetween(-3_600_000L, -3_599_000L);
        });
    }

    @Test
    void aMemberFindsNobodyWhileItsSeedNameIsSlowOrFails() {
        withCluster((simulation, members) -> {
            GossipNodeOptions options = new GossipNodeOptions().addSeedNode("members.test:7280");
            Fault failure = simulation.nameServer().fail("members.test");
            simulation.addHost("d").start(options);
            simulation.sleep(ofSeconds(20));
            simulation.nameServer().delay("members.test", ofSeconds(100));
            failure.end();

            simulation.sleep(ofSeconds(99));
            assertThat(size(members.get(0))).isEqualTo(3);
            simulation.await(() -> size(members.get(0)) == 4);
        });
    }

    @Test
    void aFailedStartEndsTheProcessAndFailsItsCalls() {
        withCluster((simulation, members) -> {
            Host host = members.get(0).host();
            Member second = host.start(new GossipNodeOptions().setListenAddress(host.gossipAddress()));

            simulation.await(second.ended());

            assertThat(second.ready().cause()).isInstanceOf(BindException.class);
            assertThat(second.call(vertx -> Future.succeededFuture()).cause())
                    .isInstanceOf(IllegalStateException.class);
        });
    }

    @Test
    void aFinishedSimulationLeavesNothingInTheHeap() {
        WeakReference<Simulation> finished = Simulation.call(1, simulation -> {
            List<Member> members = cluster(simulation, options -> options);
            assertDataAndMessagesPass(simulation, members.get(0), members.get(1));
            members.get(0).kill();
            simulation.await(members.get(1).stop());
            return new WeakReference<>(simulation);
        });

        Waiting.until(
                () -> {
                    System.gc();
                    return finished.refersTo(null);
                },
                () -> "the simulation is still reachable");
    }

    @Test
    void theSameSeedGivesTheSameTraceAndAnotherSeedDoesNot() {
        Function<Simulation, Long> run = simulation -> {
            List<Member> members = cluster(simulation, options -> options);
            assertDataAndMessagesPass(simulation, members.get(0), members.get(1));
            members.forEach(member -> simulation.await(member.stop()));
            return simulation.trace();
        };

        assertThat(Simulation.call(7, run)).isEqualTo(Simulation.call(7, run)).isNotEqualTo(Simulation.call(8, run));
    }
}

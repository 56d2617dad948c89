/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.KeyedBus;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections adapt to slow members, and are otherwise as quick as without an operation timeout. */
@Tag("slow")
class ElectionTest {
    private static final int RUNS = Integer.getInteger("gossip.runs", 1);

    @ParameterizedTest
    @CsvSource({"1500, false", "3000, false", "3000, true"})
    void starvedMembersServeEveryOperationOnce(int longestPauseMillis, boolean isStarvedAtStart) {
        for (int seed = 1; seed <= RUNS; seed++) {
            DurableCluster.run(seed, cluster -> {
                List<Member> members = IntStream.range(0, 3)
                        .mapToObj(host -> cluster.launch(host, host))
                        .toList();
                cluster.sleep(isStarvedAtStart ? 0 : 10);
                for (Member member : members) {
                    starve(
                            cluster.simulation,
                            member,
                            cluster.simulation.random("cpu of " + member),
                            longestPauseMillis);
                }
                members.forEach(member -> cluster.simulation.await(member.ready()));

                assertCountsForTwoMinutes(cluster);
            });
        }
    }

    @Test
    void aGroupServesAtARoundTripAboveTheUsualElectionTimeout() {
        DurableCluster.run(cluster -> {
            cluster.form(3);

            IntStream.range(0, 3)
                    .forEach(host -> cluster.simulation.network().delay(cluster.host(host), ofMillis(350)));
            cluster.member(cluster.leader(0)).pause().endAfter(ofSeconds(2));

            assertCountsForTwoMinutes(cluster);
        });
    }

    /** The common pause aligns the timers of the followers, so that they miss the leader at the same moment. */
    @Test
    void aFailoverWithTheLongestElectionTimeoutEndsBeforeAHoldersOperationsFail() {
        for (int seed = 1; seed <= 3 * RUNS; seed++) {
            DurableCluster.run(seed, cluster -> {
                cluster.options.setConsistentDataDir(null);
                cluster.form(3);
                for (int alarm = 0; alarm < 4; alarm++) {
                    cluster.member(cluster.leader(0)).pause().endAfter(ofSeconds(3));
                    cluster.sleep(5);
                }
                IntStream.range(0, 3)
                        .forEach(host -> cluster.member(host).pause().endAfter(ofMillis(500)));
                cluster.sleep(2);
                int leader = cluster.leader(0);

                cluster.powerOff(leader);
                Future<Long> read = cluster.submit(
                        (leader + 1) % 3, data -> data.counter("counter").get());

                assertThat(cluster.simulation.runUntil(read::succeeded, ofSeconds(3)))
                        .as("an early failover")
                        .isFalse();
                assertThat(cluster.simulation.runUntil(read::succeeded, ofSeconds(2)))
                        .as("a failover within 5 s")
                        .isTrue();
            });
        }
    }

    private static void starve(Simulation simulation, Member member, SplittableRandom random, int longestMillis) {
        simulation.after(ofMillis(random.nextInt(20, 100)), () -> {
            if (!member.hasEnded()) {
                Fault pause = member.pause();
                simulation.after(ofMillis(random.nextInt(100, longestMillis)), () -> {
                    pause.end();
                    starve(simulation, member, random, longestMillis);
                });
            }
        });
    }

    private static void assertCountsForTwoMinutes(DurableCluster cluster) {
        List<Future<Long>> counts = new ArrayList<>();
        for (int second = 0; second < 120; second++) {
            counts.add(cluster.submit(second % 3, data -> data.counter("served").incrementAndGet()));
            cluster.sleep(1);
        }
        assertThat(counts.stream().map(cluster.simulation::await).sorted().toList())
                .isEqualTo(LongStream.rangeClosed(1, counts.size()).boxed().toList());
    }

    /** Each step restarts the leader, which is the worst order. The holder is a lite member, so that it never leads. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aLeadersCrashJustAfterARolloutCostsNoOtherMemberItsLock(boolean isDurable, boolean isGraceful) {
        DurableCluster.run(cluster -> {
            String directory = isDurable ? DurableCluster.DIRECTORY : null;
            cluster.options.setConsistentDataDir(directory);
            cluster.form(3);
            cluster.options.setLiteMember(true).setConsistentDataDir(null);
            cluster.start(3);
            cluster.options.setLiteMember(false).setConsistentDataDir(directory);
            int restarted = 0;
            for (int step = 0; step < 6; step++) {
                restarted = cluster.leader(restarted);
                if (isGraceful) {
                    cluster.stop(restarted);
                } else {
                    cluster.member(restarted).kill();
                }
                cluster.start(restarted);
                cluster.awaitVoters(restarted, 3);
            }
            GossipLock lock = cluster.call(3, data -> data.lock("job", ofSeconds(10)));

            cluster.powerOff(cluster.leader(restarted));

            Future<Long> write =
                    cluster.submit(3, data -> data.counter("counter").incrementAndGet());
            assertThat(cluster.simulation.runUntil(write::succeeded, ofSeconds(2)))
                    .as("a failover at the usual timeout")
                    .isTrue();
            cluster.sleep(10);
            assertThat(lock.lost().isComplete()).isFalse();
        });
    }

    @Test
    void keysSingletonsAndTheLeadershipLeaveALostMachineAsQuickly() {
        Map<String, Long> before = meanFailoverMillis(Tolerance.NO_WAITS);
        Map<String, Long> after = meanFailoverMillis(Tolerance.FULL);
        System.out.println("Failover in ms without an operation timeout: " + before + ", and with one: " + after);

        assertThat(after).hasSize(3);
        before.forEach((what, millis) -> assertThat(after.get(what)).as(what).isLessThanOrEqualTo(millis * 11 / 10));
    }

    private static Map<String, Long> meanFailoverMillis(Tolerance tolerance) {
        int runs = 8 * RUNS;
        Map<String, Long> sums = new TreeMap<>();
        for (int seed = 1; seed <= runs; seed++) {
            Simulation.call(seed, simulation -> failoverMillis(simulation, tolerance))
                    .forEach((what, millis) -> sums.merge(what, millis, Long::sum));
        }
        sums.replaceAll((what, sum) -> sum / runs);
        return sums;
    }

    /** Powers off a machine that leads, runs a singleton and owns a key. */
    private static Map<String, Long> failoverMillis(Simulation simulation, Tolerance tolerance) {
        SingletonCluster cluster = new SingletonCluster(simulation, 3, 1, tolerance.applyTo(new GossipNodeOptions()));
        Member lost = cluster.leader();
        Member other = cluster.follower();
        cluster.deploy(lost);
        simulation.await(() -> !cluster.running().isEmpty());
        cluster.deploy(other);
        consumeKeys(simulation, lost);
        KeyedBus bus = consumeKeys(simulation, other);
        simulation.sleep(ofSeconds(10));
        String key = IntStream.range(0, 100)
                .mapToObj(i -> "k" + i)
                .filter(candidate ->
                        bus.owner(candidate).orElseThrow().equals(lost.host().toString()))
                .findFirst()
                .orElseThrow();
        long startNanos = simulation.nowNanos();

        lost.host().powerOff();

        Future<Long> read =
                other.call(vertx -> ConsistentData.of(vertx).counter("c").get());
        Map<String, BooleanSupplier> moves = Map.of(
                "leadership", read::succeeded,
                "singleton", () -> !cluster.running().isEmpty(),
                "key", () -> bus.owner(key).orElseThrow().equals(other.host().toString()));
        Map<String, Long> millis = new TreeMap<>();
        simulation.await(() -> {
            moves.forEach((what, hasMoved) -> {
                if (hasMoved.getAsBoolean()) {
                    millis.putIfAbsent(what, (simulation.nowNanos() - startNanos) / 1_000_000);
                }
            });
            return millis.size() == moves.size();
        });
        return millis;
    }

    private static KeyedBus consumeKeys(Simulation simulation, Member member) {
        return simulation.await(member.call(vertx -> {
            KeyedBus bus = KeyedBus.create(vertx, "keys");
            return bus.consumer(message -> {}).completion().map(bus);
        }));
    }
}

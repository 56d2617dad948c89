/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.singleton;

import static io.gossip.consistent.internal.singleton.SingletonCluster.LEASE_MILLIS;
import static io.gossip.consistent.internal.singleton.SingletonCluster.LIMITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.singleton.SingletonCluster.Host;
import io.gossip.consistent.internal.singleton.SingletonCluster.Run;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Singletons in virtual time, with default settings. Unless a test says otherwise, stop() takes the whole stop margin. */
@SuppressWarnings({"FutureReturnValueIgnored", "NullAway.Init"}) // start sets the fields
@Tag("slow")
class SingletonSimulationTest {
    private static final List<String> ONE = List.of("job");
    private static final List<String> SIX = List.of("a", "b", "c", "d", "e", "f");

    private SingletonCluster cluster;
    private SimulatedWorld world;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("gossip.runs", 5));
    }

    private void start(long randomSeed, int members, List<String> names) {
        cluster = new SingletonCluster(randomSeed, members, names);
        world = cluster.world;
        world.run(world.random.nextLong(6_000, 7_000));
        assertThat(cluster.runs).hasSameSizeAs(names);
    }

    @AfterEach
    void instancesDidNotOverlap() {
        assertThat(cluster.violations).isEmpty();
        assertThat(world.bugs).isEmpty();
    }

    private long awaitNextStart(long sinceNanos) {
        int count = cluster.runs.size();
        world.runUntil(() -> cluster.runs.size() > count, 60_000);
        return TimeUnit.NANOSECONDS.toMillis(cluster.last().startNanos - sinceNanos);
    }

    /** Withdraws the other members, so that the singleton moves to the leader or to a follower, and adds them again. */
    private Host moveTo(boolean isLeader) {
        Host leader = cluster.leader();
        Host target = cluster.hosts().stream()
                .filter(host -> (host == leader) == isLeader)
                .findFirst()
                .orElseThrow();
        List<Host> others =
                cluster.hosts().stream().filter(host -> host != target).toList();
        others.forEach(host -> host.candidacyManager.remove("job"));
        world.run(3_000);
        others.forEach(host -> host.candidacyManager.add("job", LIMITS, token -> cluster.new Run("job", host, token)));
        world.run(2_000);
        assertThat(cluster.running()).extracting(run -> run.host).containsExactly(target);
        return target;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void failsOverWithinTheLeaseWithoutHelpFromGossip(long randomSeed) {
        for (String fault : List.of("kill", "freeze", "partition")) {
            for (boolean isLeader : new boolean[] {false, true}) {
                start(randomSeed, 5, ONE);
                Host holder = moveTo(isLeader);
                cluster.isGossipStalled = true;
                switch (fault) {
                    case "kill" -> world.kill(holder.machine);
                    case "freeze" -> holder.freeze(20_000);
                    default -> world.partition(List.of(holder.machine));
                }
                assertThat(awaitNextStart(holder.machine.nanoTime()))
                        .as("%s, leader: %s", fault, isLeader)
                        .isLessThanOrEqualTo(LEASE_MILLIS + (isLeader ? 2_000 : 500));
                instancesDidNotOverlap();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void failsOverALeaseAfterTheLastChangeOfTheLeader(long randomSeed) {
        start(randomSeed, 5, ONE);
        Host holder = moveTo(false);
        world.kill(holder.machine);
        world.run(3_000);

        cluster.leader().shutDown();

        assertThat(awaitNextStart(holder.machine.nanoTime())).isBetween(LEASE_MILLIS, LEASE_MILLIS + 2_000);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void handsOverRightAfterASlowStop(long randomSeed) {
        start(randomSeed, 3, ONE);
        moveTo(randomSeed % 2 == 0);
        Run first = cluster.last();
        first.host.stopMillis = 8_000;
        first.host.shutDown();
        world.runUntil(() -> !first.isRunning(), 9_000);
        assertThat(awaitNextStart(first.endNanos)).isBetween(0L, 200L);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void outlastsTheElectionOfALeader(long randomSeed) {
        start(randomSeed, 5, ONE);
        moveTo(false);
        Run run = cluster.last();
        if (randomSeed % 2 == 0) {
            world.kill(world.leader());
        } else {
            world.partition(List.of(world.leader()));
        }
        world.run(3 * LEASE_MILLIS);
        assertThat(run.isStopping).isFalse();
    }

    @Test
    void queuesAgainAfterALostLease() {
        start(1, 3, ONE);
        Host first = cluster.last().host;
        world.partition(List.of(first.machine));
        world.run(4 * LEASE_MILLIS);
        world.heal();
        world.run(LEASE_MILLIS);
        cluster.hosts().stream().filter(host -> host != first).forEach(host -> host.candidacyManager.close());
        world.run(2_000);
        assertThat(cluster.running()).extracting(run -> run.host).containsExactly(first);
    }

    @Test
    void releasesTheLockAtTheStopTimeoutAndTheCheckerSeesTheOverlap() {
        start(1, 3, ONE);
        Run first = cluster.last();
        first.host.stopMillis = 60_000;
        CompletableFuture<Void> closed = first.host.candidacyManager.close();
        assertThat(awaitNextStart(first.host.machine.nanoTime())).isBetween(10_000L, 10_300L);
        assertThat(closed).isDone();
        assertThat(first.isAbandoned).isTrue();
        assertThat(cluster.last().token).isGreaterThan(first.token);
        assertThat(world.warnings).anyMatch(warning -> warning.contains("setStopTimeout"));
        assertThat(cluster.violations).hasSize(1);
        cluster.violations.clear();
    }

    /** A real instance outlasts its abandonment in this way if its event loop is blocked. */
    @Test
    void theOperationsBesideAnAbandonedInstanceAreThoseOfAHolderUntilItEnds() {
        start(1, 3, ONE);
        Run first = cluster.last();
        first.host.stopMillis = 60_000;
        first.host.candidacyManager.close();

        world.run(50_000);
        assertThat(first.isAbandoned).isTrue();
        assertThat(first.host.machine.member.mayBeHolder()).isTrue();

        world.run(11_000);
        assertThat(first.host.machine.member.mayBeHolder()).isFalse();
        assertThat(cluster.violations).hasSize(1);
        cluster.violations.clear();
    }

    @Test
    void backsOffWhileEveryStartFails() {
        cluster = new SingletonCluster(1, 3, ONE);
        world = cluster.world;
        cluster.hosts().forEach(host -> host.failsToStart = true);
        world.run(60_000);
        assertThat(cluster.hosts())
                .allSatisfy(host -> assertThat(cluster.runs)
                        .filteredOn(run -> run.host == host)
                        .hasSizeBetween(5, 7));
        Host repaired = cluster.hosts().get(0);
        repaired.failsToStart = false;
        world.run(31_000);
        assertThat(cluster.running()).extracting(run -> run.host).containsExactly(repaired);
    }

    @Test
    void backsOffUntilAnInstanceThatUndeploysItselfHasRunLongEnough() {
        cluster = new SingletonCluster(1, 1, ONE);
        world = cluster.world;
        Host host = cluster.hosts().get(0);
        host.stopMillis = 1;
        host.quitMillis = 100;
        world.run(50_000);
        assertThat(cluster.runs).hasSize(6);

        host.quitMillis = 31_000;
        awaitNextStart(0);
        Run stable = cluster.last();
        world.runUntil(() -> !stable.isRunning(), 32_000);
        assertThat(awaitNextStart(stable.endNanos)).isBetween(1_000L, 1_300L);
    }

    @Test
    void stopsRebalancingToAMemberThatCannotStartThem() {
        start(1, 3, SIX);
        cluster.start().failsToStart = true;
        world.run(90_000);
        int count = cluster.runs.size();
        world.run(90_000);
        assertThat(cluster.runs).hasSize(count);
        assertThat(cluster.running()).hasSize(6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void spreadsAndMovesEachOnceInARollingUpdate(long randomSeed) {
        start(randomSeed, 3, SIX);
        assertThat(cluster.hosts()).extracting(Host::load).containsOnly(2L);
        for (Host old : cluster.hosts()) {
            cluster.start();
            world.run(2_000);
            world.runUntil(old.shutDown()::isDone, 30_000);
            world.run(1_000);
        }
        world.run(40_000);
        assertThat(cluster.hosts()).extracting(Host::load).containsOnly(2L);
        assertThat(cluster.runs).hasSize(12);
        assertThat(cluster.hosts())
                .allMatch(host -> host.machine.member.view().refused() == 0, "leaving a queue is no failure");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void rebalancesWithTheFewestMovesAfterScalingUp(long randomSeed) {
        start(randomSeed, 2, SIX);
        cluster.start();
        world.run(25_000);
        assertThat(cluster.runs).hasSize(6);
        world.run(30_000);
        assertThat(cluster.hosts()).extracting(Host::load).containsOnly(2L);
        assertThat(cluster.runs).hasSize(8);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void runsEachOnceUnderRandomFaults(long randomSeed) {
        start(randomSeed, 5, SIX);
        for (int round = 0; round < 10; round++) {
            List<Host> hosts = cluster.hosts();
            Host victim = hosts.get(world.random.nextInt(hosts.size()));
            long millis = world.random.nextLong(500, 12_000);
            switch (world.random.nextInt(4)) {
                case 0 -> {
                    world.kill(victim.machine);
                    cluster.start();
                }
                case 1 -> {
                    cluster.start();
                    world.runUntil(victim.shutDown()::isDone, 40_000);
                }
                case 2 -> victim.freeze(millis);
                default -> world.partition();
            }
            world.run(millis);
            world.heal();
            // A quorum is stable once it has a leader, which takes up to 2 s.
            world.run(2_000 + LEASE_MILLIS);
            world.runUntil(() -> cluster.running().size() == SIX.size(), 50); // one may be between two members
            assertThat(cluster.running()).extracting(run -> run.name).containsExactlyInAnyOrderElementsOf(SIX);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.TestSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One member holds a lock and another waits for it. Depending on the random seed, the holder is the leader, a follower
 * or a plain client.
 */
@SuppressWarnings({"FutureReturnValueIgnored", "NullAway.Init"}) // callbacks record events; start sets the fields
class LockLeaseTest {
    private static final long LEASE_MILLIS = 5_000;

    private final List<String> events = new ArrayList<>();
    private SimulatedWorld world;
    private Machine holder;
    private Machine waiter;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("gossip.runs", 20));
    }

    private void start(long randomSeed) {
        world = new SimulatedWorld(randomSeed, TestSettings.of(5, LEASE_MILLIS, 1_000));
        List<Machine> machines =
                Stream.of("a", "b", "c", "d", "e").map(world::start).toList();
        world.run(4_000);
        holder = machines.get((int) (randomSeed % 5));
        waiter = machines.get((int) ((randomSeed + 1) % 5));
        CompletableFuture<HeldLock> held = holder.member.acquire("lock", 1_000);
        world.runUntil(held::isDone, 2_000);
        held.join().lost().thenRun(() -> events.add("lost"));
        waiter.member.acquire("lock", 60_000).thenRun(() -> events.add("granted"));
        world.run(world.random.nextLong(500, 2_000));
    }

    @AfterEach
    void reportedNoBugs() {
        assertThat(world.bugs).isEmpty();
    }

    private void assertLostBeforeGranted() {
        world.runUntil(() -> events.contains("granted"), 3 * LEASE_MILLIS);
        assertThat(events).containsExactly("lost", "granted");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void endsAtTheHolderFirstWhenPacketsAreDropped(long randomSeed) {
        start(randomSeed);
        world.partition(List.of(holder));
        assertLostBeforeGranted();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void endsAtTheHolderFirstWhenPacketsAreRejected(long randomSeed) {
        start(randomSeed);
        world.partitionAndReject(List.of(holder));
        assertLostBeforeGranted();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void countsFromSendingWhenResponsesAreLate(long randomSeed) {
        start(randomSeed);
        world.delayMessagesTo(holder, 1_200);
        world.run(3_000);
        world.dropMessagesFrom(holder);
        assertLostBeforeGranted();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void endsAtTheHolderFirstWhenItLeaves(long randomSeed) {
        start(randomSeed);
        holder.member.leave();
        world.run(300);
        assertThat(events).as("the handler of lost() has time to run").containsExactly("lost");
        world.run(1_000);
        assertThat(events).containsExactly("lost", "granted");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void freesALostLockWhoseSessionSurvives(long randomSeed) {
        start(randomSeed);
        world.partition(List.of(holder));
        world.runUntil(() -> events.contains("lost"), LEASE_MILLIS);
        world.heal();
        assertLostBeforeGranted();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void outlastsALeaderElection(long randomSeed) {
        start(randomSeed);
        Machine leader = world.leader();
        if (leader == holder) {
            world.freeze(leader, 2_000);
        } else {
            world.partition(List.of(leader));
        }
        world.run(3 * LEASE_MILLIS);
        assertThat(events).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsTheLockOfAKilledHolderUntilItEnds(long randomSeed) {
        start(randomSeed);
        world.kill(holder);
        world.run(LEASE_MILLIS - 500);
        assertThat(events).isEmpty();
        world.runUntil(() -> events.contains("granted"), LEASE_MILLIS);
    }
}

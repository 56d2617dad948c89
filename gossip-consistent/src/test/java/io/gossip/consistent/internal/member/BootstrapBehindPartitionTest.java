/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.client.HeldLock;
import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.TestSettings;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster has shrunk from three members to one, and two new members start behind a partition. */
@SuppressWarnings("NullAway.Init") // scaleDownAndUp sets the fields
class BootstrapBehindPartitionTest {
    private SimulatedWorld world;
    private Machine survivor;
    private List<Machine> added;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("gossip.runs", 10));
    }

    private void scaleDownAndUp(long randomSeed) {
        world = new SimulatedWorld(randomSeed, TestSettings.of(3, 5_000, 1_000));
        List<Machine> first = Stream.of("a", "b", "c").map(world::start).toList();
        survivor = first.get(0);
        assertThat(get(survivor.member.call(new Add("counter", 1))).value()).isOne();
        world.run(2_000);
        for (Machine leaving : first.subList(1, 3)) {
            get(leaving.member.leave());
            world.kill(leaving);
        }
        added = Stream.of("d", "e").map(world::start).toList();
        world.partition(added);
    }

    private <T> T get(CompletableFuture<T> future) {
        world.runUntil(future::isDone, 15_000);
        return future.join();
    }

    private void assertWaitsAndThenJoins() {
        world.run(50_000);
        assertThat(added).allMatch(machine -> machine.member.view().group() == null);

        world.heal();
        assertThat(get(added.get(0).member.call(new Add("counter", 1))).value()).isEqualTo(2);
        assertThat(world.warnings).isEmpty();
        assertThat(world.bugs).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void waitsForASilentSeed(long randomSeed) {
        scaleDownAndUp(randomSeed);
        added.forEach(machine -> machine.seed(survivor));
        assertThat(added.get(0).member.view().trouble()).contains("[a] do not respond");
        assertWaitsAndThenJoins();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void doesNotAcceptTheBootstrapOfAMemberThatLacksTheSeed(long randomSeed) {
        scaleDownAndUp(randomSeed);
        added.get(1).seed(survivor);
        assertWaitsAndThenJoins();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bootstrapsAfterTheTimeoutAndLosesAllLocksWhenTheGroupsMeet(long randomSeed) {
        scaleDownAndUp(randomSeed);
        added.forEach(machine -> machine.seed(survivor));
        world.run(60_000 + 2_000);
        assertThat(world.warnings).hasSize(2).allMatch(warning -> warning.contains("[a] do not respond"));
        HeldLock one = get(survivor.member.acquire("lock", 1_000));
        HeldLock other = get(added.get(0).member.acquire("lock", 1_000));
        CompletableFuture<HeldLock> waiting = added.get(1).member.acquire("lock", 60_000);
        world.run(500);

        world.heal();
        world.run(500);

        assertThat(one.lost()).isCompleted();
        world.run(2_000); // a leader without a follower may have lost its quorum
        assertThat(other.lost()).isCompleted();
        assertThat(waiting).isCompletedExceptionally();
        assertThat(world.bugs).isEmpty();
    }
}

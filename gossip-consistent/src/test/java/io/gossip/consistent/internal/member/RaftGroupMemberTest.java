/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.consistent.internal.client.HeldLock;
import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.TestSettings;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineOperation.Size;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The life cycle of a group whose members join, leave, crash and are partitioned, in virtual time. */
class RaftGroupMemberTest {
    private SimulatedWorld world = world(3, 3);

    private static SimulatedWorld world(long randomSeed, int expectedMembers) {
        return new SimulatedWorld(randomSeed, TestSettings.of(expectedMembers, 3_000, 100));
    }

    @AfterEach
    void reportedNoBugs() {
        assertThat(world.bugs).isEmpty();
    }

    private List<Machine> start(int count) {
        List<Machine> started = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            started.add(world.start("m" + i));
        }
        return started;
    }

    private <T> T get(CompletableFuture<T> future) {
        for (int i = 0; i < 100 && !future.isDone(); i++) {
            world.run(100);
        }
        assertThat(future).as("done within ten seconds").isDone();
        return future.join();
    }

    private long increment(Machine machine) {
        return get(machine.member.call(new Add("counter", 1))).value();
    }

    private void assertFails(Machine machine, String reason) {
        assertThatThrownBy(() -> increment(machine)).hasMessageContaining(reason);
    }

    @Test
    void bootstrapsOneGroupWhenAllStartSimultaneously() {
        for (int seed = 0; seed < 50; seed++) {
            world = world(seed, 3);
            List<Machine> machines = start(3);
            world.run(3_000);

            assertThat(machines.stream().map(machine -> machine.member.view().group()))
                    .as("random seed %d", seed)
                    .doesNotContainNull()
                    .containsOnly(machines.get(0).member.view().group());
            for (int i = 0; i < 3; i++) {
                assertThat(increment(machines.get(i))).isEqualTo(i + 1);
            }
        }
    }

    @Test
    void doesNotBootstrapWithHalfOfTheExpectedMembers() {
        world = world(1, 4);
        List<Machine> machines = start(2);

        assertFails(machines.get(0), "not bootstrapped");
        world.start("m3");
        world.run(2_000);
        assertThat(increment(machines.get(0))).isPositive();
    }

    @Test
    void bootstrapsWithAMajorityWhenTheOthersDoNotStart() {
        List<Machine> machines = start(2);
        world.run(1_000);
        assertThat(machines.get(0).member.view().group()).isNull();
        world.run(3_000);
        assertThat(machines.get(0).member.view().group()).isNotNull();
    }

    @Test
    void survivesTheImmediateCrashOfAnInitialVoter() {
        for (int dead = 0; dead < 3; dead++) {
            world = world(dead, 3);
            List<Machine> machines = start(3);
            for (int i = 0;
                    i < 5_000
                            && machines.stream()
                                    .noneMatch(machine -> machine.member.view().votes());
                    i++) {
                world.run(1);
            }
            world.run(10); // the others know that they vote
            world.kill(machines.remove(dead));

            assertThat(increment(machines.get(0))).isOne();
            assertThat(increment(machines.get(1))).isEqualTo(2);
        }
    }

    @Test
    void keepsWorkingOnTheQuorumSideOfAPartition() {
        List<Machine> machines = start(3);
        increment(machines.get(0));
        world.run(2_000);
        world.partition(List.of(machines.get(0)));

        assertThat(increment(machines.get(1))).isEqualTo(2);
        assertFails(machines.get(0), "no majority");
        world.heal();
        world.run(1_000);
        assertThat(increment(machines.get(0))).isIn(3L, 4L); // the increment that timed out may have been applied
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void losesNothingInARollingReplacement(int members) {
        List<Machine> machines = new ArrayList<>(start(members));
        world.run(3_000);
        long expected = 0;
        for (int i = 0; i < members; i++) {
            Machine leaving = machines.remove(0);
            get(leaving.member.leave());
            world.kill(leaving);
            for (Machine machine : machines) {
                assertThat(increment(machine)).isEqualTo(++expected);
            }
            machines.add(world.start("next" + i));
            world.run(1_500);
        }
        assertThat(increment(machines.get(0))).isEqualTo(expected + 1);
    }

    @Test
    void replicatesALongLogToANewMemberInFewRoundTrips() {
        world = new SimulatedWorld(1, TestSettings.of(2, 3_000, 10_000));
        List<Machine> machines = start(2);
        for (int i = 0; i < 3_000; i++) {
            increment(machines.get(0));
        }
        Machine newMember = world.start("m2");
        world.slow(newMember, 100);
        world.run(5_000);

        assertThat(newMember.member.view().voters()).contains("m2");
        assertThat(increment(newMember)).isEqualTo(3_001);
    }

    @Test
    void replicatesLargeEntriesToANewMember() {
        List<Machine> machines = start(2);
        String value = "x".repeat(400_000);
        for (int i = 0; i < 20; i++) {
            get(machines.get(0).member.call(new Put(Condition.ALWAYS, "map", "key " + i, null, value, 0)));
        }
        Machine newMember = world.start("m2");
        world.run(3_000);

        assertThat(newMember.member.view().voters()).contains("m2");
        assertThat(get(newMember.member.call(new Size("map"))).size()).isEqualTo(20);
    }

    @Test
    void freesTheLocksOfAMemberThatLeavesOrCrashes() {
        List<Machine> machines = start(3);
        HeldLock first = get(machines.get(0).member.acquire("lock", 5_000));
        CompletableFuture<HeldLock> second = machines.get(1).member.acquire("lock", 60_000);
        world.run(1_000);
        CompletableFuture<HeldLock> third = machines.get(2).member.acquire("lock", 60_000);
        world.run(1_000);
        assertThat(second).isNotDone();

        get(machines.get(0).member.leave());
        assertThat(get(second).token()).isGreaterThan(first.token());
        world.kill(machines.get(0));
        world.run(2_000);
        world.start("m3");
        world.run(2_000);
        world.kill(machines.get(1));
        assertThat(get(third).token()).isGreaterThan(second.join().token());
    }

    @Test
    void reportsLocksAsLostOnAnIsolatedMember() {
        List<Machine> machines = start(3);
        HeldLock held = get(machines.get(0).member.acquire("lock", 5_000));
        world.partition(List.of(machines.get(0)));
        world.run(2_000);
        assertThat(held.lost()).isNotDone();
        world.run(900);
        assertThat(held.lost()).isCompleted();

        world.heal();
        world.run(1_000);
        assertThat(get(machines.get(0).member.acquire("lock", 5_000)).token()).isGreaterThan(held.token());
    }

    @Test
    void failsPendingOperationsWhenAMemberStops() {
        List<Machine> machines = start(3);
        get(machines.get(0).member.acquire("lock", 5_000));
        RaftGroupMember stopped = machines.get(1).member;
        CompletableFuture<HeldLock> waiting = stopped.acquire("lock", 3_600_000);
        world.run(1_000);

        stopped.stop();

        assertThat(waiting).isCompletedExceptionally();
        assertThat(stopped.leave()).isCompleted();
    }

    @Test
    void rejectsARestartOnAMemberThatHasLeft() {
        List<Machine> machines = start(3);
        increment(machines.get(0));
        RaftGroupMember former = machines.get(0).member;
        get(former.leave());

        assertThatThrownBy(() -> former.restart(true)).hasMessageContaining("has left");
        world.run(1_000);
        assertThat(increment(machines.get(1))).isEqualTo(2);
    }

    @Test
    void reportsALockAsLostAfterAPause() {
        List<Machine> machines = start(3);
        world.run(1_000);
        Machine paused = machines.get(2);
        HeldLock lost = get(paused.member.acquire("lock", 5_000));
        world.freeze(paused, 8_000);

        HeldLock next = get(machines.get(0).member.acquire("lock", 7_000));
        assertThat(next.token()).isGreaterThan(lost.token());
        world.run(10_000);
        assertThat(lost.lost()).isCompleted();
        lost.release(); // must not release the lock of the new holder
        assertThatThrownBy(() -> get(machines.get(1).member.acquire("lock", 1_000)))
                .hasMessageContaining("Timed out");
    }

    @Test
    void needsAnOperatorRestartAfterQuorumLoss() {
        List<Machine> machines = start(3);
        for (int i = 0; i < 10; i++) {
            increment(machines.get(0));
        }
        world.run(2_000);
        HeldLock held = get(machines.get(0).member.acquire("lock", 5_000));
        world.kill(machines.get(1));
        world.kill(machines.get(2));
        Machine newMember = world.start("m3");
        world.run(5_000);
        assertFails(machines.get(0), "no majority");
        assertFails(newMember, "no majority");

        assertThat(machines.get(0).member.restart(false)).isTrue();
        world.run(2_000);

        assertThat(increment(newMember)).isBetween(11L, 13L);
        assertThat(get(newMember.member.acquire("lock", 5_000)).token()).isGreaterThan(held.token());
    }

    @Test
    void failsOperationsWhileThereAreTwoGroups() {
        world = world(1, 1); // each member bootstraps its own group
        List<Machine> machines = start(2);
        world.run(3_000);
        assertFails(machines.get(0), "two groups");
        assertFails(machines.get(1), "two groups");

        machines.get(1).member.restart(false);
        world.run(2_000);
        assertThat(increment(machines.get(0))).isEqualTo(1);
        assertThat(increment(machines.get(1))).isEqualTo(2);
    }

    @Test
    void rejectsARestartThatWouldLoseDataNeedlessly() {
        List<Machine> machines = start(4);
        world.run(3_000);
        assertThatThrownBy(() -> machines.get(0).member.restart(true)).hasMessageContaining("nothing to restart");
        List<Machine> voters = machines.stream()
                .filter(machine -> machine.member.view().votes())
                .toList();
        machines.removeAll(voters);
        RaftGroupMember client = machines.get(0).member;
        assertThat(client.view().leader()).as("known without having asked").isNotNull();

        world.kill(voters.get(0));
        world.kill(voters.get(1));
        world.run(3_000);
        assertThat(client.view().trouble()).contains("no majority");
        assertThatThrownBy(() -> client.restart(true))
                .hasMessageContaining("Send the restart to a voter")
                .hasMessageEndingWith(": " + voters.get(2).name);

        world.kill(voters.get(2));
        world.run(5_000);
        assertThat(client.restart(true)).isFalse();
        assertThat(increment(machines.get(0))).isOne();
    }

    @Test
    void rejectsARestartOnAMemberThatHasNotDiscoveredTheGroup() {
        List<Machine> machines = start(3);
        increment(machines.get(0));
        Machine newMember = world.start("m3");
        world.partition(List.of(newMember));
        assertThatThrownBy(() -> newMember.member.restart(true)).hasMessageContaining("less than 5 s");

        world.run(6_000);
        assertThatThrownBy(() -> newMember.member.restart(false)).hasMessageContaining("--allow-empty");
        world.heal();
        assertThat(increment(newMember)).isEqualTo(2);
    }

    @Test
    void rejectsARestartDuringAnElection() {
        List<Machine> machines = start(3);
        world.run(10_000);
        Machine leader = machines.stream()
                .filter(machine -> machine.name.equals(machine.member.view().leader()))
                .findFirst()
                .orElseThrow();
        machines.remove(leader);
        world.kill(leader);

        Set<String> rejections = new HashSet<>();
        for (int i = 0; i < 3_000; i++) {
            world.run(1);
            for (Machine voter : machines) {
                if (voter.member.view().trouble() != null) {
                    rejections.add(assertThrows(IllegalStateException.class, () -> voter.member.restart(false))
                            .toString());
                }
            }
        }
        assertThat(rejections).singleElement().asString().contains("less than 5 s");
        assertThat(increment(machines.get(0))).isOne();
    }

    @Test
    void grantsAFreeLockWithATimeoutOfZero() {
        List<Machine> machines = start(3);
        world.run(3_000);
        assertThat(get(machines.get(0).member.acquire("lock", 0)).token()).isPositive();

        CompletableFuture<HeldLock> second = machines.get(1).member.acquire("lock", 0);
        world.run(200);
        assertThatThrownBy(() -> second.getNow(null)).hasCauseInstanceOf(TimeoutException.class);
    }

    @Test
    void reportsHowManyMembersTheBootstrapNeeds() {
        Machine alone = world.start("m0");
        assertFails(alone, "1 of 3 expected members are live, and 2 are required");
        assertThatThrownBy(() -> get(alone.member.acquire("lock", 100))).hasMessageContaining("expectedMembers");
        assertThat(alone.member.view().refused()).isEqualTo(2);
    }

    @Test
    void servesWithoutAnElectionTimeoutWhileItsLeaderLeaves() {
        for (int seed = 0; seed < 20; seed++) {
            world = world(seed, 3);
            List<Machine> machines = start(3 + seed % 2);
            world.run(3_000);
            Machine leader = machines.stream()
                    .filter(machine -> machine.name.equals(machine.member.view().leader()))
                    .findFirst()
                    .orElseThrow();
            machines.remove(leader);
            CompletableFuture<Void> left = leader.member.leave().thenRun(() -> world.kill(leader));
            for (int i = 0; i < 5; i++) {
                CompletableFuture<?> response = machines.get(0).member.call(new Add("counter", 1));
                world.run(700); // an election would start only after 1 s
                assertThat(response).as("random seed %d", seed).isCompleted();
            }
            assertThat(left).isCompleted();
        }
    }

    @Test
    void reportsWhetherTheGroupConfirmedALeave() {
        List<Machine> machines = start(3);
        increment(machines.get(0));
        get(machines.get(0).member.leave());
        assertThat(machines.get(0).member.hasLeaveTimedOut()).isFalse();

        world.kill(machines.get(2));
        get(machines.get(1).member.leave());
        assertThat(machines.get(1).member.hasLeaveTimedOut()).isTrue();
    }

    @Test
    void keepsALeavingVoterUntilASlowLearnerHasCaughtUp() {
        world = world(1, 2);
        List<Machine> machines = start(2);
        increment(machines.get(0));
        world.slow(world.start("m2"), 700);
        world.run(100);

        get(machines.get(0).member.leave());
        world.kill(machines.get(0));

        assertThat(increment(machines.get(1))).isEqualTo(2);
    }
}

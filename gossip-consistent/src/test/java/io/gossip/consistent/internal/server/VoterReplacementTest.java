/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.TestSettings;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineResponse;
import io.gossip.consistent.internal.state.StateMachineResponse.CounterValue;
import io.gossip.consistent.internal.state.StateMachineResponse.PutResult;
import io.microraft.MembershipChangeMode;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.message.AppendEntriesRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two partitions hit a voter replacement. The leader is isolated as it sends the removal that leads from four voters to three.
 * When the next leader is elected, one of the three changes to the old leader's side, so each side has two of the four.
 */
class VoterReplacementTest {
    private final List<String> remainingVoters = new ArrayList<>();

    /** The old leader, then the new one. */
    private final List<Machine> leaders = new ArrayList<>();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("gossip.runs", 30));
    }

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("seeds")
    void onlyOneSideCommitsAndTheGroupRecovers(long randomSeed) {
        SimulatedWorld world = new SimulatedWorld(randomSeed, TestSettings.of(5, 5_000, 10_000));
        world.limitLatency(400_000); // followers learn that the promotion is committed before the removal is sent
        List<Machine> machines =
                Stream.of("a", "b", "c", "d", "e").map(world::start).toList();
        world.run(4_000);
        List<CompletableFuture<CounterValue>> sessions = incrementAtEach(machines);
        world.run(1_000);
        assertThat(sessions).allMatch(VoterReplacementTest::succeeded);
        Machine leaving = machines.stream()
                .filter(machine -> machine.member.view().votes() && machine != world.leader())
                .findFirst()
                .orElseThrow();

        world.beforeSend((sender, message) -> partition(world, sender, message));
        CompletableFuture<Void> left = leaving.member.leave();
        world.runUntil(() -> leaders.size() == 2, 5_000);
        List<CompletableFuture<PutResult>> puts = machines.stream()
                .map(machine -> machine.member.call(new Put(Condition.IF_ABSENT, "map", "key", null, machine.name, 0)))
                .toList();
        world.run(2_500);

        assertThat(puts.stream().filter(VoterReplacementTest::succeeded)).hasSizeLessThan(2);

        world.heal();
        world.run(10_000);
        List<CompletableFuture<CounterValue>> later = incrementAtEach(
                machines.stream().filter(machine -> machine != leaving).toList());
        world.run(2_000);
        assertThat(later).allMatch(VoterReplacementTest::succeeded);
        assertThat(left).isCompleted();
        assertThat(world.bugs).isEmpty();
    }

    private void partition(SimulatedWorld world, Machine sender, ConsistentDataMessage message) {
        if (!(message instanceof ConsistentDataMessage.Raft raft
                && raft.message() instanceof AppendEntriesRequest request)) {
            return;
        }
        if (leaders.isEmpty()) {
            request.getLogEntries().forEach(entry -> {
                if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change
                        && change.getMode() == MembershipChangeMode.REMOVE_MEMBER) {
                    change.getVotingMembers().forEach(voter -> remainingVoters.add(((VoterId) voter).member()));
                    leaders.add(sender);
                    world.partition(List.of(sender));
                }
            });
        } else if (leaders.size() == 1 && !leaders.contains(sender)) {
            leaders.add(sender);
            Machine follower = world.machines().stream()
                    .filter(machine -> remainingVoters.contains(machine.name) && !leaders.contains(machine))
                    .findFirst()
                    .orElseThrow();
            world.partition(List.of(leaders.get(0), follower));
        }
    }

    private static List<CompletableFuture<CounterValue>> incrementAtEach(List<Machine> machines) {
        return machines.stream()
                .map(machine -> machine.member.call(new Add("counter", 1)))
                .toList();
    }

    private static boolean succeeded(CompletableFuture<? extends StateMachineResponse> response) {
        return response.isDone()
                && !response.isCompletedExceptionally()
                && !(response.join() instanceof PutResult put && !put.isApplied());
    }
}

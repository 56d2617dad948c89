/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.group.RejectedOperationException;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Get;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineResponse.PutResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** The base class of tests that script one scenario in virtual time. */
public abstract class SimulatedGroupTestBase {
    protected static final long LEASE_MILLIS = 5_000;

    protected SimulatedWorld world = new SimulatedWorld(1, settings(3));

    protected static RaftMemberSettings settings(int expectedMembers) {
        return TestSettings.of(expectedMembers, LEASE_MILLIS, 10_000);
    }

    @AfterEach
    protected void reportedNoBugs() {
        assertThat(world.bugs).isEmpty();
    }

    /** Starts members in a new world, and waits until all that can vote do so. */
    protected List<Machine> start(long randomSeed, RaftMemberSettings settings, int count) {
        world = new SimulatedWorld(randomSeed, settings);
        List<Machine> machines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            machines.add(world.start("m" + i));
        }
        awaitVoters(Math.min(count, 3));
        return machines;
    }

    protected void awaitVoters(int count) {
        world.runUntil(
                () -> world.machines().stream()
                        .map(machine -> machine.member.view())
                        .allMatch(
                                view -> view.trouble() == null && view.voters().size() == count),
                60_000);
    }

    protected List<Machine> voters() {
        return world.machines().stream()
                .filter(machine -> machine.member.view().votes())
                .toList();
    }

    protected Machine follower() {
        Machine leader = world.leader();
        return voters().stream().filter(voter -> voter != leader).findFirst().orElseThrow();
    }

    protected <T> T await(CompletableFuture<T> future) {
        world.runUntil(future::isDone, 60_000);
        return future.join();
    }

    protected long increment(Machine machine) {
        return await(machine.member.call(new Add("counter", 1))).value();
    }

    protected static CompletableFuture<PutResult> put(Machine machine, String key, @Nullable String value) {
        return machine.member.call(new Put(Condition.ALWAYS, "map", key, null, value, 0));
    }

    @Nullable
    protected String get(Machine machine, String key) {
        return await(machine.member.call(new Get("map", key))).value();
    }

    protected static RejectedOperationException.@Nullable Kind rejectionOf(CompletableFuture<?> future) {
        Throwable failure = future.handle((value, thrown) -> thrown).getNow(null);
        return failure instanceof RejectedOperationException rejection ? rejection.kind() : null;
    }
}

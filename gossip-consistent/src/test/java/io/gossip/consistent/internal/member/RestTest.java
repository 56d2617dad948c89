/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.client.HeldLock;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An idle member skips ticks, and misses no deadline because of it. */
class RestTest extends SimulatedGroupTestBase {
    private void awaitRest(List<Machine> machines) {
        world.runUntil(() -> machines.stream().allMatch(machine -> machine.member.isResting()), 15_000);
    }

    private Machine startWithNonVoter() {
        List<Machine> machines = start(1, settings(3), 4);
        awaitRest(machines);
        return machines.stream()
                .filter(machine -> !machine.member.view().votes())
                .findFirst()
                .orElseThrow();
    }

    private List<Machine> recordCallers() {
        List<Machine> callers = new ArrayList<>();
        world.beforeSend((sender, message) -> {
            if (message instanceof ConsistentDataMessage.Call) {
                callers.add(sender);
            }
        });
        return callers;
    }

    @Test
    void endsAnUnusedSessionAndThenSendsNothing() {
        Machine client = startWithNonVoter();
        increment(client);
        world.run(11_000);
        awaitRest(world.machines());
        List<Machine> callers = recordCallers();
        client.firedTimers = 0;

        world.run(20_000);

        assertThat(client.firedTimers).isEqualTo(50);
        assertThat(callers).filteredOn(client::equals).isEmpty();
        assertThat(callers).filteredOn(follower()::equals).hasSize(10);
        assertThat(increment(client)).isEqualTo(2);
    }

    @Test
    void aWriteJustBeforeALeaveIsAppliedAlthoughTheSessionHadEnded() {
        Machine client = startWithNonVoter();
        increment(client);
        world.run(15_000);

        CompletableFuture<?> write = put(client, "key", "last");
        await(client.member.leave());

        assertThat(write).isCompleted();
        assertThat(get(follower(), "key")).isEqualTo("last");
    }

    @Test
    void aLockThatIsRequestedWhileTheSessionEndsIsKept() {
        Machine client = startWithNonVoter();
        increment(client);
        List<Machine> ending = new ArrayList<>();
        world.beforeSend((sender, message) -> {
            if (message instanceof ConsistentDataMessage.Call call
                    && call.request().command() instanceof EndSession) {
                ending.add(sender);
            }
        });
        world.runUntil(() -> ending.contains(client), 15_000);
        world.kill(world.leader());

        HeldLock lock = await(client.member.acquire("lock", 30_000));
        CompletableFuture<HeldLock> rival = world.leader().member.acquire("lock", 60_000);
        world.run(30_000);

        assertThat(lock.lost()).isNotDone();
        assertThat(rival).isNotDone();
        assertThat(increment(client)).isEqualTo(2);
    }

    @Test
    void doesNotRestWhileItHoldsOrAwaitsALock() {
        Machine holder = startWithNonVoter();
        HeldLock lock = await(holder.member.acquire("lock", 1_000));
        CompletableFuture<HeldLock> waiting = follower().member.acquire("lock", 60_000);

        world.run(20_000);

        assertThat(holder.member.isResting()).isFalse();
        assertThat(follower().member.isResting()).isFalse();
        assertThat(world.leader().member.isResting()).isTrue();
        lock.release();
        await(waiting).release();
        awaitRest(world.machines());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 100, 200, 300})
    void aRestingLeaderEndsASilentSessionOnTime(long phaseMillis) {
        Machine holder = startWithNonVoter();
        world.run(phaseMillis);
        CompletableFuture<Void> lost =
                await(holder.member.acquire("lock", 1_000)).lost();
        CompletableFuture<HeldLock> waiting = follower().member.acquire("lock", 60_000);
        awaitRest(List.of(world.leader()));
        List<Machine> callers = recordCallers();
        world.runUntil(() -> callers.contains(holder), 1_000);

        world.dropMessagesFrom(holder); // gossip does not notice this
        world.run(LEASE_MILLIS - 10);

        assertThat(lost).isDone();
        assertThat(waiting).isNotDone();
        world.runUntil(waiting::isDone, 130);
    }

    @Test
    void wakesUpWhenItLosesItsLeader() {
        startWithNonVoter();
        Machine follower = follower();

        world.dropMessagesFrom(world.leader());
        world.runUntil(() -> follower.member.view().leader() == null, 2_000);

        assertThat(follower.member.isResting()).isFalse();
    }

    @Test
    void replacesAVoterThatDiesDuringARestAndRestsAgain() {
        Machine spare = startWithNonVoter();

        world.kill(world.leader());

        world.runUntil(() -> spare.member.view().votes(), 5_000);
        awaitRest(world.machines());
    }
}

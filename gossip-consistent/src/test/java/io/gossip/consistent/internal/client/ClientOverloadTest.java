/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.group.RejectedOperationException;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineResponse.CounterValue;
import io.gossip.consistent.internal.state.StateMachineResponse.PutResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // background load
class ClientOverloadTest extends SimulatedGroupTestBase {
    private int calls;

    private void countCallsOf(Machine machine) {
        calls = 0;
        world.beforeSend((sender, message) ->
                calls += sender == machine && message instanceof ConsistentDataMessage.Call ? 1 : 0);
    }

    @Test
    void sendsOnlyAWindowOfABurstAndNothingTwice() {
        start(1, settings(3), 3);
        Machine client = follower();
        increment(client);
        countCallsOf(client);

        List<CompletableFuture<CounterValue>> burst = IntStream.range(0, 10_000)
                .mapToObj(i -> client.member.call(new Add("counter", 1)))
                .toList();

        assertThat(calls).isEqualTo(RaftGroupClient.WINDOW_CALLS);
        assertThat(await(burst.get(9_999)).value()).isEqualTo(10_001);
        assertThat(calls).as("besides keep-alives").isLessThan(10_010);
    }

    @Test
    void rejectsWhatItCannotSendInTimeWithoutLosingLocksOrHoldingOthersUp() {
        start(1, settings(3), 3);
        Machine client = follower();
        HeldLock held = await(client.member.acquire("lock", 1_000));
        world.delayMessagesTo(client, 400);

        List<CompletableFuture<CounterValue>> burst = IntStream.range(0, 12_000)
                .mapToObj(i -> client.member.call(new Add("counter", 1)))
                .toList();
        CompletableFuture<PutResult> other = put(world.leader(), "key", "value");
        world.run(100);
        assertThat(other).isCompleted();
        world.run(7_000);

        long rejected = burst.stream()
                .filter(call -> rejectionOf(call) == RejectedOperationException.Kind.OVERLOAD)
                .count();
        assertThat(rejected).isPositive();
        assertThat(burst.stream().filter(call -> !call.isDone() || call.isCompletedExceptionally()))
                .hasSize((int) rejected);
        assertThat(increment(client)).isEqualTo(12_000 - rejected + 1);
        assertThat(held.lost()).isNotDone();
    }

    @Test
    void sendsOnlyKeepAlivesForIdleWaitersAndGrantsInOrder() {
        start(1, settings(3), 3);
        Machine client = follower();
        HeldLock held = await(world.leader().member.acquire("lock", 1_000));
        List<Integer> order = new ArrayList<>();
        IntStream.range(0, 2_000)
                .forEach(i -> client.member.acquire("lock", 600_000).thenAccept(lock -> {
                    order.add(i);
                    lock.release();
                }));
        world.run(1_000);
        countCallsOf(client);

        world.run(10_000);
        assertThat(calls).isLessThanOrEqualTo(26);

        held.release();
        world.runUntil(() -> order.size() == 2_000, 60_000);
        assertThat(order).isSorted();
    }

    @Test
    void learnsOfALostGrantFromTheNextKeepAlive() {
        start(1, settings(3), 3);
        Machine leader = world.leader();
        Machine client = follower();
        HeldLock held = await(leader.member.acquire("lock", 1_000));
        CompletableFuture<HeldLock> waiter = client.member.acquire("lock", 60_000);
        world.run(1_000);

        world.cutLinkOneWay(leader, client);
        held.release();
        world.run(50);
        world.heal();

        assertThat(waiter).isNotDone();
        world.runUntil(waiter::isDone, 1_500);
        assertThat(waiter).isCompleted();
    }

    @Test
    void writesNothingToTheLogForAnAttemptWithoutTimeoutOnAHeldLock() {
        start(1, settings(3), 3);
        Machine client = follower();
        increment(client);
        HeldLock held = await(world.leader().member.acquire("lock", 1_000));

        for (int i = 0; i < 20; i++) {
            assertThatThrownBy(() -> await(client.member.acquire("lock", 0)))
                    .hasCauseInstanceOf(TimeoutException.class);
        }
        held.release();
        world.run(50);

        // A token is the index of the entry that granted the lock.
        assertThat(await(client.member.acquire("lock", 0)).token()).isEqualTo(held.token() + 2);
    }

    @Test
    void limitsTheWaitingLockRequests() {
        Machine alone = world.start("alone");
        IntStream.range(0, LockAcquireReleaseTracker.MAX_WAITING).forEach(i -> alone.member.acquire("lock", 60_000));

        assertThat(rejectionOf(alone.member.acquire("lock", 60_000)))
                .isEqualTo(RejectedOperationException.Kind.OVERLOAD);
    }

    @Test
    void keepsALockRequestThroughTheBootstrapAndALongPartition() {
        Machine early = world.start("early");
        CompletableFuture<HeldLock> first = early.member.acquire("lock", 60_000);
        world.run(20_000);
        Machine late = world.start("late");
        world.start("third");
        HeldLock held = await(first);
        awaitVoters(3);
        CompletableFuture<HeldLock> second = late.member.acquire("lock", 60_000);
        world.run(100);

        world.partition(List.of(late));
        world.run(20_000);
        held.release();
        world.heal();

        assertThat(await(second).token()).isGreaterThan(held.token());
    }

    @Test
    void leavesAtOnceWhileItsSessionIsBeingOpened() {
        start(1, settings(3), 3);
        RaftGroupMember member = follower().member;
        member.call(new Add("counter", 1));

        CompletableFuture<Void> left = member.leave();
        world.run(1_000);

        assertThat(left).isCompleted();
        assertThat(member.hasLeaveTimedOut()).isFalse();
    }
}

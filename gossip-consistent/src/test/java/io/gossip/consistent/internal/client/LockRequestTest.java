/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Outcome;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Reply;
import io.gossip.consistent.internal.message.ConsistentDataMessageCodec;
import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.state.StateMachineOperation.Acquire;
import io.gossip.consistent.internal.state.StateMachineResponse.Done;
import io.gossip.consistent.internal.state.StateMachineResponse.Renewal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower's lock request meets a cancellation, a release or the loss of a message. */
@SuppressWarnings("NullAway.Init") // startGroup sets the fields
class LockRequestTest extends SimulatedGroupTestBase {
    private Machine leader;
    private Machine follower;

    @BeforeEach
    void startGroup() {
        start(1, settings(3), 3);
        leader = world.leader();
        follower = follower();
        increment(leader);
        increment(follower);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelledRequestLeavesTheLockFree(boolean isRecorded) {
        HeldLock held = await(leader.member.acquire("lock", 0));
        CompletableFuture<HeldLock> request = follower.member.acquire("lock", 60_000);
        if (isRecorded) {
            world.run(100);
        }
        request.cancel(false);
        world.run(100);
        held.release();
        world.run(100);

        assertThat(await(leader.member.acquire("lock", 0)).token()).isGreaterThan(held.token());
    }

    @Test
    void aGrantLateInTheLeaseIsHandedOverOnlyAfterARenewal() {
        HeldLock held = await(leader.member.acquire("lock", 0));
        CompletableFuture<HeldLock> request = follower.member.acquire("lock", 60_000);
        world.run(100);
        world.machines().forEach(other -> world.cutLinkOneWay(follower, other));
        world.run(LEASE_MILLIS / 2);
        held.release();
        world.run(500);
        assertThat(request).isNotDone();

        world.heal();
        assertThat(await(request).token()).isGreaterThan(held.token());
    }

    @Test
    void aGrantThatAwaitsARenewalAtTheTimeoutIsNoOverload() {
        HeldLock held = await(leader.member.acquire("lock", 0));
        CompletableFuture<HeldLock> request = follower.member.acquire("lock", 3_000);
        world.run(2_900);
        world.machines().forEach(other -> world.cutLinkOneWay(follower, other));
        world.setClockOffset(follower, 30_000);
        held.release();
        world.runUntil(request::isDone, 1_000);

        assertThatThrownBy(request::join)
                .hasCauseInstanceOf(TimeoutException.class)
                .hasMessageNotContaining("still held");
    }

    @Test
    void anAttemptWithoutTimeoutGetsALockWhoseReleaseIsNotYetCommitted() {
        HeldLock held = await(leader.member.acquire("lock", 0));
        held.release();

        assertThat(await(leader.member.acquire("lock", 0)).token()).isGreaterThan(held.token());
    }

    @Test
    void aDelayedAttemptWithoutTimeoutTakesNoLockAfterItsRepetitionWasRejected() {
        HeldLock held = await(leader.member.acquire("lock", 0));
        List<ConsistentDataMessage> attempts = new ArrayList<>();
        world.beforeSend((sender, message) -> {
            if (message instanceof ConsistentDataMessage.Call call
                    && call.request().command() instanceof Acquire) {
                attempts.add(message);
            }
        });
        world.cutLinkOneWay(follower, leader);
        CompletableFuture<HeldLock> request = follower.member.acquire("lock", 0);
        world.run(100);
        world.heal();
        world.runUntil(request::isDone, 10_000);
        assertThat(request).isCompletedExceptionally();
        assertThat(attempts).hasSizeGreaterThan(1);

        world.dropMessagesFrom(follower); // its next call would settle the attempt
        held.release();
        world.run(100);
        leader.member.received(follower.name, ConsistentDataMessageCodec.write(attempts.get(0)));
        world.run(100);

        assertThat(await(leader.member.acquire("lock", 0)).token()).isGreaterThan(held.token());
    }

    @Test
    void aLockWhoseReleaseTheGroupHasLostBecomesFree() {
        HeldLock other = await(follower.member.acquire("other", 0));
        HeldLock held = await(follower.member.acquire("lock", 0));
        List<ConsistentDataMessage.Call> calls = new ArrayList<>();
        world.beforeSend((sender, message) -> calls.add((ConsistentDataMessage.Call) message));
        world.cutLinkOneWay(follower, leader);
        held.release();
        world.beforeSend((sender, message) -> {});
        world.heal();
        deliver(new Reply(calls.get(0).request().number(), Outcome.SUCCESS, leader.name, new Done().encode()));

        CompletableFuture<HeldLock> request = follower.member.acquire("lock", 60_000);
        CompletableFuture<HeldLock> rival = leader.member.acquire("other", 60_000);
        world.runUntil(other.lost()::isDone, LEASE_MILLIS);
        world.run(LEASE_MILLIS / 2);
        assertThat(rival).as("the holder has time to stop").isNotDone();

        assertThat(await(request).token()).isGreaterThan(held.token());
        assertThat(world.errors).singleElement().asString().contains("older copy");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRenewalFromBeforeAReleaseCostsNoLock(boolean isReleaseConfirmed) {
        HeldLock other = await(follower.member.acquire("other", 0));
        HeldLock held = await(follower.member.acquire("lock", 0));
        long keepAlive = loseKeepAlive();
        held.release();
        if (isReleaseConfirmed) {
            world.run(100);
        }

        Renewal renewal = new Renewal(true, true, Map.of(1L, other.token(), 2L, held.token()));
        deliver(new Reply(keepAlive, Outcome.SUCCESS, leader.name, renewal.encode()));
        world.run(2 * LEASE_MILLIS);

        assertThat(other.lost()).isNotDone();
        assertThat(world.errors).isEmpty();
    }

    @Test
    void aRenewalFromBeforeALeaveReportsNoLoss() {
        HeldLock held = await(follower.member.acquire("lock", 0));
        long keepAlive = loseKeepAlive();
        CompletableFuture<?> left = follower.member.leave();

        Renewal renewal = new Renewal(true, true, Map.of(1L, held.token()));
        deliver(new Reply(keepAlive, Outcome.SUCCESS, leader.name, renewal.encode()));
        await(left);

        assertThat(world.errors).isEmpty();
    }

    /** {@return the number of the follower's next keep-alive, which does not arrive} */
    private long loseKeepAlive() {
        List<Long> keepAlives = new ArrayList<>();
        world.beforeSend((sender, message) -> {
            if (sender == follower && keepAlives.isEmpty() && message instanceof ConsistentDataMessage.Call call) {
                keepAlives.add(call.request().number());
                world.cutLinkOneWay(follower, leader);
            }
        });
        world.runUntil(() -> !keepAlives.isEmpty(), LEASE_MILLIS);
        world.heal();
        return keepAlives.get(0);
    }

    private void deliver(Reply reply) {
        follower.member.received(leader.name, ConsistentDataMessageCodec.write(reply));
    }
}

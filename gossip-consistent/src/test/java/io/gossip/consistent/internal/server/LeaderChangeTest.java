/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Get;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.microraft.MembershipChangeMode;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that strike in the middle of an election or a voter change. */
@SuppressWarnings({"NullAway.Init", "FutureReturnValueIgnored"}) // start sets the fields
class LeaderChangeTest {
    private SimulatedWorld world;
    private Machine leader;
    private List<Machine> followers;

    private void start(long randomSeed, long recoveryTimeoutMillis, long delayMillis) {
        world = new SimulatedWorld(
                randomSeed,
                new RaftMemberSettings(3, true, 3, 3_000, 1_000, 60_000, recoveryTimeoutMillis, Long.MAX_VALUE));
        Stream.of("a", "b", "c").forEach(name -> world.delayMessagesTo(world.start(name, "east"), delayMillis));
        world.run(8_000);
        world.machines().forEach(machine -> world.delayMessagesTo(machine, 0));
        leader = world.leader();
        followers =
                world.machines().stream().filter(machine -> machine != leader).toList();
    }

    private void start() {
        start(1, RaftMemberSettings.NEVER, 0);
    }

    /** Runs until a Raft message matches, and acts on its sender before it leaves. Returns the sender. */
    private Machine intercept(BiPredicate<Machine, RaftMessage> condition, Consumer<Machine> action) {
        List<Machine> senders = new ArrayList<>();
        world.beforeSend((sender, message) -> {
            if (senders.isEmpty()
                    && message instanceof ConsistentDataMessage.Raft raft
                    && condition.test(sender, raft.message())) {
                senders.add(sender);
                action.accept(sender);
            }
        });
        world.runUntil(() -> !senders.isEmpty(), 15_000);
        return senders.get(0);
    }

    private static boolean carries(RaftMessage message, MembershipChangeMode mode) {
        return message instanceof AppendEntriesRequest request
                && request.getLogEntries().stream()
                        .anyMatch(entry -> entry.getOperation() instanceof UpdateRaftGroupMembersOp change
                                && change.getMode() == mode);
    }

    private <T> T get(CompletableFuture<T> future) {
        world.runUntil(future::isDone, 10_000);
        return future.join();
    }

    private void assertWorks() {
        world.run(10_000);
        assertThat(get(leader.member.call(new Add("counter", 1))).value()).isPositive();
        assertThat(world.bugs).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void electsALeaderOnASlowNetwork(long randomSeed) {
        start(randomSeed, RaftMemberSettings.NEVER, 120);

        assertWorks();
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4, 6})
    void keepsTheSuccessorOfALeaderThatLeavesOnASlowNetwork(long randomSeed) {
        start(randomSeed, RaftMemberSettings.NEVER, 0);
        world.machines().forEach(machine -> world.delayMessagesTo(machine, 300));
        world.run(1_000);
        Set<Integer> ledTerms = new HashSet<>();
        world.beforeSend((sender, message) -> {
            if (message instanceof ConsistentDataMessage.Raft raft && raft.message() instanceof AppendEntriesRequest) {
                ledTerms.add(raft.message().getTerm());
            }
        });
        world.run(500);

        leader.member.leave();
        world.run(20_000);

        assertThat(ledTerms).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void electsTheVoterWithTheBestLogAlthoughItsTermIsOld(long randomSeed) {
        start(randomSeed, RaftMemberSettings.NEVER, 0);
        get(leader.member.call(new Add("counter", 1)));
        world.run(500);
        world.partition(List.of(leader));
        leader.member.call(new Add("counter", 1));
        Machine candidate = intercept(
                (sender, message) -> message instanceof VoteRequest,
                sender -> followers.forEach(follower -> world.cutLinkOneWay(follower, sender)));
        world.run(3_000); // the candidate raises the term of the other follower, and never hears its vote

        world.kill(candidate);
        world.heal();

        assertWorks();
    }

    @Test
    void electsALeaderAfterOneDiedThatHadReachedOnlyTheLearner() {
        start();
        Machine learner = world.start("d", "west");
        intercept(
                (sender, message) -> carries(message, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER),
                sender -> world.partition(List.of(sender)));
        Machine successor = intercept(
                (sender, message) -> sender != leader && message instanceof AppendEntriesRequest,
                sender -> world.partition(List.of(sender, learner)));
        world.run(500);

        world.kill(successor);
        world.heal();

        assertWorks();
    }

    @Test
    void keepsAVoterThatSeemsGoneWhenAnotherHasJustDied() {
        start();

        world.vanish(followers.get(0));
        world.partitionAndReject(List.of(followers.get(1)));
        world.run(3_000);
        world.heal();

        assertWorks();
    }

    @Test
    void recoversForAvailabilityAlthoughALearnerStillFollowsTheLeader() {
        start(1, 4_000, 0);
        world.start("d", "west");
        world.start("e", "west");

        intercept(
                (sender, message) -> carries(message, MembershipChangeMode.ADD_LEARNER),
                sender -> followers.forEach(world::kill));

        assertWorks();
        assertThat(world.errors)
                .filteredOn(error -> error.startsWith("Replaced"))
                .hasSize(1);
    }

    @Test
    void aWriteDuringAReadWaitsForNoHeartbeat() {
        start();
        followers.forEach(follower -> world.delayMessagesTo(follower, 10));
        for (int round = 0; round < 20; round++) {
            CompletableFuture<?> read = leader.member.call(new Get("map", "key"));
            world.run(5);
            assertThat(read).isNotDone();

            CompletableFuture<?> put =
                    leader.member.call(new Put(Condition.ALWAYS, "map", "key", null, "value", 5_000));
            world.run(70);

            assertThat(put).as("round %d", round).isCompleted();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void expiresNothingEarlyAfterALeaderWhoseClockWasLate(long randomSeed) {
        start(randomSeed, RaftMemberSettings.NEVER, 80);
        world.partition(List.of(leader));
        world.run(3_000);
        world.heal();
        world.run(1_000);

        CompletableFuture<?> put = leader.member.call(new Put(Condition.ALWAYS, "map", "key", null, "value", 5_000));
        world.run(100);
        assertThat(put).isCompleted();
        world.kill(world.leader());
        world.run(4_860);

        assertThat(get(leader.member.call(new Get("map", "key"))).value()).isEqualTo("value");
        world.run(300);
        assertThat(get(leader.member.call(new Get("map", "key"))).value()).isNull();
    }
}

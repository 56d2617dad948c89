/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.VoterId;
import io.gossip.transport.internal.timer.TimerHandle;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs three voters in virtual time. */
class CommitPacerTest {
    private static final long HOP_NANOS = 50_000;
    private static final long HOLD_NANOS = MILLISECONDS.toNanos(CommitPacer.HOLD_MILLIS);
    private static final List<RaftEndpoint> VOTERS =
            List.of(new VoterId("a", 0), new VoterId("b", 0), new VoterId("c", 0));

    private record Event(long dueNanos, long order, Runnable task) {}

    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::dueNanos).thenComparingLong(Event::order));
    private final List<PatchedMicroRaftNode> nodes = new ArrayList<>();
    private final List<RaftMessage> sent = new ArrayList<>();
    private final List<Throwable> bugs = new ArrayList<>();
    private PatchedMicroRaftNode leader;
    private long nowNanos;
    private long order;

    @BeforeEach
    void elect() {
        for (RaftEndpoint voter : VOTERS) {
            PatchedMicroRaftNode.Wiring wiring = new PatchedMicroRaftNode.Wiring(
                    (millis, task) -> {
                        schedule(MILLISECONDS.toNanos(millis), task);
                        return TimerHandle.NONE;
                    },
                    () -> nowNanos,
                    nodes.size(),
                    (target, message) -> {
                        sent.add(message);
                        schedule(HOP_NANOS, () -> node(target).receive(message));
                    },
                    leads -> {},
                    bugs::add);
            nodes.add(new PatchedMicroRaftNode(
                    "group", voter, VOTERS, 10_000, new EmptyHost(), wiring, ReplicaStore.NONE));
        }
        nodes.forEach(PatchedMicroRaftNode::start);
        run(MILLISECONDS.toNanos(10_000));
        leader = node(nodes.get(0).node().getTerm().getLeaderEndpoint());
        sent.clear();
    }

    @Test
    void consecutiveWritesTakeOneRequestAndOneResponseForEachFollower() {
        write(1_000);

        assertThat(sent.size()).isBetween(4_000, 4_400);
    }

    @Test
    void aSingleWriteIsAnnouncedAtOnce() {
        write(1);

        assertThat(nodes).allMatch(this::hasAppliedAll);
    }

    @Test
    void theLastOfConsecutiveWritesIsAnnouncedWithoutAHeartbeat() {
        for (int writes = 2; writes < 60; writes++) {
            write(writes);
            run(HOLD_NANOS);

            assertThat(nodes).allMatch(this::hasAppliedAll);
        }
    }

    @Test
    void aReadIsNotHeld() {
        write(2);

        awaitRoundTrip(leader.read(() -> "value"));
    }

    @Test
    void aChangeOfTheMembersIsAnnouncedAtOnce() {
        write(2);

        awaitRoundTrip(leader.node().changeMembership(follower(0), MembershipChangeMode.REMOVE_MEMBER, 0));
        run(HOP_NANOS);

        assertThat(node(follower(1)).node().getCommittedMembers().getMembers()).hasSize(2);
    }

    @Test
    void aSuccessorLearnsTheCommitIndexAndTheFormerLeaderSendsNoLateNotice() {
        write(2);

        CompletableFuture<?> transfer = leader.node().transferLeadership(follower(0));
        run(HOP_NANOS);
        assertThat(node(follower(0))).matches(this::hasAppliedAll);
        sent.clear();
        run(2 * HOLD_NANOS);

        assertThat(transfer).isCompleted();
        assertThat(sent)
                .filteredOn(AppendEntriesRequest.class::isInstance)
                .extracting(RaftMessage::getSender)
                .containsOnly(follower(0));
    }

    @Test
    void aStoppedLeaderSendsNothing() {
        write(2);

        leader.stop();
        sent.clear();
        run(2 * HOLD_NANOS);

        assertThat(sent).isEmpty();
    }

    /** Writes as a client on another member does, one round trip after the previous commit. */
    private void write(int count) {
        for (int i = 0; i < count; i++) {
            awaitRoundTrip(leader.replicate("write"));
            run(2 * HOP_NANOS);
        }
    }

    private void awaitRoundTrip(CompletableFuture<?> result) {
        run(2 * HOP_NANOS);
        assertThat(result).isCompleted();
    }

    private boolean hasAppliedAll(PatchedMicroRaftNode node) {
        return node.appliedIndex() == leader.lastIndex();
    }

    private RaftEndpoint follower(int number) {
        return VOTERS.get((nodes.indexOf(leader) + 1 + number) % VOTERS.size());
    }

    private PatchedMicroRaftNode node(RaftEndpoint voter) {
        return nodes.get(VOTERS.indexOf(voter));
    }

    private void schedule(long delayNanos, Runnable task) {
        events.add(new Event(nowNanos + delayNanos, order++, task));
    }

    private void run(long nanos) {
        long endNanos = nowNanos + nanos;
        while (events.element().dueNanos() <= endNanos) {
            Event next = events.remove();
            nowNanos = next.dueNanos();
            next.task().run();
        }
        nowNanos = endNanos;
        assertThat(bugs).isEmpty();
    }
}

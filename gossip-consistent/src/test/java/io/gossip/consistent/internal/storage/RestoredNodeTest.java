/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;
import static io.gossip.consistent.internal.storage.JournalRig.SELF;
import static io.gossip.consistent.internal.storage.JournalRig.change;
import static io.gossip.consistent.internal.storage.JournalRig.counter;
import static io.gossip.consistent.internal.storage.JournalRig.entry;
import static io.gossip.consistent.internal.storage.JournalRig.set;
import static io.gossip.consistent.internal.storage.JournalRig.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.microraft.PatchedMicroRaftNode;
import io.gossip.consistent.internal.microraft.ReplicaStore;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.microraft.MembershipChangeMode;
import io.microraft.model.log.SnapshotChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a real Raft node on a journal. The test plays the other replicas. */
class RestoredNodeTest {
    private static final VoterId B = new VoterId("b", 0);
    private static final VoterId C = new VoterId("c", 0);
    private static final VoterId D = new VoterId("d", 0);

    private final CrashingDisk disk = new CrashingDisk();
    private final List<Throwable> bugs = new ArrayList<>();
    private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();
    private JournalRig rig = new JournalRig(disk);
    private long value;

    RestoredNodeTest() throws IOException {}

    @AfterEach
    void noBugWasReported() {
        assertThat(bugs).isEmpty();
    }

    @Test
    void aFileWithMoreEntriesThanFitInMemoryIsRestoredCompletely() throws IOException {
        begin("a");
        PatchedMicroRaftNode node = restart();
        for (int i = 1; i <= 6_003; i++) {
            assertThat(node.replicate(set(i))).isCompleted();
        }

        assertThat(restart().commitIndex()).isEqualTo(6_005);
        assertThat(value).isEqualTo(6_003);
    }

    @Test
    void entriesThatDoNotFitAreRefusedAndNotDropped() {
        ReplicaStore store = begin("a");
        for (int i = 1; i <= 6_000; i++) {
            store.appended(entry(1, i, set(i)), 0);
        }
        assertThatThrownBy(this::restart).hasMessageContaining("6000 entries");
    }

    @Test
    void aLearnerWhoseSnapshotListsItAsAVoterResumesAsOne() throws IOException {
        ReplicaStore store = begin("b");
        store.appended(
                entry(
                        1,
                        1,
                        change(
                                List.of(B, SELF),
                                List.of(B, SELF),
                                SELF,
                                MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER)),
                0);
        store.compacted(1, snapshot(1, 1, set(0)), List.of(), Long.MAX_VALUE);
        PatchedMicroRaftNode node = restart();

        preVote(node, B);
        vote(node, B);
        assertThat(leads(node)).isTrue();
    }

    @Test
    void aReplicaThatHasStoredItsRemovalDoesNotCountItsOwnVote() throws IOException {
        begin("a", "b", "c", "d")
                .appended(
                        entry(
                                1,
                                1,
                                change(List.of(B, C, D), List.of(B, C, D), SELF, MembershipChangeMode.REMOVE_MEMBER)),
                        0);
        PatchedMicroRaftNode node = restart();

        preVote(node, B);
        vote(node, B);
        node.receive(FACTORY.createVoteResponseBuilder()
                .setGroupId("g")
                .setSender(D)
                .setTerm(node.node().getTerm().getTerm())
                .setGranted(false)
                .build());
        assertThat(leads(node)).isFalse();
        vote(node, C);
        assertThat(leads(node)).isTrue();
    }

    @Test
    void aSlowDiskExtendsTheElectionAndTheLeadersPatience() throws IOException {
        begin("a", "b", "c");
        PatchedMicroRaftNode node = restart();
        disk.hook = operation -> rig.nanos += operation.equals("force") ? 1_200_000_000 : 0;
        for (int i = 0; i < 2; i++) {
            rig.journal.remember(new StoredGroup("g", List.of(), List.of("voter" + i)));
            rig.settle();
        }

        preVote(node, B);
        pass(2_400);
        vote(node, B);
        pass(2_400);
        assertThat(leads(node)).isTrue();
        pass(3_000);
        assertThat(leads(node)).isFalse();
    }

    @Test
    void aFollowerThatKeepsRejectingWhatItAcknowledgedCountsAsSilent() throws IOException {
        begin("a", "b");
        PatchedMicroRaftNode node = restart();
        preVote(node, B);
        vote(node, B);
        acknowledge(node, B, 1);

        for (int i = 0; i < 3; i++) {
            assertThat(node.progress().get(1).silentMillis()).isZero();
            node.receive(FACTORY.createAppendEntriesFailureResponseBuilder()
                    .setGroupId("g")
                    .setSender(B)
                    .setTerm(2)
                    .setExpectedNextIndex(2)
                    .build());
        }
        assertThat(node.progress().get(1).silentMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void oneOfFourVotersStaysSilentWhileAnotherCatchesUpWithItsLastResponse() throws IOException {
        begin("a", "b", "c", "d");
        PatchedMicroRaftNode node = restart();
        List.of(B, C).forEach(voter -> preVote(node, voter));
        List.of(B, C).forEach(voter -> vote(node, voter));
        while (node.lastIndex() < 10) {
            assertThat(node.replicate(set(1))).isNotDone();
        }
        acknowledge(node, B, 10);

        for (long index = 1; index <= 10; index++) {
            pass(200);
            acknowledge(node, C, index);

            assertThat(node.commitIndex()).isEqualTo(index);
            assertThat(node.progress().get(1).silentMillis()).isEqualTo(200 * index);
            assertThat(node.progress().get(2).silentMillis()).isZero();
        }
        acknowledge(node, B, 10);
        assertThat(node.progress().get(1).silentMillis()).isZero();
    }

    /** A loop over the largest index would take centuries. The other indexes pass 2^31 and 2^32. */
    @ParameterizedTest
    @CsvSource({"0, 4000000000000000000", "5, 4000000000000000000", "5, 6", "5, 2147483640", "0, 4294967290"})
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anEmptyOrStaleLogContinuesAfterASnapshotOfAnyIndex(int staleEntries, long index) throws IOException {
        begin("a", "b");
        PatchedMicroRaftNode node = restart();
        for (int i = 1; i <= staleEntries; i++) {
            append(node, i, Math.min(i, 3));
        }

        sendChunk(node, B, 1, index, List.of(set(index)), 0);
        assertThat(value).isEqualTo(index);
        for (long next = index + 1; next <= index + 25; next++) {
            append(node, next, next);
        }
        assertThat(value).isEqualTo(index + 25);

        append(restart(), index + 26, index + 26);
        assertThat(value).isEqualTo(index + 26);
    }

    @Test
    void chunksOfTwoLeadersAreNotCombined() throws IOException {
        begin("a", "b", "c");
        PatchedMicroRaftNode node = restart();

        sendChunk(node, B, 1, 100, List.of(List.of(), set(7)), 0);
        sendChunk(node, C, 2, 100, List.of(set(7), List.of()), 1);
        sendChunk(node, C, 2, 100, List.of(set(7), List.of()), 0);

        assertThat(node.commitIndex()).isEqualTo(100);
        assertThat(value).isEqualTo(7);
    }

    private static void sendChunk(
            PatchedMicroRaftNode node, VoterId leader, int term, long index, List<?> operations, int number) {
        var members = FACTORY.createRaftGroupMembersViewBuilder()
                .setLogIndex(0)
                .setMembers(node.node().getEffectiveMembers().getMembers())
                .setVotingMembers(node.node().getEffectiveMembers().getVotingMembers())
                .build();
        List<?> chunks = (List<?>)
                PatchedMicroRaftNode.snapshot(1, index, members, operations).getOperation();
        node.receive(FACTORY.createInstallSnapshotRequestBuilder()
                .setGroupId("g")
                .setSender(leader)
                .setTerm(term)
                .setSenderLeader(true)
                .setSnapshotTerm(1)
                .setSnapshotIndex(index)
                .setTotalSnapshotChunkCount(chunks.size())
                .setSnapshotChunk((SnapshotChunk) chunks.get(number))
                .setSnapshottedMembers(List.of(leader))
                .setGroupMembersView(members)
                .build());
    }

    private static void append(PatchedMicroRaftNode node, long index, long commitIndex) {
        node.receive(FACTORY.createAppendEntriesRequestBuilder()
                .setGroupId("g")
                .setSender(B)
                .setTerm(1)
                .setPreviousLogTerm(index == 1 ? 0 : 1)
                .setPreviousLogIndex(index - 1)
                .setCommitIndex(commitIndex)
                .setLogEntries(List.of(entry(1, index, set(index))))
                .build());
    }

    private ReplicaStore begin(String... voters) {
        ReplicaStore store = rig.journal.begin(new InitialRaftGroupConfiguration("g", List.of(voters)), SELF);
        store.termChanged(1, null);
        return store;
    }

    private PatchedMicroRaftNode restart() throws IOException {
        rig.close();
        rig = new JournalRig(disk);
        timers.clear();
        value = 0;
        TimerScheduler scheduler = (millis, task) -> {
            timers.computeIfAbsent(rig.nanos + TimeUnit.MILLISECONDS.toNanos(millis), due -> new ArrayList<>())
                    .add(task);
            return TimerHandle.NONE;
        };
        PatchedMicroRaftNode.Wiring wiring = new PatchedMicroRaftNode.Wiring(
                scheduler, () -> rig.nanos, 1, (target, message) -> {}, leads -> {}, bugs::add);
        PatchedMicroRaftNode node = new PatchedMicroRaftNode(
                "g", SELF, List.of(), 10, new CounterHost(), wiring, rig.journal.resume(rig.replica()));
        node.start();
        return node;
    }

    private void pass(long millis) {
        long end = rig.nanos + TimeUnit.MILLISECONDS.toNanos(millis);
        while (timers.firstKey() <= end) {
            rig.nanos = Math.max(rig.nanos, timers.firstKey());
            timers.pollFirstEntry().getValue().forEach(Runnable::run);
        }
        rig.nanos = end;
    }

    private static void preVote(PatchedMicroRaftNode node, VoterId voter) {
        node.receive(FACTORY.createPreVoteResponseBuilder()
                .setGroupId("g")
                .setSender(voter)
                .setTerm(2)
                .setGranted(true)
                .build());
    }

    private static void vote(PatchedMicroRaftNode node, VoterId voter) {
        node.receive(FACTORY.createVoteResponseBuilder()
                .setGroupId("g")
                .setSender(voter)
                .setTerm(2)
                .setGranted(true)
                .build());
    }

    private static void acknowledge(PatchedMicroRaftNode node, VoterId follower, long index) {
        node.receive(FACTORY.createAppendEntriesSuccessResponseBuilder()
                .setGroupId("g")
                .setSender(follower)
                .setTerm(2)
                .setLastLogIndex(index)
                .build());
    }

    private static boolean leads(PatchedMicroRaftNode node) {
        return SELF.equals(node.node().getTerm().getLeaderEndpoint());
    }

    /** Claims a large state, so that no checkpoint is due. */
    private final class CounterHost implements PatchedMicroRaftNode.Host {
        @Override
        public Object apply(long index, Object operation) {
            value = Math.max(value, counter(List.of(StoredReplica.items(operation))));
            return value;
        }

        @Override
        public List<?> snapshot() {
            return List.of(set(value));
        }

        @Override
        public void install(long index, List<Object> chunks) {
            value = counter(chunks.stream().map(StoredReplica::items).toList());
        }

        @Override
        public void leaderChanged() {}

        @Override
        public Object newTermOperation(@Nullable Object unapplied) {
            return List.of();
        }

        @Override
        public long sizeOf(Object operation) {
            return 0;
        }

        @Override
        public long stateBytes() {
            return 64 << 20;
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static io.microraft.MembershipChangeMode.ADD_LEARNER;
import static io.microraft.MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER;
import static io.microraft.MembershipChangeMode.REMOVE_MEMBER;
import static io.microraft.RaftConfig.DEFAULT_RAFT_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.microraft.PlainRaftGroup.Name;
import io.gossip.consistent.internal.microraft.PlainRaftGroup.Packet;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.impl.log.RaftLog;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.VoteResponse;
import io.microraft.persistence.RestoredRaftState;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The reproductions of the reports in MICRORAFT.md, against MicroRaft without any workaround. Each test asserts
 * the <em>faulty</em> behaviour. If one fails after an upgrade, check that the fault is fixed, and delete the test, its report and
 * its workaround.
 */
class UpstreamFaultsTest {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    @Test
    void fourVotersLoseACommittedWriteAfterAnUncommittedRemoval() {
        PlainRaftGroup group = PlainRaftGroup.led(DEFAULT_RAFT_CONFIG, "abcd");
        group.lose(packet -> packet.involves('a'));
        assertThat(group.change('a', REMOVE_MEMBER, 'b')).isNotDone();

        // b wins with c and d, and commits with c alone.
        group.lose(packet -> packet.involves('a') || (packet.to() == 'd' && isAppend(packet)));
        group.run(15, "b");
        assertThat(group.write('b', "x")).isCompleted();

        // a and d are a majority of the voters in a's log.
        group.lose(packet -> packet.crosses("ad"));
        group.run(30);
        assertThat(group.write('a', "y")).isCompleted();
        assertThat(group.write('b', "z")).isCompleted();

        assertThat(group.applied('a')).containsExactly("y");
        assertThat(group.applied('b')).containsExactly("x", "z");
    }

    @Test
    void aRemovedCandidateCountsItsOwnVoteAndBecomesASecondLeader() {
        PlainRaftGroup group = PlainRaftGroup.led(DEFAULT_RAFT_CONFIG, "abcd");
        group.lose(packet -> packet.to() == 'a');
        assertThat(group.change('a', REMOVE_MEMBER, 'a')).isNotDone();

        // a steps down without learning that its removal is committed. b wins with c.
        group.lose(packet -> packet.involves('a') || packet.involves('d'));
        group.run(15, "ab");
        assertThat(group.write('b', "x")).isCompleted();
        assertThat(group.leaders()).isEqualTo("b");

        // Of the three voters, only d votes for a.
        group.lose(packet -> packet.crosses("ad"));
        group.run(5, "ab");

        assertThat(group.leaders()).isEqualTo("ab");
        assertThat(group.node('a').getTerm().getTerm())
                .isEqualTo(group.node('b').getTerm().getTerm());
    }

    @Test
    void aLeaderThatReachesOnlyALearnerKeepsItsLeaseAndReadsStaleData() {
        PlainRaftGroup group = PlainRaftGroup.led(DEFAULT_RAFT_CONFIG, "abc");
        group.start('l');
        assertThat(group.change('a', ADD_LEARNER, 'l')).isCompleted();

        group.lose(packet -> packet.crosses("al"));
        group.run(15, "abl");
        assertThat(group.write('b', "x")).isCompleted();
        group.run(600);

        CompletableFuture<Ordered<List<?>>> read =
                group.node('a').query("read", QueryPolicy.LEADER_LEASE, Optional.empty(), Optional.empty());
        assertThat(group.settled(read))
                .isCompletedWithValueMatching(stale -> stale.getResult().isEmpty());
    }

    @Test
    void twoOfThreeVotersElectNoLeaderIfTheBetterLogHasAnOldTerm() {
        PlainRaftGroup group = PlainRaftGroup.led(DEFAULT_RAFT_CONFIG, "abc");
        group.lose(packet -> packet.involves('a') || packet.message() instanceof VoteResponse);
        assertThat(group.write('a', "x")).isNotDone();
        group.run(20, "ac");

        // c's failed elections have raised the term of b. Now c is gone, and a is back.
        group.lose(packet -> packet.involves('c'));
        group.run(600);
        assertThat(group.leaders()).isEmpty();

        group.heal();
        group.run(15);
        assertThat(group.leaders()).hasSize(1);
    }

    @Test
    void aPreVoteForAnEarlierTermStartsAnElection() {
        PlainRaftGroup group = new PlainRaftGroup(DEFAULT_RAFT_CONFIG, "abc");
        group.lose(packet -> (packet.from() == 'c' && packet.message() instanceof PreVoteRequest)
                || (packet.to() == 'b' && isAppend(packet)));
        group.delay(packet -> packet.to() == 'b' && packet.message() instanceof PreVoteResponse ? 2_500 : 10);
        group.run(2);
        assertThat(group.leaders()).isEqualTo("a");
        assertThat(group.node('b').getTerm().getTerm()).isEqualTo(1);

        group.run(1);

        assertThat(group.node('b').getTerm().getTerm()).isEqualTo(2);
        assertThat(group.delivered())
                .noneMatch(packet -> packet.message() instanceof PreVoteResponse response
                        && response.isGranted()
                        && response.getTerm() == 2);
    }

    @Test
    void aLearnerWithTheBestLogBlocksEveryElection() {
        PlainRaftGroup group = PlainRaftGroup.led(DEFAULT_RAFT_CONFIG, "abc");
        group.start('l');
        assertThat(group.change('a', ADD_LEARNER, 'l')).isCompleted();
        group.run(5);
        group.lose(packet -> packet.involves('a'));
        assertThat(group.change('a', ADD_OR_PROMOTE_TO_FOLLOWER, 'l')).isNotDone();

        // b wins with c, but its first entry reaches only the learner.
        group.lose(packet -> packet.involves('a') || (packet.to() == 'c' && isAppend(packet)));
        group.run(15, "ab");
        assertThat(group.leaders()).isEqualTo("b");

        // Only b is gone, so both configurations have a majority.
        group.lose(packet -> packet.involves('b'));
        group.run(600);
        assertThat(group.leaders()).isEmpty();

        group.heal();
        group.run(15);
        assertThat(group.leaders()).hasSize(1);
    }

    @Test
    void candidatesOnASlowNetworkSplitTheVoteManyTimes() {
        PlainRaftGroup group = new PlainRaftGroup(DEFAULT_RAFT_CONFIG, "abc");
        group.lose(packet -> packet.involves('c'));
        group.delay(packet -> 300);

        group.run(600);

        assertThat(group.leaders()).hasSize(1);
        assertThat(group.node('a').getTerm().getTerm()).isGreaterThan(10);
    }

    @Test
    void removingTheTargetOfALeadershipTransferBlocksAllWrites() {
        PlainRaftGroup group = PlainRaftGroup.led(DEFAULT_RAFT_CONFIG, "abc");
        group.lose(packet -> packet.involves('c'));
        CompletableFuture<?> transfer = group.settled(group.node('a').transferLeadership(new Name('c')));
        assertThat(group.change('a', REMOVE_MEMBER, 'c')).isCompleted();

        group.run(600);

        assertThat(group.failures()).hasSize(1);
        assertThat(transfer).isNotDone();
        assertThat(group.leaders()).isEqualTo("a");
        assertThatThrownBy(() -> group.write('a', "x").getNow(null)).hasCauseInstanceOf(CannotReplicateException.class);
    }

    @Test
    void aFollowerWithASlowLinkNeverGetsASnapshot() {
        PlainRaftGroup group = PlainRaftGroup.led(
                RaftConfig.newBuilder()
                        .setCommitCountToTakeSnapshot(50)
                        .setTransferSnapshotsFromFollowersEnabled(false)
                        .build(),
                "abc");
        group.lose(packet -> packet.involves('c'));
        writeMany(group, 60);

        group.heal();
        group.delay(packet -> packet.involves('c') ? 1_100 : 0);
        group.run(600);
        assertThat(count(group, InstallSnapshotResponse.class)).isGreaterThan(100);
        assertThat(group.applied('c')).isEmpty();

        group.delay(packet -> packet.involves('c') ? 900 : 0);
        group.run(30);
        assertThat(group.applied('c')).hasSize(60);
    }

    @Test
    void aNewMemberNeedsOneRoundTripForEachEntry() {
        PlainRaftGroup group = PlainRaftGroup.led(DEFAULT_RAFT_CONFIG, "abc");
        writeMany(group, 1_000);
        group.start('l');

        assertThat(group.change('a', ADD_LEARNER, 'l')).isCompleted();

        assertThat(group.applied('l')).hasSize(1_000);
        assertThat(count(group, AppendEntriesFailureResponse.class)).isGreaterThanOrEqualTo(1_000);
    }

    @Test
    void aWriteDuringAReadWaitsForTheNextHeartbeat() {
        PlainRaftGroup group = PlainRaftGroup.led(DEFAULT_RAFT_CONFIG, "abc");

        CompletableFuture<?> read =
                group.node('a').query("read", QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
        CompletableFuture<?> write = group.write('a', "x");

        assertThat(read).isCompleted();
        assertThat(write).isNotDone();
        group.run(DEFAULT_RAFT_CONFIG.getLeaderHeartbeatPeriodSecs());
        assertThat(write).isCompleted();
    }

    /** The loop leaves no trace but its duration, so this ring has no slots, and fails at the first that is cleared. */
    @Test
    void anEmptyLogClearsSlotsToInstallASnapshot() throws ReflectiveOperationException {
        RaftLog log = RaftLog.create(100);
        Object ring = accessible(RaftLog.class, "log").get(log);
        accessible(ring.getClass(), "ringItems").set(ring, new Object[0]);

        assertThatThrownBy(() -> log.setSnapshot(snapshot(1_000_000, members(0, "a"))))
                .isInstanceOf(ArithmeticException.class);
    }

    @Test
    void aLearnerCannotBeRestoredFromASnapshotThatPromotesIt() {
        RestoredRaftState stored = new RestoredRaftState(
                MODELS.createRaftEndpointPersistentStateBuilder()
                        .setLocalEndpoint(new Name('l'))
                        .setVoting(false)
                        .build(),
                members(0, "ab"),
                MODELS.createRaftTermPersistentStateBuilder().setTerm(1).build(),
                snapshot(50, members(3, "abl")),
                List.of());
        RaftNode.RaftNodeBuilder builder = new PlainRaftGroup(DEFAULT_RAFT_CONFIG, "ab").builder('l');

        assertThatThrownBy(() -> builder.setRestoredState(stored).build())
                .hasRootCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void aRestoredLogDropsTheEntriesBeyondItsCapacity() {
        List<LogEntry> stored = LongStream.rangeClosed(1, 101)
                .mapToObj(index -> MODELS.createLogEntryBuilder()
                        .setTerm(1)
                        .setIndex(index)
                        .setOperation("x")
                        .build())
                .toList();

        RaftLog log = RaftLog.restore(100, null, stored);

        assertThat(log.lastLogOrSnapshotIndex()).isEqualTo(101);
        assertThat(log.containsLogEntry(1)).isFalse();
    }

    private static boolean isAppend(Packet packet) {
        return packet.message() instanceof AppendEntriesRequest;
    }

    private static void writeMany(PlainRaftGroup group, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(group.write('a', "x")).isCompleted();
        }
    }

    private static long count(PlainRaftGroup group, Class<?> type) {
        return group.delivered().stream()
                .filter(packet -> type.isInstance(packet.message()))
                .count();
    }

    private static Field accessible(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static RaftGroupMembersView members(long index, String voters) {
        List<RaftEndpoint> names = voters.chars()
                .<RaftEndpoint>mapToObj(letter -> new Name((char) letter))
                .toList();
        return MODELS.createRaftGroupMembersViewBuilder()
                .setLogIndex(index)
                .setMembers(names)
                .setVotingMembers(names)
                .build();
    }

    private static SnapshotEntry snapshot(long index, RaftGroupMembersView members) {
        return MODELS.createSnapshotEntryBuilder()
                .setTerm(1)
                .setIndex(index)
                .setGroupMembersView(members)
                .setSnapshotChunks(List.of(MODELS.createSnapshotChunkBuilder()
                        .setTerm(1)
                        .setIndex(index)
                        .setOperation(List.of())
                        .setSnapshotChunkIndex(0)
                        .setSnapshotChunkCount(1)
                        .setGroupMembersView(members)
                        .build()))
                .build();
    }
}

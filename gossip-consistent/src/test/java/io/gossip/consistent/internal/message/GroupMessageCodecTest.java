/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.Command;
import io.gossip.consistent.internal.state.CommandResponse;
import io.gossip.consistent.internal.state.LoggedRequest;
import io.gossip.consistent.internal.state.SnapshotRecord;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.message.RaftMessage;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GroupMessageCodecTest {
    private static final RaftModelFactory MODEL = new DefaultRaftModelFactory();
    private static final Voter VOTER = new Voter("1/ä", 77);
    private static final List<RaftEndpoint> VOTERS = List.of(VOTER, new Voter("b", 0));
    private static final ClientRequest REQUEST = new ClientRequest(
            5, 6, 4, Command.put(Command.Verb.PUT_IF_EQUAL, "map", "k", "old", "new", Long.MAX_VALUE));

    static Stream<GroupMessage> messages() {
        InitialVoters initialVoters = new InitialVoters("group", List.of("a", "b"));
        Ballot ballot = new Ballot(3, "a");
        return Stream.concat(
                raft().map(message -> new GroupMessage.Raft(77, message)),
                Stream.of(
                        new GroupMessage.Prepare(ballot),
                        new GroupMessage.Promise(ballot, Ballot.NONE, null),
                        new GroupMessage.Promise(ballot, ballot, initialVoters),
                        new GroupMessage.Accept(ballot, initialVoters),
                        new GroupMessage.Accepted(ballot),
                        new GroupMessage.GroupExists("group"),
                        new GroupMessage.StartReplica(initialVoters, 12),
                        new GroupMessage.Call("group", REQUEST),
                        new GroupMessage.Reply(6, GroupMessage.Outcome.RETRY, "b", null),
                        new GroupMessage.Reply(
                                6,
                                GroupMessage.Outcome.SUCCESS,
                                null,
                                new CommandResponse(true, -1, "text", Map.of("key", "value"))),
                        new GroupMessage.LockGranted(1, 2, 3),
                        new GroupMessage.Forward("b", new GroupMessage.Call("group", REQUEST)),
                        new GroupMessage.Forwarded("a", new GroupMessage.LockGranted(1, 2, 3))));
    }

    private static Stream<RaftMessage> raft() {
        RaftGroupMembersView view = MODEL.createRaftGroupMembersViewBuilder()
                .setLogIndex(9)
                .setMembers(VOTERS)
                .setVotingMembers(VOTERS)
                .build();
        return Stream.of(
                MODEL.createAppendEntriesRequestBuilder()
                        .setGroupId("g")
                        .setSender(VOTER)
                        .setTerm(2)
                        .setPreviousLogTerm(1)
                        .setPreviousLogIndex(1_000)
                        .setCommitIndex(999)
                        .setQuerySequenceNumber(8)
                        .setFlowControlSequenceNumber(9)
                        .setLogEntries(List.of(
                                MODEL.createLogEntryBuilder()
                                        .setIndex(1_001)
                                        .setTerm(2)
                                        .setOperation(new LoggedRequest(123, REQUEST))
                                        .build(),
                                MODEL.createLogEntryBuilder()
                                        .setIndex(1_002)
                                        .setTerm(2)
                                        .setOperation(MODEL.createUpdateRaftGroupMembersOpBuilder()
                                                .setMembers(VOTERS)
                                                .setVotingMembers(VOTERS)
                                                .setEndpoint(VOTER)
                                                .setMode(MembershipChangeMode.REMOVE_MEMBER)
                                                .build())
                                        .build()))
                        .build(),
                MODEL.createInstallSnapshotRequestBuilder()
                        .setGroupId("g")
                        .setSender(VOTER)
                        .setTerm(2)
                        .setSenderLeader(true)
                        .setSnapshotTerm(1)
                        .setSnapshotIndex(1_000)
                        .setTotalSnapshotChunkCount(3)
                        .setSnapshotChunk(MODEL.createSnapshotChunkBuilder()
                                .setIndex(1_000)
                                .setTerm(1)
                                .setSnapshotChunkIndex(2)
                                .setSnapshotChunkCount(3)
                                .setGroupMembersView(view)
                                .setOperation(List.of(
                                        new SnapshotRecord(SnapshotRecord.Kind.ENTRY, "map", "key", "value", 0, 0)))
                                .build())
                        .setSnapshottedMembers(VOTERS)
                        .setGroupMembersView(view)
                        .setQuerySequenceNumber(1)
                        .setFlowControlSequenceNumber(2)
                        .build(),
                MODEL.createVoteRequestBuilder()
                        .setGroupId("g")
                        .setSender(VOTER)
                        .setTerm(3)
                        .setLastLogTerm(2)
                        .setLastLogIndex(5)
                        .setSticky(true)
                        .build());
    }

    @ParameterizedTest
    @MethodSource("messages")
    void decodesEachEncodedMessage(GroupMessage message) {
        byte[] bytes = GroupMessageCodec.write(message);

        // MicroRaft's messages have no equals, but toString shows all their fields.
        assertThat(GroupMessageCodec.read(bytes)).hasToString(message.toString());
    }

    @ParameterizedTest
    @MethodSource("messages")
    void rejectsTruncatedInputAndSurvivesCorruption(GroupMessage message) {
        byte[] bytes = GroupMessageCodec.write(message);
        SplittableRandom random = new SplittableRandom(1);

        for (int length = 0; length < bytes.length; length++) {
            assertThat(GroupMessageCodec.read(Arrays.copyOf(bytes, length))).isNull();
        }
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = bytes.clone();
            damaged[random.nextInt(bytes.length)] = (byte) random.nextInt();
            damaged[random.nextInt(bytes.length)] = (byte) random.nextInt();
            GroupMessageCodec.read(damaged); // may be another message, but must not throw
        }
    }

    @Test
    void keepsTheOrderOfConstantsWhoseOrdinalsAreOnTheWire() {
        assertThat(Arrays.toString(Command.Verb.values()))
                .isEqualTo(
                        "[GET, SIZE, ENTRIES, GET_COUNTER, LOCK_STATUS, KEEP_ALIVE, OPEN_SESSION, END_SESSION, TICK, PUT,"
                                + " PUT_IF_ABSENT, PUT_IF_PRESENT, PUT_IF_EQUAL, CLEAR, ADD, SET_IF_EQUAL, ACQUIRE, RELEASE]");
        assertThat(Arrays.toString(SnapshotRecord.Kind.values()))
                .isEqualTo("[TIME, ENTRY, COUNTER, LOCK_REQUEST, SESSION, RESPONSE]");
        assertThat(Arrays.toString(GroupMessage.Outcome.values()))
                .isEqualTo("[SUCCESS, RETRY, SESSION_ENDED, DECLINED, STATE_FULL, LOCK_HELD]");
    }
}

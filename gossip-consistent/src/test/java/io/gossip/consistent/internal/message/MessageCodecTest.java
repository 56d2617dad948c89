/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.state.Answer;
import io.gossip.consistent.internal.state.Command;
import io.gossip.consistent.internal.state.Entry;
import io.gossip.consistent.internal.state.Fact;
import io.gossip.consistent.internal.state.Request;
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

class MessageCodecTest {
    private static final RaftModelFactory MODEL = new DefaultRaftModelFactory();
    private static final Voter VOTER = new Voter("1/ä", 77);
    private static final List<RaftEndpoint> VOTERS = List.of(VOTER, new Voter("b", 0));
    private static final Request REQUEST =
            new Request(5, 6, 4, Command.put(Command.Verb.PUT_IF_EQUAL, "map", "k", "old", "new", Long.MAX_VALUE));

    static Stream<Message> messages() {
        Founders initialVoters = new Founders("group", List.of("a", "b"));
        Ballot ballot = new Ballot(3, "a");
        return Stream.concat(
                raft().map(message -> new Message.Raft(77, message)),
                Stream.of(
                        new Message.Prepare(ballot),
                        new Message.Promise(ballot, Ballot.NONE, null),
                        new Message.Promise(ballot, ballot, initialVoters),
                        new Message.Accept(ballot, initialVoters),
                        new Message.Accepted(ballot),
                        new Message.GroupExists("group"),
                        new Message.StartReplica(initialVoters, 12),
                        new Message.Call("group", REQUEST),
                        new Message.Reply(6, Message.Outcome.RETRY, "b", null),
                        new Message.Reply(
                                6, Message.Outcome.SUCCESS, null, new Answer(true, -1, "text", Map.of("key", "value"))),
                        new Message.LockGranted(1, 2, 3),
                        new Message.Forward("b", new Message.Call("group", REQUEST)),
                        new Message.Forwarded("a", new Message.LockGranted(1, 2, 3))));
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
                                        .setOperation(new Entry(123, REQUEST))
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
                                .setOperation(List.of(new Fact(Fact.Kind.ENTRY, "map", "key", "value", 0, 0)))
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
    void decodesEachEncodedMessage(Message message) {
        byte[] bytes = MessageCodec.write(message);

        // MicroRaft's messages have no equals, but toString shows all their fields.
        assertThat(MessageCodec.read(bytes)).hasToString(message.toString());
    }

    @ParameterizedTest
    @MethodSource("messages")
    void rejectsTruncatedInputAndSurvivesCorruption(Message message) {
        byte[] bytes = MessageCodec.write(message);
        SplittableRandom random = new SplittableRandom(1);

        for (int length = 0; length < bytes.length; length++) {
            assertThat(MessageCodec.read(Arrays.copyOf(bytes, length))).isNull();
        }
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = bytes.clone();
            damaged[random.nextInt(bytes.length)] = (byte) random.nextInt();
            damaged[random.nextInt(bytes.length)] = (byte) random.nextInt();
            MessageCodec.read(damaged); // may be another message, but must not throw
        }
    }

    @Test
    void keepsTheOrderOfConstantsWhoseOrdinalsAreOnTheWire() {
        assertThat(Arrays.toString(Command.Verb.values()))
                .isEqualTo(
                        "[GET, SIZE, ENTRIES, GET_COUNTER, LOCK_STATUS, KEEP_ALIVE, OPEN_SESSION, END_SESSION, TICK, PUT,"
                                + " PUT_IF_ABSENT, PUT_IF_PRESENT, PUT_IF_EQUAL, CLEAR, ADD, SET_IF_EQUAL, ACQUIRE, RELEASE]");
        assertThat(Arrays.toString(Fact.Kind.values()))
                .isEqualTo("[TIME, ENTRY, COUNTER, LOCK_REQUEST, SESSION, RESPONSE]");
        assertThat(Arrays.toString(Message.Outcome.values()))
                .isEqualTo("[SUCCESS, RETRY, SESSION_ENDED, DECLINED, STATE_FULL, LOCK_HELD]");
    }
}

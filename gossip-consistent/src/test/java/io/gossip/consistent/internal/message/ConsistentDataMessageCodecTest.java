/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.ListingQuery;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineOperation.SetIfEqual;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.SessionEntry;
import io.gossip.consistent.internal.state.WireCode;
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
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ConsistentDataMessageCodecTest {
    private static final RaftModelFactory MODEL = new DefaultRaftModelFactory();
    private static final VoterId VOTER = new VoterId("1/ä", 77);
    private static final List<RaftEndpoint> VOTERS = List.of(VOTER, new VoterId("b", 0));
    private static final ClientRequest REQUEST =
            new ClientRequest(5, 6, 4, new Put(Condition.IF_EQUAL, "map", "k", "old", "new", Long.MAX_VALUE));

    static Stream<ConsistentDataMessage> messages() {
        InitialRaftGroupConfiguration initialVoters = new InitialRaftGroupConfiguration("group", List.of("a", "b"));
        PaxosBallot ballot = new PaxosBallot(3, "a");
        return Stream.concat(
                raft().map(message -> new ConsistentDataMessage.Raft(77, message)),
                Stream.of(
                        new ConsistentDataMessage.Prepare(ballot),
                        new ConsistentDataMessage.Promise(ballot, PaxosBallot.NONE, null),
                        new ConsistentDataMessage.Promise(ballot, ballot, initialVoters),
                        new ConsistentDataMessage.Accept(ballot, initialVoters),
                        new ConsistentDataMessage.Accepted(ballot),
                        new ConsistentDataMessage.GroupExists("group"),
                        new ConsistentDataMessage.StartReplica(initialVoters, 12),
                        new ConsistentDataMessage.Call("group", REQUEST),
                        new ConsistentDataMessage.Reply(6, ConsistentDataMessage.Outcome.RETRY, "b", null),
                        new ConsistentDataMessage.Reply(
                                6,
                                ConsistentDataMessage.Outcome.SUCCESS,
                                null,
                                new EncodedResponse(true, -1, "text", Map.of("key", "value"))),
                        new ConsistentDataMessage.LockGranted(1, 2, 3),
                        new ConsistentDataMessage.Forward("b", new ConsistentDataMessage.Call("group", REQUEST)),
                        new ConsistentDataMessage.Forwarded("a", new ConsistentDataMessage.LockGranted(1, 2, 3))));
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
                                        .setOperation(new RaftLogRequest(123, REQUEST))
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
                                .setOperation(List.of(new MapEntry("map", "key", "value", 0)))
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
    void decodesEachEncodedMessage(ConsistentDataMessage message) {
        byte[] bytes = ConsistentDataMessageCodec.write(message);

        // MicroRaft's messages have no equals, but toString shows all their fields.
        assertThat(ConsistentDataMessageCodec.read(bytes)).hasToString(message.toString());
    }

    @ParameterizedTest
    @MethodSource("messages")
    void rejectsTruncatedInputAndSurvivesCorruption(ConsistentDataMessage message) {
        byte[] bytes = ConsistentDataMessageCodec.write(message);
        SplittableRandom random = new SplittableRandom(1);

        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThatIllegalArgumentException().isThrownBy(() -> ConsistentDataMessageCodec.read(truncated));
        }
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = bytes.clone();
            damaged[random.nextInt(bytes.length)] = (byte) random.nextInt();
            damaged[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                ConsistentDataMessageCodec.read(damaged); // may be another message
            } catch (IllegalArgumentException malformed) {
                // The cause is logged, so it may quote at most one byte of the message.
                assertThat(malformed).hasMessageMatching("it [a-z ]+(\\d{1,3}|64 bits)?");
            }
        }
    }

    @Test
    void keepsTheCodesOfConstantsOnTheWire() {
        assertThat(inOrderOfCodes(StateMachineOperation.Verb.values()))
                .isEqualTo(
                        "[GET, SIZE, ENTRIES, GET_COUNTER, LOCK_STATUS, KEEP_ALIVE, OPEN_SESSION, END_SESSION, TICK, PUT,"
                                + " PUT_IF_ABSENT, PUT_IF_PRESENT, PUT_IF_EQUAL, CLEAR, ADD, SET_IF_EQUAL, ACQUIRE, RELEASE]");
        assertThat(inOrderOfCodes(SnapshotCodec.Kind.values()))
                .isEqualTo("[TIME, ENTRY, COUNTER, LOCK_REQUEST, SESSION, RESPONSE]");
        assertThat(inOrderOfCodes(ConsistentDataMessage.Outcome.values()))
                .isEqualTo("[SUCCESS, RETRY, SESSION_ENDED, DECLINED, STATE_FULL, LOCK_HELD]");
        assertThat(inOrderOfCodes(ListingQuery.Kind.values())).isEqualTo("[NOTHING, LOCKS, MAPS, COUNTERS]");
    }

    @Test
    void readsAStoredSessionWithoutALease() {
        assertThat(snapshotRecord(SnapshotCodec.Kind.SESSION, "")).isEqualTo(new SessionEntry(5, "name", 0, 6));
    }

    @ParameterizedTest
    @EnumSource(names = {"ENTRY", "LOCK_REQUEST", "SESSION"})
    void rejectsASnapshotRecordWithoutItsValueOrNumber(SnapshotCodec.Kind kind) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> snapshotRecord(kind, "secret"))
                .withMessageNotContaining("secret");
    }

    private static StateMachineSnapshotEntry snapshotRecord(SnapshotCodec.Kind kind, String key) {
        RaftWireWriter out = new RaftWireWriter();
        out.code(kind.code());
        out.text("name");
        out.text(key);
        out.textOrNull(null);
        out.number(5);
        out.number(6);
        return SnapshotCodec.read(new RaftWireReader(out.bytes()));
    }

    private static String inOrderOfCodes(WireCode[] constants) {
        WireCode[] sorted = new WireCode[constants.length];
        for (WireCode constant : constants) {
            sorted[constant.code()] = constant;
        }
        return Arrays.toString(sorted);
    }

    @Test
    void rejectsAMalformedDecimalNumberWithoutQuotingIt() {
        byte[] bytes = ConsistentDataMessageCodec.write(
                new ConsistentDataMessage.Call("group", new ClientRequest(5, 6, 4, new SetIfEqual("counter", 7, 8))));
        bytes[bytes.length - 3] = 'x';

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConsistentDataMessageCodec.read(bytes))
                .withMessageNotContaining("x")
                .withNoCause();
    }
}

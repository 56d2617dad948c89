/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.ConsistentDataMessage.Call;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Outcome;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Raft;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Reply;
import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.RaftStateMachine;
import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineOperation.Entries;
import io.gossip.consistent.internal.state.StateMachineOperation.Paging;
import io.gossip.consistent.internal.state.StateMachineOperation.Verb;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.microraft.MembershipChangeMode;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.RaftGroupOp;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pins the bytes of messages, log entries and snapshots, which members of different releases exchange during an upgrade.
 * A round trip cannot do that, because it still succeeds if the encoder and the decoder change together.
 */
class GoldenBytesTest {
    private static final Path FILE = Path.of("src/test/resources/golden-bytes.txt");
    private static final Map<String, ConsistentDataMessage> MESSAGES = GoldenMessages.all();
    private static final Map<String, String> STORED = readStored();

    static Set<String> names() {
        return MESSAGES.keySet();
    }

    @ParameterizedTest
    @MethodSource("names")
    void encodesToTheStoredBytes(String name) {
        String hex = HexFormat.of().formatHex(ConsistentDataMessageCodec.write(message(name)));

        assertThat(STORED)
                .as("%s, to which a new message adds: %s %s", FILE, name, hex)
                .containsKey(name);
        assertThat(hex)
                .as("the bytes of %s, which released members expect", name)
                .isEqualTo(STORED.get(name));
    }

    @ParameterizedTest
    @MethodSource("names")
    void decodesTheStoredBytes(String name) {
        // MicroRaft's messages have no equals, and toString hides keys and values.
        assertThat(decoded(name)).hasSameClassAs(message(name));
        assertThat(decoded(name)).usingRecursiveComparison().isEqualTo(message(name));
    }

    @Test
    void checksEveryStoredLine() {
        assertThat(STORED.keySet()).isNotEmpty().isSubsetOf(MESSAGES.keySet());
    }

    @Test
    void theStoredSnapshotRestoresAStateThatGivesTheStoredResponses() {
        RaftStateMachine state = new RaftStateMachine((member, session, requestId, token) -> {});
        state.install(2_000, List.of(storedSnapshot()));

        assertThat(state.snapshot()).containsExactly(storedSnapshot());
        assertThat(List.of("get", "size", "getCounter", "lockStatus", "lockStatus-waiting", "keepAlive", "firstPage"))
                .allSatisfy(read -> assertThat(state.read(((Call) decoded("call/" + read)).request())
                                .encode())
                        .isEqualTo(((Reply) decoded("reply/" + read)).response()));
    }

    @Test
    void coversEveryTypeOfMessage() {
        assertThat(ConsistentDataMessage.class.getPermittedSubclasses())
                .isNotEmpty()
                .allSatisfy(type -> assertThat(MESSAGES.values()).hasAtLeastOneElementOfType(type));
        assertThat(messages(Reply.class).map(Reply::outcome)).contains(Outcome.values());
    }

    @Test
    void coversEveryMessageAndOperationOfMicroRaft() {
        assertThat(modelTypes(RaftMessage.class))
                .isNotEmpty()
                .allSatisfy(type -> assertThat(raftMessages()).hasAtLeastOneElementOfType(type));
        assertThat(modelTypes(RaftGroupOp.class))
                .isNotEmpty()
                .allSatisfy(type -> assertThat(logged(RaftGroupOp.class)).hasAtLeastOneElementOfType(type));
        assertThat(logged(UpdateRaftGroupMembersOp.class).map(UpdateRaftGroupMembersOp::getMode))
                .contains(MembershipChangeMode.values());
    }

    @Test
    void coversEveryVerb() {
        assertThat(messages(Call.class).map(call -> call.request().command().verb()))
                .contains(Verb.values());
        assertThat(logged(RaftLogRequest.class)
                        .map(entry -> entry.request().command().verb()))
                .containsAll(
                        Stream.of(Verb.values()).filter(verb -> !verb.isRead()).toList());
    }

    /** An operation can add a hint to an existing verb, which changes the bytes as much as a new verb does. */
    @Test
    void coversEveryTypeOfOperation() {
        List<StateMachineOperation<?>> operations = messages(Call.class)
                .<StateMachineOperation<?>>map(call -> call.request().command())
                .toList();

        assertThat(StateMachineOperation.class.getPermittedSubclasses())
                .isNotEmpty()
                .allSatisfy(type -> assertThat(operations).hasAtLeastOneElementOfType(type));
        assertThat(only(Entries.class, operations.stream()).map(Entries::paging))
                .contains(Paging.values());
    }

    @Test
    void coversEveryKindOfSnapshotRecord() {
        assertThat(StateMachineSnapshotEntry.class.getPermittedSubclasses())
                .isNotEmpty()
                .allSatisfy(type -> assertThat(storedSnapshot()).hasAtLeastOneElementOfType(type));
    }

    @Test
    void snapshotRecordsKeepTheLengthsThatDecideWhereAChunkEnds() {
        assertThat(storedSnapshot())
                .extracting(StateMachineSnapshotEntry::length)
                .containsExactly(32, 41, 38, 39, 37, 39, 39, 36, 36, 36, 37, 36, 36, 36, 36, 52, 37);
    }

    @Test
    void everyTypeOfOperationDecodesItsStoredResponsesWithoutLoss() {
        Set<Class<?>> covered = new HashSet<>();
        for (String name : STORED.keySet()) {
            String call = name.replaceFirst("^(reply|leader)/", "call/").replace("-dropped", "");
            if (decoded(name) instanceof Reply reply && decoded(call) instanceof Call request) {
                StateMachineOperation<?> operation = request.request().command();
                EncodedResponse stored = Objects.requireNonNull(reply.response());
                assertThat(operation.decode(stored).encode()).as(name).isEqualTo(stored);
                covered.add(operation.getClass());
            }
        }
        assertThat(covered).contains(StateMachineOperation.class.getPermittedSubclasses());
    }

    /** MicroRaft's types are not sealed, but its factory has a builder for each, which is nested in the type. */
    private static Stream<Class<?>> modelTypes(Class<?> parent) {
        return Stream.of(RaftModelFactory.class.getMethods())
                .map(Method::getReturnType)
                .<Class<?>>flatMap(builder -> Stream.ofNullable(builder.getEnclosingClass()))
                .filter(parent::isAssignableFrom);
    }

    private static <T> Stream<T> messages(Class<T> type) {
        return only(type, MESSAGES.values().stream());
    }

    private static Stream<RaftMessage> raftMessages() {
        return messages(Raft.class).map(Raft::message);
    }

    private static <T> Stream<T> logged(Class<T> type) {
        return only(
                type,
                only(AppendEntriesRequest.class, raftMessages())
                        .flatMap(request -> request.getLogEntries().stream())
                        .map(LogEntry::getOperation));
    }

    private static <T> Stream<T> only(Class<T> type, Stream<?> all) {
        return all.filter(type::isInstance).map(type::cast);
    }

    private static List<StateMachineSnapshotEntry> storedSnapshot() {
        RaftMessage request = ((Raft) decoded("snapshot/state")).message();
        SnapshotChunk chunk = Objects.requireNonNull(((InstallSnapshotRequest) request).getSnapshotChunk());
        return ((List<?>) chunk.getOperation())
                .stream().map(StateMachineSnapshotEntry.class::cast).toList();
    }

    private static ConsistentDataMessage message(String name) {
        return Objects.requireNonNull(MESSAGES.get(name), name);
    }

    private static ConsistentDataMessage decoded(String name) {
        String hex = Objects.requireNonNull(STORED.get(name), () -> FILE + " has no line for " + name);
        return ConsistentDataMessageCodec.read(HexFormat.of().parseHex(hex));
    }

    private static Map<String, String> readStored() {
        try {
            return Files.readAllLines(FILE).stream()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" ", 2))
                    .collect(Collectors.toMap(line -> line[0], line -> line[1]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

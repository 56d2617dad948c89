/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.CommandResponse;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.SnapshotRecord;
import io.gossip.consistent.internal.state.StateMachineCommand;
import java.util.LinkedHashMap;
import java.util.Map;

/** Encodes and decodes the requests, responses and snapshot records of the state machine. */
@SuppressWarnings("EnumOrdinal") // the ordinals are the codes on the wire
final class StateMachineCodec {
    private static final StateMachineCommand.Verb[] VERBS = StateMachineCommand.Verb.values();
    private static final SnapshotRecord.Kind[] KINDS = SnapshotRecord.Kind.values();

    private StateMachineCodec() {}

    static void write(ByteWriter out, ClientRequest request) {
        out.number(request.session());
        out.number(request.number());
        out.number(request.settledBelow());
        StateMachineCommand command = request.command();
        out.code(command.verb().ordinal());
        out.text(command.name());
        out.text(command.key());
        out.textOrNull(command.expected());
        out.textOrNull(command.value());
        out.number(command.number());
    }

    static ClientRequest readRequest(ByteReader in) {
        return new ClientRequest(
                in.number(),
                in.number(),
                in.number(),
                new StateMachineCommand(
                        in.code(VERBS), in.text(), in.text(), in.textOrNull(), in.textOrNull(), in.number()));
    }

    static void write(ByteWriter out, RaftLogRequest entry) {
        out.number(entry.timeMillis());
        write(out, entry.request());
    }

    static RaftLogRequest readEntry(ByteReader in) {
        return new RaftLogRequest(in.number(), readRequest(in));
    }

    static void write(ByteWriter out, CommandResponse response) {
        out.flag(response.isDone());
        out.number(response.number());
        out.textOrNull(response.text());
        out.all(response.entries().entrySet(), entry -> {
            out.text(entry.getKey());
            out.text(entry.getValue());
        });
    }

    static CommandResponse readResponse(ByteReader in) {
        boolean isDone = in.flag();
        long number = in.number();
        String text = in.textOrNull();
        Map<String, String> entries = new LinkedHashMap<>();
        in.all(() -> entries.put(in.text(), in.text()));
        return new CommandResponse(isDone, number, text, entries);
    }

    static void write(ByteWriter out, SnapshotRecord item) {
        out.code(item.kind().ordinal());
        out.text(item.name());
        out.text(item.key());
        out.textOrNull(item.text());
        out.number(item.number());
        out.number(item.second());
    }

    static SnapshotRecord readRecord(ByteReader in) {
        return new SnapshotRecord(in.code(KINDS), in.text(), in.text(), in.textOrNull(), in.number(), in.number());
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.StateMachineResponse;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import java.util.LinkedHashMap;
import java.util.Map;

/** Encodes and decodes the requests, responses and snapshot records of the state machine. */
final class StateMachineCodec {
    private static final StateMachineSnapshotEntry.Kind[] KINDS = StateMachineSnapshotEntry.Kind.values();

    private StateMachineCodec() {}

    static void write(RaftWireWriter out, ClientRequest request) {
        out.number(request.session());
        out.number(request.number());
        out.number(request.settledBelow());
        OperationCodec.write(out, request.command());
    }

    static ClientRequest readRequest(RaftWireReader in) {
        return new ClientRequest(in.number(), in.number(), in.number(), OperationCodec.read(in));
    }

    static void write(RaftWireWriter out, RaftLogRequest entry) {
        out.number(entry.timeMillis());
        write(out, entry.request());
    }

    static RaftLogRequest readEntry(RaftWireReader in) {
        return new RaftLogRequest(in.number(), readRequest(in));
    }

    static void write(RaftWireWriter out, StateMachineResponse response) {
        out.flag(response.isDone());
        out.number(response.number());
        out.textOrNull(response.text());
        out.all(response.entries().entrySet(), entry -> {
            out.text(entry.getKey());
            out.text(entry.getValue());
        });
    }

    static StateMachineResponse readResponse(RaftWireReader in) {
        boolean isDone = in.flag();
        long number = in.number();
        String text = in.textOrNull();
        Map<String, String> entries = new LinkedHashMap<>();
        in.all(() -> entries.put(in.text(), in.text()));
        return new StateMachineResponse(isDone, number, text, entries);
    }

    static void write(RaftWireWriter out, StateMachineSnapshotEntry item) {
        out.code(item.kind().code());
        out.text(item.name());
        out.text(item.key());
        out.textOrNull(item.text());
        out.number(item.number());
        out.number(item.second());
    }

    static StateMachineSnapshotEntry readRecord(RaftWireReader in) {
        return new StateMachineSnapshotEntry(
                in.code(KINDS), in.text(), in.text(), in.textOrNull(), in.number(), in.number());
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.RaftLogRequest;
import java.util.LinkedHashMap;
import java.util.Map;

/** Encodes and decodes the requests and responses of the state machine. */
final class StateMachineCodec {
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

    static void write(RaftWireWriter out, EncodedResponse response) {
        out.flag(response.flag());
        out.number(response.number());
        out.textOrNull(response.text());
        out.all(response.entries().entrySet(), entry -> {
            out.text(entry.getKey());
            out.text(entry.getValue());
        });
    }

    static EncodedResponse readResponse(RaftWireReader in) {
        boolean flag = in.flag();
        long number = in.number();
        String text = in.textOrNull();
        Map<String, String> entries = new LinkedHashMap<>();
        in.all(() -> entries.put(in.text(), in.text()));
        return new EncodedResponse(flag, number, text, entries);
    }
}

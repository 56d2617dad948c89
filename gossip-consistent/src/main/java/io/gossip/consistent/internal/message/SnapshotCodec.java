/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.CachedResponse;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.LockEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.SessionEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Time;
import io.gossip.consistent.internal.state.WireCode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes snapshot records. All kinds have the same fields on the wire, and only this class knows their use. */
final class SnapshotCodec {
    enum Kind implements WireCode {
        TIME(0),
        ENTRY(1),
        COUNTER(2),
        LOCK_REQUEST(3),
        SESSION(4),
        RESPONSE(5);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    private record Fields(
            Kind kind, String name, String key, @Nullable String text, long first, long second) {}

    private static final Kind[] KINDS = Kind.values();

    private SnapshotCodec() {}

    static void write(RaftWireWriter out, StateMachineSnapshotEntry item) {
        Fields fields = fields(item);
        out.code(fields.kind.code());
        out.text(fields.name);
        out.text(fields.key);
        out.textOrNull(fields.text);
        out.number(fields.first);
        out.number(fields.second);
    }

    private static Fields fields(StateMachineSnapshotEntry item) {
        return switch (item) {
            case Time time -> new Fields(Kind.TIME, "", "", null, time.millis(), time.indexOffset());
            case MapEntry entry ->
                new Fields(Kind.ENTRY, entry.map(), entry.key(), entry.value(), entry.expiresAtMillis(), 0);
            case Counter counter -> new Fields(Kind.COUNTER, counter.name(), "", null, counter.value(), 0);
            case LockEntry request -> {
                String token = Long.toString(request.token());
                yield new Fields(
                        Kind.LOCK_REQUEST, request.lock(), token, null, request.session(), request.requestId());
            }
            case SessionEntry session -> {
                String lease = Long.toString(session.leaseMillis());
                yield new Fields(Kind.SESSION, session.member(), lease, null, session.id(), session.settledBelow());
            }
            case CachedResponse cached -> {
                EncodedResponse response = cached.response();
                String flag = Boolean.toString(response.flag());
                yield new Fields(Kind.RESPONSE, "", flag, response.text(), cached.request(), response.number());
            }
        };
    }

    static StateMachineSnapshotEntry read(RaftWireReader in) {
        Kind kind = in.code(KINDS);
        String name = in.text();
        String key = in.text();
        String text = in.textOrNull();
        long first = in.number();
        long second = in.number();
        return switch (kind) {
            case TIME -> new Time(first, second);
            case ENTRY -> {
                if (text == null) {
                    throw new IllegalArgumentException("it has a map entry without a value");
                }
                yield new MapEntry(name, key, text, first);
            }
            case COUNTER -> new Counter(name, first);
            case LOCK_REQUEST -> new LockEntry(name, first, second, OperationCodec.decimal(key));
            // A stored session may have no lease.
            case SESSION -> new SessionEntry(first, name, key.isEmpty() ? 0 : OperationCodec.decimal(key), second);
            case RESPONSE ->
                new CachedResponse(first, new EncodedResponse(Boolean.parseBoolean(key), second, text, Map.of()));
        };
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineOperation.Acquire;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Clear;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.DropZeros;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Entries;
import io.gossip.consistent.internal.state.StateMachineOperation.Get;
import io.gossip.consistent.internal.state.StateMachineOperation.GetCounter;
import io.gossip.consistent.internal.state.StateMachineOperation.GetPosition;
import io.gossip.consistent.internal.state.StateMachineOperation.KeepAlive;
import io.gossip.consistent.internal.state.StateMachineOperation.LockStatus;
import io.gossip.consistent.internal.state.StateMachineOperation.NextPage;
import io.gossip.consistent.internal.state.StateMachineOperation.OpenSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Paging;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineOperation.Release;
import io.gossip.consistent.internal.state.StateMachineOperation.SetIfEqual;
import io.gossip.consistent.internal.state.StateMachineOperation.Size;
import io.gossip.consistent.internal.state.StateMachineOperation.Tick;
import io.gossip.consistent.internal.state.StateMachineOperation.Verb;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes operations in their stored layout, which has the same fields for every verb. It has only one
 * number, so further ones travel as decimal text, and hints travel in the fields that the verb does not use.
 */
final class OperationCodec {
    private static final Verb[] VERBS = Verb.values();

    private static final String ONLY_IF_FREE = "try";
    private static final String LEAVING = "leaving";
    private static final String PAGED_ENTRIES = "entries";
    private static final String PAGED_KEYS = "keys";
    private static final String NEXT_PAGE = "next";
    private static final String DROP_ZEROS = "drop";
    private static final String POSITION = "position";

    /** The fields that follow the verb. */
    private record Fields(
            String name,
            String key,
            @Nullable String expected,
            @Nullable String value,
            long number) {
        Fields(String name, String key, long number) {
            this(name, key, null, null, number);
        }
    }

    private OperationCodec() {}

    static void write(RaftWireWriter out, StateMachineOperation<?> operation) {
        Fields fields = fields(operation);
        out.code(operation.verb().code());
        out.text(fields.name);
        out.text(fields.key);
        out.textOrNull(fields.expected);
        out.textOrNull(fields.value);
        out.number(fields.number);
    }

    private static Fields fields(StateMachineOperation<?> operation) {
        return switch (operation) {
            case Get get -> new Fields(get.map(), get.key(), 0);
            case Size size -> new Fields(size.map(), "", 0);
            case Entries entries -> {
                String hint = switch (entries.paging()) {
                    case NONE -> "";
                    case ENTRIES -> PAGED_ENTRIES;
                    case KEYS -> PAGED_KEYS;
                };
                yield new Fields(entries.map(), hint, 0);
            }
            case NextPage page -> new Fields("", NEXT_PAGE, Long.toString(page.offset()), null, page.listing());
            case GetCounter get -> new Fields(get.counter(), "", 0);
            case LockStatus status -> new Fields(status.lock(), "", status.requestId());
            case GetPosition _ -> new Fields("", POSITION, -1);
            case KeepAlive alive ->
                new Fields(
                        alive.member(),
                        alive.isLeaving() ? LEAVING : "",
                        alive.heldLocks() < 0 ? null : Long.toString(alive.heldLocks()),
                        alive.tokenFloor() == 0 ? null : Long.toString(alive.tokenFloor()),
                        alive.admission());
            case OpenSession open -> new Fields(open.member(), "", open.leaseMillis());
            case EndSession end -> new Fields("", "", end.session());
            case Tick _ -> new Fields("", "", 0);
            case DropZeros drop -> new Fields("", DROP_ZEROS, drop.maxStateBytes());
            case Put put -> new Fields(put.map(), put.key(), put.expected(), put.value(), put.ttlMillis());
            case Clear clear -> new Fields(clear.map(), "", 0);
            case Add add -> new Fields(add.counter(), "", add.amount());
            case SetIfEqual set -> new Fields(set.counter(), "", Long.toString(set.expected()), null, set.value());
            case Acquire acquire ->
                new Fields(acquire.lock(), acquire.isOnlyIfFree() ? ONLY_IF_FREE : "", acquire.requestId());
            case Release release -> new Fields(release.lock(), "", release.requestId());
        };
    }

    static StateMachineOperation<?> read(RaftWireReader in) {
        Verb verb = in.code(VERBS);
        String name = in.text();
        String key = in.text();
        String expected = in.textOrNull();
        String value = in.textOrNull();
        long number = in.number();
        return switch (verb) {
            case GET -> new Get(name, key);
            case SIZE -> new Size(name);
            case ENTRIES ->
                switch (key) {
                    case NEXT_PAGE -> new NextPage(number, decimal(expected));
                    case PAGED_ENTRIES -> new Entries(name, Paging.ENTRIES);
                    case PAGED_KEYS -> new Entries(name, Paging.KEYS);
                    default -> new Entries(name, Paging.NONE);
                };
            case GET_COUNTER -> new GetCounter(name);
            case LOCK_STATUS -> key.equals(POSITION) ? new GetPosition() : new LockStatus(name, number);
            case KEEP_ALIVE ->
                new KeepAlive(
                        name,
                        number,
                        !key.isEmpty(),
                        expected == null ? -1 : decimal(expected),
                        value == null ? 0 : decimal(value));
            case OPEN_SESSION -> new OpenSession(name, number);
            case END_SESSION -> new EndSession(number);
            case TICK -> key.equals(DROP_ZEROS) ? new DropZeros(number) : new Tick();
            case PUT -> new Put(Condition.ALWAYS, name, key, expected, value, number);
            case PUT_IF_ABSENT -> new Put(Condition.IF_ABSENT, name, key, expected, value, number);
            case PUT_IF_PRESENT -> new Put(Condition.IF_PRESENT, name, key, expected, value, number);
            case PUT_IF_EQUAL -> new Put(Condition.IF_EQUAL, name, key, expected, value, number);
            case CLEAR -> new Clear(name);
            case ADD -> new Add(name, number);
            case SET_IF_EQUAL -> new SetIfEqual(name, decimal(expected), number);
            case ACQUIRE -> new Acquire(name, number, key.equals(ONLY_IF_FREE));
            case RELEASE -> new Release(name, number);
        };
    }

    @SuppressWarnings("UnusedException") // the cause quotes the text, which may be part of a key or a value
    static long decimal(@Nullable String text) {
        try {
            return Long.parseLong(text == null ? "" : text);
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException("it has a malformed decimal number");
        }
    }
}

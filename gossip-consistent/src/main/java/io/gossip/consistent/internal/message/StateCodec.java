/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.Answer;
import io.gossip.consistent.internal.state.Command;
import io.gossip.consistent.internal.state.Entry;
import io.gossip.consistent.internal.state.Fact;
import io.gossip.consistent.internal.state.Request;
import java.util.LinkedHashMap;
import java.util.Map;

/** Bytes of what the shared state takes and gives. */
@SuppressWarnings("EnumOrdinal") // the order of constants is that of their codes
final class StateCodec {
    private static final Command.Verb[] VERBS = Command.Verb.values();
    private static final Fact.Kind[] KINDS = Fact.Kind.values();

    private StateCodec() {}

    static void write(ByteWriter out, Request request) {
        out.number(request.session());
        out.number(request.number());
        out.number(request.settledBelow());
        Command command = request.command();
        out.code(command.verb().ordinal());
        out.text(command.name());
        out.text(command.key());
        out.textOrNull(command.expected());
        out.textOrNull(command.value());
        out.number(command.number());
    }

    static Request readRequest(ByteReader in) {
        return new Request(
                in.number(),
                in.number(),
                in.number(),
                new Command(in.code(VERBS), in.text(), in.text(), in.textOrNull(), in.textOrNull(), in.number()));
    }

    static void write(ByteWriter out, Entry entry) {
        out.number(entry.timeMillis());
        write(out, entry.request());
    }

    static Entry readEntry(ByteReader in) {
        return new Entry(in.number(), readRequest(in));
    }

    static void write(ByteWriter out, Answer answer) {
        out.flag(answer.isDone());
        out.number(answer.number());
        out.textOrNull(answer.text());
        out.all(answer.entries().entrySet(), entry -> {
            out.text(entry.getKey());
            out.text(entry.getValue());
        });
    }

    static Answer readAnswer(ByteReader in) {
        boolean isDone = in.flag();
        long number = in.number();
        String text = in.textOrNull();
        Map<String, String> entries = new LinkedHashMap<>();
        in.all(() -> entries.put(in.text(), in.text()));
        return new Answer(isDone, number, text, entries);
    }

    static void write(ByteWriter out, Fact fact) {
        out.code(fact.kind().ordinal());
        out.text(fact.name());
        out.text(fact.key());
        out.textOrNull(fact.text());
        out.number(fact.number());
        out.number(fact.second());
    }

    static Fact readFact(ByteReader in) {
        return new Fact(in.code(KINDS), in.text(), in.text(), in.textOrNull(), in.number(), in.number());
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of the operations on each key that explains their results (Wing and Gong, 1993), and remembers the states that it
 * has tried. Clients move to a new key after a few operations, which keeps the search small even if many outcomes are unknown.
 */
final class Linearizability {
    /** The operations that have been put in order, as a bit set, and the value that they leave. */
    private record State(long done, @Nullable String value) {}

    private final List<Operation> operations;

    /** The operations that must appear in the order. The others may take effect at any time after their invocation, or never. */
    private final long certain;

    private final Set<State> tried = new HashSet<>();

    private Linearizability(List<Operation> operations, Predicate<Operation> isCertain) {
        if (operations.size() > Long.SIZE) {
            throw new IllegalArgumentException(
                    "A key may have " + Long.SIZE + " operations, but has " + operations.size());
        }
        this.operations = operations;
        this.certain = IntStream.range(0, operations.size())
                .filter(index -> isCertain.test(operations.get(index)))
                .mapToLong(index -> 1L << index)
                .sum();
    }

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (List<Operation> key : history.byKey(kind -> kind.isConsistent() && kind != Operation.Kind.LOCK)
                .values()) {
            String group = key.stream()
                    .filter(operation -> operation.hasSucceeded() && operation.group != null)
                    .min(Comparator.comparingDouble(operation -> operation.returned))
                    .map(operation -> operation.group)
                    .orElse(null);
            if (group != null) {
                Linearizability search = new Linearizability(
                        key, operation -> operation.hasSucceeded() && !exemptions.mayHaveReplaced(group, operation));
                verdict.check(
                        search.completes(new State(0, null)),
                        () -> key.stream()
                                .map(Operation::toString)
                                .collect(Collectors.joining("\n  ", "No order explains:\n  ", "")));
            }
        }
        return verdict;
    }

    private boolean completes(State state) {
        if ((state.done() & certain) == certain) {
            return true;
        }
        if (!tried.add(state)) {
            return false;
        }
        double deadline = History.NEVER;
        for (int index = 0; index < operations.size(); index++) {
            if ((certain & ~state.done() & (1L << index)) != 0) {
                deadline = Math.min(deadline, operations.get(index).returned);
            }
        }
        for (int index = 0; index < operations.size(); index++) {
            long bit = 1L << index;
            Operation next = operations.get(index);
            if ((state.done() & bit) == 0
                    && next.invoked <= deadline
                    && ((certain & bit) == 0 || Objects.equals(next.result, result(next, state.value())))
                    && completes(new State(state.done() | bit, apply(next, state.value())))) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable String apply(Operation operation, @Nullable String value) {
        return switch (operation.kind) {
            case MAP_PUT -> operation.argument;
            case MAP_PUT_IF_ABSENT -> value == null ? operation.argument : value;
            case MAP_REPLACE -> value == null ? null : operation.argument;
            case MAP_REMOVE -> null;
            case COUNTER_INCREMENT -> Long.toString(value == null ? 1 : Long.parseLong(value) + 1);
            case MAP_GET, COUNTER_GET, LOCK, KEYED_REQUEST, SESSION_GET, SESSION_PUT, SESSION_REMOVE -> value;
        };
    }

    private static @Nullable String result(Operation operation, @Nullable String value) {
        return switch (operation.kind) {
            case MAP_GET, MAP_PUT_IF_ABSENT, MAP_REPLACE, MAP_REMOVE -> value;
            case COUNTER_GET -> value == null ? "0" : value;
            case COUNTER_INCREMENT -> apply(operation, value);
            case MAP_PUT, LOCK, KEYED_REQUEST, SESSION_GET, SESSION_PUT, SESSION_REMOVE -> null;
        };
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
            if (key.stream().anyMatch(Operation::hasSucceeded)) {
                verdict.judge(
                        hasOrder(key, Operation::hasSucceeded),
                        Harm.LOST_CONSISTENT_DATA,
                        forLoss(history, exemptions, key, Map.of()),
                        () -> key.stream()
                                .map(Operation::toString)
                                .collect(Collectors.joining("\n  ", "No order explains:\n  ", "")));
            }
        }
        return verdict;
    }

    /**
     * {@return why the groups that served a key may disagree} An operation without a label was served by one of the groups that its member
     * belonged to meanwhile, so each of those is tried.
     *
     * @param served the operations whose group has been chosen
     */
    private static @Nullable Reason forLoss(
            History history, Exemptions exemptions, List<Operation> key, Map<Operation, Group> served) {
        for (Operation operation : key) {
            if (operation.hasSucceeded() && !served.containsKey(operation)) {
                for (Group group : servers(history, operation)) {
                    Map<Operation, Group> chosen = new LinkedHashMap<>(served);
                    chosen.put(operation, group);
                    Reason reason = forLoss(history, exemptions, key, chosen);
                    if (reason != null) {
                        return reason;
                    }
                }
                return null;
            }
        }
        return forDisagreement(exemptions, key, served);
    }

    /** {@return the groups that may have served an operation} */
    private static List<Group> servers(History history, Operation operation) {
        Group labelled = history.groups.get(operation.group);
        return labelled != null
                ? List.of(labelled)
                : Stream.of(operation.invoked, operation.returned + History.SAMPLE_MILLIS)
                        .map(operation.life::groupAt)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList();
    }

    /** Each group must still explain its own results, and those that its founder had a copy of. */
    private static @Nullable Reason forDisagreement(
            Exemptions exemptions, List<Operation> key, Map<Operation, Group> served) {
        Set<Group> groups = new LinkedHashSet<>(served.values());
        if (groups.stream().anyMatch(Groups::hasDiverged)) {
            return Reason.OLDER_COPY;
        }
        Reason reason = null;
        for (Group group : groups) {
            Predicate<Operation> isBinding = operation -> {
                Group other = served.get(operation);
                return other != null
                        && (exemptions.groups.forDisagreement(group, other) == null
                                || Groups.inherits(group, other, operation.returned));
            };
            if (key.stream().filter(Operation::hasSucceeded).allMatch(isBinding) || !hasOrder(key, isBinding)) {
                return null;
            }
            for (Group other : groups) {
                reason = reason == null ? exemptions.groups.forDisagreement(group, other) : reason;
            }
        }
        return reason;
    }

    private static boolean hasOrder(List<Operation> key, Predicate<Operation> isCertain) {
        return new Linearizability(key, isCertain).completes(new State(0, null));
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
            case MAP_REPLACE_IF, MAP_REMOVE_IF, COUNTER_SET_IF ->
                matches(operation, value) ? operation.argument : value;
            case COUNTER_INCREMENT -> Long.toString(value == null ? 1 : Long.parseLong(value) + 1);
            case MAP_GET, COUNTER_GET, LOCK, KEYED_REQUEST, SESSION_GET, SESSION_PUT, SESSION_REMOVE -> value;
        };
    }

    private static boolean matches(Operation conditional, @Nullable String value) {
        boolean isNewCounter = value == null && conditional.kind == Operation.Kind.COUNTER_SET_IF;
        return Objects.equals(conditional.expected, isNewCounter ? "0" : value);
    }

    private static @Nullable String result(Operation operation, @Nullable String value) {
        return switch (operation.kind) {
            case MAP_GET, MAP_PUT_IF_ABSENT, MAP_REPLACE, MAP_REMOVE -> value;
            case MAP_REPLACE_IF, MAP_REMOVE_IF, COUNTER_SET_IF -> Boolean.toString(matches(operation, value));
            case COUNTER_GET -> value == null ? "0" : value;
            case COUNTER_INCREMENT -> apply(operation, value);
            case MAP_PUT, LOCK, KEYED_REQUEST, SESSION_GET, SESSION_PUT, SESSION_REMOVE -> null;
        };
    }
}

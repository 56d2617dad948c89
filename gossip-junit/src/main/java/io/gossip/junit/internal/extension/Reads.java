/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.vertx.core.AsyncResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The last values that a statement of test code has read. It never changes them, and looks only into the containers of the JDK. */
final class Reads {
    private static final int MAX_VALUES = 10_000;
    private static final int MAX_DEPTH = 3;

    private final List<@Nullable Object> values = new ArrayList<>();

    /** How deep in containers a future reveals its failure. By default none does: the statement may only ask whether it is complete. */
    private int futureDepth = -1;

    void add(@Nullable Object value) {
        if (values.size() == 2 * MAX_VALUES) {
            values.subList(0, MAX_VALUES).clear();
        }
        values.add(value);
    }

    void forgetLast(int count) {
        values.subList(Math.max(0, values.size() - count), values.size()).clear();
    }

    void askForFailure(boolean ofElements) {
        futureDepth = Math.max(futureDepth, ofElements ? MAX_DEPTH : 0);
    }

    void clear() {
        values.clear();
        futureDepth = -1;
    }

    void copyFrom(Reads other) {
        values.clear();
        values.addAll(other.values);
        futureDepth = other.futureDepth;
    }

    /** Shows the exceptions, texts and revealing futures among the values and in their containers. */
    void forEach(Consumer<Object> action) {
        int revealing = futureDepth;
        Set<@Nullable Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Object root : values.toArray()) {
            List<?> level = seen.add(root) ? Collections.singletonList(root) : List.of();
            for (int depth = 0; depth <= MAX_DEPTH && !level.isEmpty(); depth++) {
                for (Object value : level) {
                    if (value instanceof Throwable
                            || value instanceof String
                            || (value != null && depth <= revealing)) {
                        action.accept(value);
                    }
                }
                level = elements(level);
            }
        }
    }

    /** {@return all elements, or none if there are too many} A part of them would depend on the order of a hash table. */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read the result
    private static List<?> elements(List<?> containers) {
        List<@Nullable Object> elements = new ArrayList<>();
        try {
            for (Object container : containers) {
                if (container != null && !(container instanceof String)) {
                    Collection<?> parts = parts(container);
                    if (parts.size() > MAX_VALUES - elements.size()) {
                        return List.of();
                    }
                    elements.addAll(parts);
                }
            }
            return elements;
        } catch (RuntimeException unreadable) { // an outdated view, or a wrapper around a collection of the application
            return List.of();
        }
    }

    private static Collection<?> parts(Object value) {
        return switch (value) {
            case Object[] array -> Arrays.asList(array);
            case AtomicReference<?> reference -> Collections.singletonList(reference.get());
            case Optional<?> optional -> optional.stream().toList();
            case Map<?, ?> map when isFrom("java.", value) -> map.values();
            case Collection<?> elements when isFrom("java.", value) -> elements;
            default -> List.of();
        };
    }

    /** {@return the failure of a future of Vert.x or the JDK; null if the value is not a failed one} */
    static @Nullable Throwable failureOf(@Nullable Object value) {
        CompletableFuture<?> stage = asStage(value);
        if (stage != null && stage.isCompletedExceptionally()) {
            return stage.handle((result, failure) -> failure).join();
        }
        return value instanceof AsyncResult<?> outcome && isReal(outcome) ? outcome.cause() : null;
    }

    static boolean hasSucceeded(@Nullable Object future) {
        CompletableFuture<?> stage = asStage(future);
        return stage != null
                ? stage.isDone() && !stage.isCompletedExceptionally()
                : future instanceof AsyncResult<?> outcome && isReal(outcome) && outcome.succeeded();
    }

    /** The result is null for a mock too. */
    private static @Nullable CompletableFuture<?> asStage(@Nullable Object value) {
        return value instanceof CompletableFuture<?> stage ? stage.toCompletableFuture() : null;
    }

    /** A mock would record the calls. */
    private static boolean isReal(AsyncResult<?> outcome) {
        return isFrom("io.vertx.", outcome) && !outcome.getClass().getName().contains("Mock");
    }

    private static boolean isFrom(String prefix, Object value) {
        return value.getClass().getName().startsWith(prefix);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.vertx.core.AsyncResult;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The last values that a statement of test code has read. It never changes them, and looks only into the containers of the JDK. */
final class Reads {
    private static final int MAX_VALUES = 32;
    private static final int MAX_DEPTH = 3;

    private final @Nullable Object[] values = new Object[MAX_VALUES];
    private long count;
    private boolean asksForFailure;

    void add(@Nullable Object value) {
        values[(int) (count++ % MAX_VALUES)] = value;
    }

    /** Without this, a future reveals nothing, because the statement may only ask whether it is complete. */
    void askForFailure() {
        asksForFailure = true;
    }

    void clear() {
        count = 0;
        asksForFailure = false;
    }

    void copyFrom(Reads other) {
        System.arraycopy(other.values, 0, values, 0, MAX_VALUES);
        count = other.count;
        asksForFailure = other.asksForFailure;
    }

    /** {@return the values, with what they contain now in place of the containers} */
    Stream<Object> contents() {
        return Arrays.stream(values.clone()).limit(count).flatMap(value -> contents(value, MAX_DEPTH));
    }

    private Stream<Object> contents(@Nullable Object value, int depth) {
        if (value == null || depth < 0) {
            return Stream.empty();
        }
        return value instanceof Throwable || value instanceof String
                ? Stream.of(value)
                : parts(value).flatMap(part -> contents(part, depth - 1));
    }

    private Stream<?> parts(Object value) {
        if (value instanceof Object[] array) {
            return Arrays.stream(array);
        } else if (value instanceof AtomicReference<?> reference) {
            return Stream.ofNullable(reference.get());
        } else if (value instanceof Optional<?> optional) {
            return optional.stream();
        } else if (value.getClass().getName().startsWith("java.")
                && (value instanceof Map<?, ?> map ? map.values() : value) instanceof Collection<?> elements) {
            try {
                return Arrays.stream(elements.toArray());
            } catch (ConcurrentModificationException outdatedView) {
                return Stream.empty();
            }
        }
        return asksForFailure ? Stream.ofNullable(failureOf(value)) : Stream.empty();
    }

    /** {@return the failure of a future of Vert.x or the JDK; null if the value is not a failed one} */
    static @Nullable Throwable failureOf(@Nullable Object value) {
        if (value instanceof CompletableFuture<?> stage) {
            CompletableFuture<?> future = stage.toCompletableFuture();
            return future.isCompletedExceptionally()
                    ? future.handle((result, failure) -> failure).join()
                    : null;
        }
        return value instanceof AsyncResult<?> outcome ? outcome.cause() : null;
    }

    static boolean hasSucceeded(@Nullable Object future) {
        return future instanceof CompletableFuture<?> stage
                ? stage.toCompletableFuture().isDone() && failureOf(stage) == null
                : future instanceof AsyncResult<?> outcome && outcome.succeeded();
    }
}

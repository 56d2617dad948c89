/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import io.vertx.core.AsyncResult;
import org.jspecify.annotations.Nullable;

/** The methods that {@link CatchPatch} calls. They do nothing on a thread without an observer. */
public final class FailureHooks {
    /** Learns of the failures on one thread, possibly more than once. */
    public interface Observer {
        /** Vert.x or gossip has caught this, and may pass it on. */
        void caught(Throwable failure);

        /** A handler or a task has thrown this, and no caller or future gets it. */
        void unhandled(Throwable failure);

        /** A function, such as that of {@code recover}, has turned this into a value or a future. */
        void recovered(Throwable failure, Class<?> function, @Nullable Object result);
    }

    private static final ThreadLocal<@Nullable Observer> OBSERVER = new ThreadLocal<>();

    private FailureHooks() {}

    /** Sets the observer for the rest of the calling thread's life. */
    public static void observe(Observer observer) {
        OBSERVER.set(observer);
    }

    public static void caught(Throwable failure) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.caught(failure);
        }
    }

    /** {@return the result, unchanged} */
    public static @Nullable Object applied(Object function, @Nullable Object argument, @Nullable Object result) {
        Observer observer = OBSERVER.get();
        if (observer != null
                && (argument instanceof AsyncResult<?> outcome ? outcome.cause() : argument)
                        instanceof Throwable failure) {
            observer.recovered(failure, function.getClass(), result);
        }
        return result;
    }

    public static void unhandled(Throwable failure) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.unhandled(failure);
        }
    }
}

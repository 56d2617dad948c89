/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The methods that {@link CatchPatch} and {@link TestPatch} call. They do nothing on a thread without an observer. */
public final class FailureHooks {
    /** Learns of the failures on one thread, possibly more than once. */
    public interface Observer {
        /** Vert.x or gossip has caught this, and may pass it on. */
        void caught(Throwable failure);

        /** A handler or a task has thrown this, and no caller or future gets it. */
        void unhandled(Throwable failure);

        /** A statement of test code has read this. */
        void read(@Nullable Object value);

        /** The statement asks whether or why a future has failed. With a method reference, it may ask the elements of a container. */
        void askedForFailure(boolean ofElements);

        /** The statement has read this many of its last values only for the message of an assertion. */
        void described(int count);

        /** The statement checks what it has read. */
        void checked();

        /** The statement has ended, so later reads belong to another one. */
        void statementEnded();

        /** The test expects this exception, or the failure of this future. */
        void expected(@Nullable Object failure);

        /** Test code has derived a future that can succeed although its source fails. */
        void recovered(Object source, @Nullable Object outcome);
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

    /** The catch blocks of the JDK cannot be patched, so this watches a stage that test code has added. */
    public static void chained(@Nullable Object stage) {
        if (OBSERVER.get() != null && stage instanceof CompletableFuture<?> future) {
            var _ = future.exceptionally(failure -> {
                caught(failure);
                return null;
            });
            read(stage);
        }
    }

    public static void read(@Nullable Object value) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.read(value);
        }
    }

    public static void described(int count) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.described(count);
        }
    }

    public static void askedForFailure(boolean ofElements) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.askedForFailure(ofElements);
        }
    }

    public static void checked() {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.checked();
        }
    }

    public static void statementEnded() {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.statementEnded();
        }
    }

    public static void expected(@Nullable Object failure) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.expected(failure);
        }
    }

    public static void recovered(Object source, @Nullable Object outcome) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.recovered(source, outcome);
        }
    }

    public static void unhandled(Throwable failure) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.unhandled(failure);
        }
    }
}

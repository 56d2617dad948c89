/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import org.jspecify.annotations.Nullable;

/** The methods that {@link CatchPatch} calls. They do nothing on a thread without an observer. */
public final class FailureHooks {
    /** Learns of the failures on one thread, possibly more than once. */
    public interface Observer {
        /** Vert.x or gossip has caught this, and may pass it on. */
        void caught(Throwable failure);

        /** A handler or a task has thrown this, and no caller or future gets it. */
        void unhandled(Throwable failure);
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

    public static void unhandled(Throwable failure) {
        Observer observer = OBSERVER.get();
        if (observer != null) {
            observer.unhandled(failure);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import io.gossip.transport.internal.logging.RateLimitedLog;
import io.vertx.core.Handler;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The listeners for one kind of event: a handler that can be replaced, and any number of observers, which are called after it. An
 * exception in one is logged and does not affect the others.
 *
 * <p><b>Threads:</b> events are published on the node's context. Listeners may come and go on any thread.
 */
public final class Topic<E> {
    /** One registration, which has its own identity so that the same handler can be registered twice. */
    private static final class Observer<E> {
        private final Handler<E> handler;

        Observer(Handler<E> handler) {
            this.handler = handler;
        }
    }

    private final String role;
    private final RateLimitedLog log;
    private final List<Observer<E>> observers = new CopyOnWriteArrayList<>();
    private volatile @Nullable Handler<E> handler;

    /** Creates a topic. {@code role} is what the log calls one of its listeners. */
    Topic(String role, RateLimitedLog log) {
        this.role = role;
        this.log = log;
    }

    /** Replaces the handler; null removes it. */
    public void setHandler(@Nullable Handler<E> value) {
        handler = value;
    }

    /** Adds an observer, and returns the action that removes it. */
    public Runnable observe(Handler<E> value) {
        Observer<E> observer = new Observer<>(value);
        observers.add(observer);
        return () -> observers.remove(observer);
    }

    public void publish(E event) {
        Handler<E> current = handler;
        if (current != null) {
            invoke(current, event);
        }
        for (Observer<E> observer : observers) {
            invoke(observer.handler, event);
        }
    }

    private void invoke(Handler<E> listener, E event) {
        try {
            listener.handle(event);
        } catch (RuntimeException | AssertionError | StackOverflowError failure) {
            failed(failure);
        }
    }

    void failed(Throwable failure) {
        log.log(
                Level.ERROR,
                role,
                () -> "The application's " + role + " threw an exception. The gossip node keeps running, and does not"
                        + " deliver the event again. Fix the code that the stack trace shows",
                failure);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.Registration;
import io.vertx.core.Handler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The handlers for one kind of event, which are called in the order of registration.
 *
 * <p><b>Threads:</b> handlers can be added and removed on any thread, and are called on the view's context.
 */
final class HandlerList<T> {
    private final List<Entry<T>> entries = new CopyOnWriteArrayList<>();
    private final SafeHandlerInvoker invoker;

    HandlerList(SafeHandlerInvoker invoker) {
        this.invoker = invoker;
    }

    Registration add(Handler<? super T> handler) {
        Entry<T> entry = new Entry<>(handler);
        entries.add(entry);
        return () -> {
            entry.open = false; // a dispatch in progress iterates over a copy of the list
            entries.remove(entry);
        };
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    void call(T event) {
        for (Entry<T> entry : entries) {
            if (entry.open) {
                invoker.call(entry.handler, event);
            }
        }
    }

    private static final class Entry<T> {
        private final Handler<? super T> handler;
        private volatile boolean open = true;

        private Entry(Handler<? super T> handler) {
            this.handler = handler;
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.Registration;
import io.gossip.eventbus.internal.inprocess.Subscribers;
import io.vertx.core.Handler;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The handlers for one kind of event, which are called in the order of registration. A handler gets all events, or those of one topic.
 *
 * <p><b>Threads:</b> handlers can be added and removed on any thread, and are called on the view's context.
 */
final class HandlerList<T> {
    private final List<Entry<T>> entries = new CopyOnWriteArrayList<>();
    private final Subscribers<Entry<T>> byTopic = new Subscribers<>();
    private final AtomicLong added = new AtomicLong();
    private final SafeHandlerInvoker invoker;

    HandlerList(SafeHandlerInvoker invoker) {
        this.invoker = invoker;
    }

    Registration add(Handler<? super T> handler) {
        Entry<T> entry = new Entry<>(added.incrementAndGet(), handler);
        entries.add(entry);
        return () -> {
            entry.open = false; // a dispatch in progress iterates over a copy of the list
            entries.remove(entry);
        };
    }

    Registration add(String topic, Handler<? super T> handler) {
        Entry<T> entry = new Entry<>(added.incrementAndGet(), handler);
        byTopic.add(topic, entry);
        return () -> {
            entry.open = false;
            byTopic.remove(topic, entry);
        };
    }

    boolean isEmpty() {
        return entries.isEmpty() && !hasTopics();
    }

    boolean hasTopics() {
        return !byTopic.isEmpty();
    }

    void call(T event) {
        callEach(entries, event);
    }

    void call(T event, List<String> topics) {
        if (topics.isEmpty()) {
            call(event);
            return;
        }
        Set<Entry<T>> due = new TreeSet<>(Comparator.comparingLong((Entry<T> entry) -> entry.order));
        due.addAll(entries);
        byTopic.collect(topics, due);
        callEach(due, event);
    }

    private void callEach(Iterable<Entry<T>> due, T event) {
        for (Entry<T> entry : due) {
            if (entry.open) {
                invoker.call(entry.handler, event);
            }
        }
    }

    private static final class Entry<T> {
        private final long order;
        private final Handler<? super T> handler;
        private volatile boolean open = true;

        private Entry(long order, Handler<? super T> handler) {
            this.order = order;
            this.handler = handler;
        }
    }
}

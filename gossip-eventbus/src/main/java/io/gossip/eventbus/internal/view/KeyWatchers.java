/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.KeyEvent;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.Registration;
import io.gossip.eventbus.internal.inprocess.Subscribers;
import io.vertx.core.Handler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The key handlers of a view. A batch goes to those whose prefix it touches, in the order of registration.
 *
 * <p><b>Threads:</b> handlers can be added and removed on any thread, and are called on the view's context.
 */
final class KeyWatchers {
    private record Entry(long order, KeyPrefixWatcher watcher) {}

    private static final Comparator<Entry> IN_ORDER = Comparator.comparingLong(Entry::order);

    private final Subscribers<Entry> byPrefix = new Subscribers<>();
    private final AtomicLong added = new AtomicLong();
    private final SafeHandlerInvoker invoker;

    /** The watchers that wait for missing keys, which any batch may settle. */
    private final List<Entry> waiting = new ArrayList<>();

    KeyWatchers(SafeHandlerInvoker invoker) {
        this.invoker = invoker;
    }

    Registration add(String prefix, Handler<? super KeyEvent> handler) {
        Entry entry = new Entry(added.incrementAndGet(), new KeyPrefixWatcher(prefix, handler, invoker));
        byPrefix.add(prefix, entry);
        return () -> {
            entry.watcher().close();
            byPrefix.remove(prefix, entry);
        };
    }

    boolean isEmpty() {
        return byPrefix.isEmpty();
    }

    void call(KeyPrefixWatcher.Batch batch) {
        Set<Entry> due = new TreeSet<>(IN_ORDER);
        due.addAll(waiting);
        waiting.clear();
        for (KeysPublication publication : batch.publications()) {
            byPrefix.collectByPrefix(publication.changes(), due);
        }
        for (Entry entry : due) {
            invoker.call(entry.watcher(), batch);
            if (entry.watcher().isWaiting()) {
                waiting.add(entry);
            }
        }
    }
}

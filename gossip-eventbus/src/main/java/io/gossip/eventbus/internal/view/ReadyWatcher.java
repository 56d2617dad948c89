/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.ReadyPublication;
import io.gossip.eventbus.internal.inprocess.ReadyTracker;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.vertx.core.Handler;
import org.jspecify.annotations.Nullable;

/**
 * Passes the changes of the ready members to one handler.
 *
 * <p>The first call does not come from the view's mailbox. On a virtual thread, another can therefore begin while the handler is
 * suspended, and leaves its update to the suspended one.
 *
 * <p><b>Threads:</b> confined to the view's context, except for {@link #close}.
 */
final class ReadyWatcher implements Handler<SnapshotUpdate> {
    private final ReadyTracker tracker;
    private final Handler<? super ReadyPublication> handler;
    private final SafeHandlerInvoker invoker;
    private @Nullable SnapshotUpdate pending;
    private boolean isCalling;
    private volatile boolean open = true;

    ReadyWatcher(String prefix, Handler<? super ReadyPublication> handler, SafeHandlerInvoker invoker) {
        tracker = new ReadyTracker(prefix);
        this.handler = handler;
        this.invoker = invoker;
    }

    @Override
    public void handle(SnapshotUpdate update) {
        pending = update;
        if (isCalling) {
            return;
        }
        isCalling = true;
        try {
            for (SnapshotUpdate next = pending; next != null && open; next = pending) {
                pending = null;
                tracker.advance(next).ifPresent(change -> invoker.call(handler, change));
            }
        } finally {
            isCalling = false;
        }
    }

    void close() {
        open = false;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.Registration;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.lang.ref.WeakReference;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The one view of all watchers on a context, which is open while any of them is. A change thus schedules one task for that context,
 * and the view finds the watchers that it concerns.
 *
 * <p>Watchers on virtual threads do not share a view, because one that is suspended in {@code await()} would hold up the others.
 *
 * <p><b>Threads:</b> confined to its context, but watchers can be added and closed on any thread.
 */
final class SharedView {
    /** A duplicate of a context has the data of its original, but must run its own handlers. */
    private record Key(Context context, String addressPrefix) {}

    /** The references are weak, so that a thread does not retain a closed Vert.x instance. */
    private record ThreadContexts(ThreadLocal<WeakReference<Context>> all) {}

    private final Key key;
    private final Future<ClusterView> view;
    private int watchers;

    private SharedView(Vertx vertx, Key key) {
        this.key = key;
        view = ClusterView.follow(vertx, key.addressPrefix());
    }

    /** Subscribes a watcher on the caller's context, once a member runs, and then passes it the current snapshot. */
    static Registration watch(
            Vertx vertx,
            String addressPrefix,
            Function<ClusterView, Registration> subscribe,
            Handler<ClusterPicture> first) {
        Context context = callerContext(vertx);
        Watcher watcher = new Watcher(context);
        context.runOnContext(now -> watcher.begin(of(vertx, new Key(context, addressPrefix)), subscribe, first));
        return watcher;
    }

    /** Vert.x gives a thread of the application a new context at each call. Here it keeps the first. */
    private static Context callerContext(Vertx vertx) {
        Context context = vertx.getOrCreateContext();
        if (context.equals(Vertx.currentContext())) {
            return context;
        }
        ThreadLocal<WeakReference<Context>> all = PerVertx.get(
                        vertx,
                        "contexts of watchers",
                        ThreadContexts.class,
                        () -> new ThreadContexts(new ThreadLocal<>()))
                .all();
        WeakReference<Context> reference = all.get();
        Context first = reference == null ? null : reference.get();
        if (first != null) {
            return first;
        }
        all.set(new WeakReference<>(context));
        return context;
    }

    private static SharedView of(Vertx vertx, Key key) {
        SharedView shared = key.context().get(key);
        if (shared == null || shared.isOutdated(vertx)) {
            shared = new SharedView(vertx, key);
            if (key.context().threadingModel() != ThreadingModel.VIRTUAL_THREAD) {
                key.context().put(key, shared);
            }
        }
        return shared;
    }

    /** A view keeps the last snapshot of a member that has stopped, but a new watcher must wait for the next member. */
    private boolean isOutdated(Vertx vertx) {
        return view.isComplete()
                && VertxLocalMemberRegistry.latest(vertx, new GossipAddresses(key.addressPrefix()))
                        .isEmpty();
    }

    private void release() {
        if (--watchers == 0) {
            if (equals(key.context().get(key))) {
                key.context().remove(key);
            }
            view.onSuccess(ClusterView::close);
        }
    }

    private static final class Watcher implements Registration {
        private final Context context;
        private @Nullable SharedView shared;
        private Registration subscription = () -> {};

        Watcher(Context context) {
            this.context = context;
        }

        void begin(SharedView own, Function<ClusterView, Registration> subscribe, Handler<ClusterPicture> first) {
            shared = own;
            own.watchers++;
            own.view.onSuccess(view -> {
                if (shared != null) {
                    subscription = subscribe.apply(view);
                    new SafeHandlerInvoker(context).call(first, view.current());
                }
            });
        }

        /** Takes effect in a later task of the context. */
        @Override
        public void close() {
            try {
                context.runOnContext(now -> end());
            } catch (RejectedExecutionException closedWithVertx) {
                // The view has ended too.
            }
        }

        private void end() {
            SharedView own = shared;
            shared = null;
            if (own != null) {
                subscription.close();
                own.release();
            }
        }
    }
}

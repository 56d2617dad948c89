/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.KeyEvent;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.Registration;
import io.gossip.eventbus.internal.inprocess.LocalMember;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.vertx.DiscardedMessages;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pictures of whichever member serves a prefix, on one context.
 *
 * <p>Each comes by reference. So one that was missed, because a handler was slow, costs its handlers the steps in between,
 * and the view nothing: the next picture is whole.
 *
 * <p><b>Threads:</b> confined to its context; what is called from elsewhere is volatile or moves there.
 */
public final class DefaultClusterView implements ClusterView {
    private final Vertx vertx;
    private final Context context;
    private final GossipAddresses addresses;
    private final SafeHandlerInvoker calls;
    private final HandlerList<ClusterPublication> publications;
    private final HandlerList<ClusterPicture> resets;
    private final HandlerList<MembersPublication> members;
    private final HandlerList<KeysPublication> keys;
    private final HandlerList<ClusterPicture> changes;
    private final AwaitedConditions conditions;
    private final Promise<ClusterView> first = Promise.promise();
    private @Nullable MessageConsumer<SnapshotUpdate> pictures;
    private @Nullable ExternalMemberFollower standIn;
    private volatile @Nullable SnapshotUpdate latest;
    private volatile boolean missed;
    private boolean closed;

    private DefaultClusterView(Vertx vertx, Context context, GossipAddresses addresses) {
        this.vertx = vertx;
        this.context = context;
        this.addresses = addresses;
        calls = new SafeHandlerInvoker(context);
        publications = new HandlerList<>(calls);
        resets = new HandlerList<>(calls);
        members = new HandlerList<>(calls);
        keys = new HandlerList<>(calls);
        changes = new HandlerList<>(calls);
        conditions = new AwaitedConditions(vertx, this::current);
    }

    /** Follows whichever member serves a prefix, on the present context; completes with the first picture. */
    public static Future<ClusterView> follow(Vertx vertx, GossipAddresses addresses) {
        Context context = vertx.getOrCreateContext();
        DefaultClusterView view = new DefaultClusterView(vertx, context, addresses);
        context.runOnContext(nothing -> view.start());
        return on(context, view.first.future());
    }

    // Of a future without a context, Vert.x drops what listeners throw.
    private static <T> Future<T> on(Context context, Future<T> future) {
        return Future.fromCompletionStage(future.toCompletionStage(), context);
    }

    private void start() {
        MessageConsumer<SnapshotUpdate> consumer = LocalMember.follow(vertx, addresses, this::show);
        pictures = consumer;
        consumer.endHandler(undeployed -> end());
        DiscardedMessages.onDiscard(consumer, this::missed);
        consumer.completion().onComplete(registered -> begin(), first::tryFail);
    }

    // Once for all that are discarded while a handler is busy; on any thread.
    private void missed() {
        if (!missed) {
            missed = true;
            context.runOnContext(nothing -> {
                missed = false;
                look();
            });
        }
    }

    private void begin() {
        look();
        if (latest == null && !closed) {
            standIn = new ExternalMemberFollower(vertx, addresses, this::show);
        }
    }

    private void look() {
        LocalMember.latest(vertx, addresses).ifPresent(this::show);
    }

    private void show(SnapshotUpdate next) {
        SnapshotUpdate before = latest;
        if (closed || (before != null && next.isKnownTo(before))) {
            return;
        }
        latest = next;
        if (before == null) {
            first.complete(this);
            return;
        }
        ClusterPublication publication = next.publication();
        if (publication != null && next.follows(before)) {
            applied(before.picture(), publication, next.picture());
        } else {
            replaced(before.picture(), next.picture());
        }
        changes.call(next.picture());
        conditions.check(next.picture());
    }

    /** A publication led from one picture to the next. */
    private void applied(ClusterPicture before, ClusterPublication publication, ClusterPicture after) {
        publications.call(publication);
        if (publication instanceof MembersPublication change) {
            members.call(change);
        } else if (publication instanceof KeysPublication change && !keys.isEmpty()) {
            keys.call(change.reset() ? withoutReset(before, change, after) : change);
        }
    }

    /** A snapshot took the place of the picture. */
    private void replaced(ClusterPicture before, ClusterPicture after) {
        resets.call(after);
        if (!members.isEmpty()) {
            SnapshotDiff.members(before, after).ifPresent(members::call);
        }
        if (!keys.isEmpty()) {
            SnapshotDiff.keys(before, after).forEach(keys::call);
        }
    }

    // Who watches a prefix is told which keys went; what "all" was before the reset they need not know.
    private static KeysPublication withoutReset(ClusterPicture before, KeysPublication change, ClusterPicture after) {
        return after.member(change.node())
                .map(member -> SnapshotDiff.keys(before, after, member))
                .orElse(change);
    }

    @Override
    public ClusterPicture current() {
        SnapshotUpdate shown = latest;
        if (shown == null) {
            throw new IllegalStateException("the view has no picture yet");
        }
        return shown.picture();
    }

    @Override
    public Registration onPublication(Handler<? super ClusterPublication> handler) {
        return publications.add(handler);
    }

    @Override
    public Registration onReset(Handler<? super ClusterPicture> handler) {
        return resets.add(handler);
    }

    @Override
    public Registration onMembers(Handler<? super MembersPublication> handler) {
        return members.add(handler);
    }

    @Override
    public Registration onKeys(String prefix, Handler<? super KeyEvent> handler) {
        KeyPrefixWatcher watch = new KeyPrefixWatcher(prefix, handler, calls);
        Registration registration = keys.add(watch);
        return () -> {
            watch.close();
            registration.close();
        };
    }

    @Override
    public Registration onChange(Handler<? super ClusterPicture> handler) {
        return changes.add(handler);
    }

    @Override
    public Future<ClusterPicture> await(Predicate<? super ClusterPicture> condition, Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("timeout must not be negative, was " + timeout);
        }
        Promise<ClusterPicture> met = Promise.promise();
        try {
            context.runOnContext(nothing -> conditions.await(condition, timeout, met));
        } catch (RejectedExecutionException closedWithVertx) {
            return Future.failedFuture(new IllegalStateException("Vert.x is closed", closedWithVertx));
        }
        return on(context, met.future());
    }

    @Override
    public Future<Void> close() {
        Promise<Void> done = Promise.promise();
        try {
            context.runOnContext(nothing -> stop().onComplete(done));
        } catch (RejectedExecutionException closedWithVertx) {
            return Future.succeededFuture(); // nothing is registered and nothing runs any longer
        }
        return done.future();
    }

    private void end() {
        closed = true;
        if (standIn != null) {
            standIn.close();
        }
        conditions.close();
        first.tryFail(new IllegalStateException("the view is closed"));
    }

    private Future<Void> stop() {
        end();
        MessageConsumer<SnapshotUpdate> consumer = pictures;
        pictures = null;
        return consumer == null ? Future.succeededFuture() : consumer.unregister();
    }
}

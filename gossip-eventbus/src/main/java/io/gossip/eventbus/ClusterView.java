/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.view.DefaultClusterView;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * A local, read-only view of the cluster that holds the latest {@linkplain ClusterPicture snapshot} of a
 * {@link GossipVerticle} and reports changes. Reading it sends no request to the node, and all views of a node share
 * the same snapshot objects. A snapshot contains all members, including the local one.
 *
 * <p>A view can have any number of handlers. For each new snapshot, it first updates {@link #current()}. Then it calls
 * the publication or reset handlers, the member handlers, the key handlers, the ready handlers and the change handlers, each kind in the
 * order of registration. An exception from a handler goes to the exception handler of the view's context, and does not
 * affect other handlers.
 *
 * <p>If the local member stops, the view keeps its last snapshot until another member starts with the same address
 * prefix.
 *
 * <p><b>Threads:</b> all methods can be called from any thread. Handlers run, and futures complete, on the context on
 * which the view was created. Handlers that are registered directly in the callback of {@link #follow} miss no change.
 * A handler that blocks or awaits delays only its own view, so give slow work its own view in a worker or
 * virtual-thread verticle. When the handlers have run for 1 s while a thousand publications are waiting, or when
 * the backlog takes 32 MiB, the view skips to the latest
 * snapshot: it reports the latest value of each key, but not the intermediate ones.
 *
 * <p>A burst of about 10,000 single writes can make the view skip, or fewer if the values or the state are large. The
 * handlers get one call at a time, also on a virtual thread. If a call in {@code await()} holds up the next one for 5
 * s, a warning shows where it waits, once for each handler. Move such work into a task with {@code runOnContext}.
 */
public interface ClusterView {
    /** {@return {@link #follow(Vertx, String)} for the member with the default address prefix} */
    static Future<ClusterView> follow(Vertx vertx) {
        return DefaultClusterView.follow(vertx, new GossipAddresses(GossipAddresses.DEFAULT_PREFIX));
    }

    /**
     * Creates a view, and waits for the member if it has not started yet. The view lives until it is closed, or until
     * the verticle that created it is undeployed.
     *
     * @param vertx the Vert.x instance in which the {@link GossipVerticle} is deployed
     * @param addressPrefix the verticle's address prefix, by default {@value GossipOptions#DEFAULT_ADDRESS_PREFIX}
     * @return a future that completes when the view has its first snapshot
     */
    static Future<ClusterView> follow(Vertx vertx, String addressPrefix) {
        return DefaultClusterView.follow(vertx, new GossipAddresses(addressPrefix));
    }

    /** {@return the latest snapshot} */
    ClusterPicture current();

    /**
     * Adds a handler for changes of the ready members and their keys, as {@link ReadyPublication} defines them. Its first publication
     * adds the members that are ready now, and waits for one if there is none. After a {@linkplain #onReset reset}, it receives
     * the difference as one publication.
     *
     * @param handler runs on the view's context, never during this call
     * @return a registration that removes the handler when it is closed
     */
    default Registration onReady(Handler<? super ReadyPublication> handler) {
        return onReady("", handler);
    }

    /**
     * Like {@link #onReady(Handler)}, but ignores the changes of other keys. Changes of offers and pauses still count. The publications
     * list every ready member, with all its keys.
     *
     * @param prefix the key prefix, which may be empty. Reserved keys match only if it begins with {@code gossip:}
     * @param handler runs on the view's context, never during this call
     * @return a registration that removes the handler when it is closed
     */
    Registration onReady(String prefix, Handler<? super ReadyPublication> handler);

    /**
     * Adds a handler that receives each publication in order, after the view has applied it. Publications that the view
     * skips are not reported; see {@link #onReset}.
     *
     * @param handler runs on the view's context
     * @return a registration that removes the handler when it is closed
     */
    Registration onPublication(Handler<? super ClusterPublication> handler);

    /**
     * Adds a handler that is called when the view has skipped publications, or has switched to a restarted member. Code
     * that tracks {@linkplain #onPublication publications} must continue from the snapshot that the handler receives.
     *
     * @param handler runs on the view's context
     * @return a registration that removes the handler when it is closed
     */
    Registration onReset(Handler<? super ClusterPicture> handler);

    /**
     * Adds a handler for membership changes. After a {@linkplain #onReset reset}, it receives the difference between
     * the two snapshots as one publication with the sequence number of the new snapshot. A live member that the new
     * snapshot no longer lists is reported as both dead and removed.
     *
     * @param handler runs on the view's context
     * @return a registration that removes the handler when it is closed
     */
    Registration onMembers(Handler<? super MembersPublication> handler);

    /**
     * Adds a handler for changes to the keys with a prefix, on all members including the local one. After a
     * {@linkplain #onReset reset}, it receives one event for each key that differs. The removal of a member produces no
     * key events; use {@link #onMembers} to detect it. Existing keys are not reported, and neither is the later removal
     * of a deleted key's tombstone.
     *
     * <p>After a long partition, the node may fetch a member's keys again, and {@link #current()} lacks some of them meanwhile. The
     * handler receives only those that have changed, and the deleted ones as expired once the transfer has ended. Keys that the node
     * evicts at its state limit are reported as expired too.
     *
     * <p>If the owner has ended and no other member passes on the rest of its keys, the missing ones get no event. The
     * confidential keys of the cluster manager are never reported.
     *
     * <p>To keep a table of the members and their keys, use {@link #onReady(String, Handler)} instead.
     *
     * @param prefix the key prefix, which may be empty. Reserved keys match only if it begins with {@code gossip:}
     * @param handler runs on the view's context, and receives each key without the prefix
     * @return a registration that removes the handler when it is closed
     */
    Registration onKeys(String prefix, Handler<? super KeyEvent> handler);

    /**
     * Adds a handler that receives each new snapshot, whether it results from a publication or from a reset.
     *
     * @param handler runs on the view's context
     * @return a registration that removes the handler when it is closed
     */
    Registration onChange(Handler<? super ClusterPicture> handler);

    /**
     * Waits until a snapshot meets a condition, starting with the current snapshot.
     *
     * @param condition evaluated on the view's context for each snapshot; must not block
     * @param timeout the maximum time to wait; values below 1 ms count as 1 ms
     * @return the first snapshot that meets the condition. The future fails with a
     *     {@link java.util.concurrent.TimeoutException} that describes the last snapshot, with the exception that the
     *     condition throws, or with an {@link IllegalStateException} if the view is closed
     * @throws IllegalArgumentException if the timeout is negative
     */
    Future<ClusterPicture> await(Predicate<? super ClusterPicture> condition, Duration timeout);

    /**
     * Closes the view. This method is idempotent.
     *
     * @return a future that completes when the view has unregistered from the event bus
     */
    Future<Void> close();
}

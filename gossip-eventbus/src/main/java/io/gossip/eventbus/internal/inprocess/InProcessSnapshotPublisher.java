/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.GossipAddresses;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the snapshots of a member to readers in the same Vert.x instance. It holds the one snapshot that all
 * readers share, and notifies each reader of updates on the reader's own context.
 *
 * <p><b>Threads:</b> it can be read from any thread. Snapshot updates are confined to the node's context.
 */
public final class InProcessSnapshotPublisher {
    private final Vertx vertx;
    private final GossipAddresses addresses;
    private volatile @Nullable ClusterPicture picture;
    private volatile Executor notifications = Runnable::run;

    InProcessSnapshotPublisher(Vertx vertx, GossipAddresses addresses) {
        this.vertx = vertx;
        this.addresses = addresses;
    }

    /** Subscribes a handler on the current context to later snapshots of any member that has the prefix. */
    public static MessageConsumer<SnapshotUpdate> follow(
            Vertx vertx, GossipAddresses addresses, Handler<SnapshotUpdate> handler) {
        return vertx.eventBus().localConsumer(address(addresses), message -> handler.handle(message.body()));
    }

    /** Returns the latest snapshot as a starting point for a reader, or empty if there is none yet. */
    public Optional<SnapshotUpdate> currentUpdate() {
        return Optional.ofNullable(picture).map(latest -> new SnapshotUpdate(this, latest, null));
    }

    /** Sets the executor that notifies readers, which must preserve order. Call this before the first snapshot. */
    public void setNotificationExecutor(Executor executor) {
        notifications = executor;
    }

    /** Replaces the snapshot with one that does not follow from the previous one, and notifies readers. */
    public void reset(ClusterPicture first) {
        notifyReaders(first, null);
    }

    /** Applies a publication to the snapshot and notifies readers. Does nothing before the first snapshot. */
    public void apply(ClusterPublication publication) {
        ClusterPicture before = picture;
        if (before != null) {
            notifyReaders(before.after(publication), publication);
        }
    }

    private void notifyReaders(ClusterPicture next, @Nullable ClusterPublication publication) {
        picture = next;
        SnapshotUpdate currentUpdate = new SnapshotUpdate(this, next, publication);
        notifications.execute(() ->
                vertx.eventBus().publish(address(addresses), currentUpdate, LocalDeliveryOptionsFactory.options()));
    }

    private static String address(GossipAddresses addresses) {
        return addresses.prefix() + ".picture";
    }
}

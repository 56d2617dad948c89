/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.GossipService;
import io.gossip.transport.StreamTransport;
import io.gossip.transport.tls.ConnectionSecurity;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A member that runs in this Vert.x instance, registered under its address prefix. It holds the one snapshot that all
 * readers share, and notifies each reader of updates on the reader's own context.
 *
 * <p><b>Threads:</b> it can be read from any thread. Snapshot updates are confined to the node's context.
 */
public final class InProcessMemberHandle implements Shareable {
    private static final String MEMBERS = "io.gossip.eventbus.members";

    private final Vertx vertx;
    private final GossipAddresses addresses;
    private volatile @Nullable ClusterPicture picture;
    private volatile @Nullable GossipService service;
    private volatile ConnectionSecurity security = ConnectionSecurity.NONE;
    private volatile @Nullable StreamTransport streams;
    private volatile Executor notifications = Runnable::run;
    private volatile boolean hasLeft;

    private InProcessMemberHandle(Vertx vertx, GossipAddresses addresses) {
        this.vertx = vertx;
        this.addresses = addresses;
    }

    /**
     * Reserves a prefix for a member that is about to start. Clients can use the member once it has a
     * {@linkplain #setService service} and a {@linkplain #reset snapshot}.
     *
     * @throws IllegalStateException if another member has the prefix
     */
    public static InProcessMemberHandle claim(Vertx vertx, GossipAddresses addresses) {
        InProcessMemberHandle member = new InProcessMemberHandle(vertx, addresses);
        if (members(vertx).putIfAbsent(addresses.prefix(), member) != null) {
            throw new IllegalStateException(
                    "address prefix '" + addresses.prefix()
                            + "' is already used by another GossipVerticle in this Vert.x instance: set a different addressPrefix");
        }
        return member;
    }

    /** Returns the service of the member with a prefix, even if it has left, or empty if there is none. */
    public static Optional<GossipService> service(Vertx vertx, GossipAddresses addresses) {
        return Optional.ofNullable(members(vertx).get(addresses.prefix())).map(member -> member.service);
    }

    /** Returns whether a member has the prefix, even if it is starting or has left. */
    public static boolean isClaimed(Vertx vertx, GossipAddresses addresses) {
        return members(vertx).containsKey(addresses.prefix());
    }

    /**
     * Returns the latest snapshot of the member with a prefix, or empty if there is none, it is starting or it has
     * left.
     */
    public static Optional<SnapshotUpdate> latest(Vertx vertx, GossipAddresses addresses) {
        return Optional.ofNullable(members(vertx).get(addresses.prefix()))
                .filter(member -> !member.hasLeft)
                .flatMap(InProcessMemberHandle::currentUpdate);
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

    /** Sets the security of connections to other members. Call this before the first snapshot. */
    public void setSecurity(ConnectionSecurity value) {
        security = value;
    }

    /** Returns the connection security of the member with a prefix, or none if no local member has the prefix. */
    public static ConnectionSecurity security(Vertx vertx, GossipAddresses addresses) {
        InProcessMemberHandle member = members(vertx).get(addresses.prefix());
        return member == null ? ConnectionSecurity.NONE : member.security;
    }

    /** Sets the transport that carries direct messages instead of TCP. Call this before the first snapshot. */
    public void setStreamTransport(StreamTransport value) {
        streams = value;
    }

    /** Returns the transport for direct messages of the member with a prefix, or null for TCP. */
    public static @Nullable StreamTransport streams(Vertx vertx, GossipAddresses addresses) {
        InProcessMemberHandle member = members(vertx).get(addresses.prefix());
        return member == null ? null : member.streams;
    }

    /** Sets the executor that notifies readers, which must preserve order. Call this before the first snapshot. */
    public void setNotificationExecutor(Executor executor) {
        notifications = executor;
    }

    /** Sets the service that handles calls to this member. */
    public void setService(GossipService value) {
        service = value;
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

    /** Marks the member as leaving, so that new readers no longer get its snapshot. */
    public void leave() {
        hasLeft = true;
    }

    /** Returns whether the member has left or is leaving. */
    public boolean hasLeft() {
        return hasLeft;
    }

    /** Releases the prefix. */
    public void release() {
        leave();
        members(vertx).removeIfPresent(addresses.prefix(), this);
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

    private static LocalMap<String, InProcessMemberHandle> members(Vertx vertx) {
        return vertx.sharedData().getLocalMap(MEMBERS);
    }
}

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
 * A member that runs in this Vert.x, as its readers find it: by its prefix. It has one picture of the cluster, which all of
 * them read, and tells them on their own contexts when there is another.
 *
 * <p><b>Threads:</b> the picture may be read from any; all else is confined to the context of the node.
 */
public final class LocalMember implements Shareable {
    private static final String MEMBERS = "io.gossip.eventbus.members";

    private final Vertx vertx;
    private final GossipAddresses addresses;
    private volatile @Nullable ClusterPicture picture;
    private volatile @Nullable GossipService service;
    private volatile ConnectionSecurity security = ConnectionSecurity.NONE;
    private volatile @Nullable StreamTransport streams;
    private volatile Executor notifications = Runnable::run;
    private volatile boolean hasLeft;

    private LocalMember(Vertx vertx, GossipAddresses addresses) {
        this.vertx = vertx;
        this.addresses = addresses;
    }

    /**
     * Takes a prefix for a member that is about to start. Nobody finds it before it {@linkplain #setService answers} and {@linkplain #reset shows} a picture.
     *
     * @throws IllegalStateException if another member has the prefix
     */
    public static LocalMember claim(Vertx vertx, GossipAddresses addresses) {
        LocalMember member = new LocalMember(vertx, addresses);
        if (members(vertx).putIfAbsent(addresses.prefix(), member) != null) {
            throw new IllegalStateException("address prefix '" + addresses.prefix()
                    + "' is served by another gossip verticle of this Vert.x, set another addressPrefix");
        }
        return member;
    }

    /** What whoever has a prefix answers, also one that has left; empty if nobody has it. */
    public static Optional<GossipService> service(Vertx vertx, GossipAddresses addresses) {
        return Optional.ofNullable(members(vertx).get(addresses.prefix())).map(member -> member.service);
    }

    /** Whether somebody has a prefix, and perhaps starts or has left. */
    public static boolean isHere(Vertx vertx, GossipAddresses addresses) {
        return members(vertx).containsKey(addresses.prefix());
    }

    /** The latest picture of the member that serves a prefix; empty if none does, or if it is starting or has left. */
    public static Optional<SnapshotUpdate> latest(Vertx vertx, GossipAddresses addresses) {
        return Optional.ofNullable(members(vertx).get(addresses.prefix()))
                .filter(member -> !member.hasLeft)
                .flatMap(LocalMember::shown);
    }

    /** Calls a handler on the present context with each later picture of whoever serves the prefix. */
    public static MessageConsumer<SnapshotUpdate> follow(
            Vertx vertx, GossipAddresses addresses, Handler<SnapshotUpdate> handler) {
        return vertx.eventBus().localConsumer(address(addresses), message -> handler.handle(message.body()));
    }

    /** The latest picture, as one that readers start from; empty before the first. */
    public Optional<SnapshotUpdate> shown() {
        return Optional.ofNullable(picture).map(latest -> new SnapshotUpdate(this, latest, null));
    }

    /** Sets what protects connections to other members; before the first picture is shown. */
    public void protect(ConnectionSecurity value) {
        security = value;
    }

    /** What protects the connections of whoever has a prefix; a program that answers there by hand has no secret. */
    public static ConnectionSecurity security(Vertx vertx, GossipAddresses addresses) {
        LocalMember member = members(vertx).get(addresses.prefix());
        return member == null ? ConnectionSecurity.NONE : member.security;
    }

    /** Sets what carries direct messages instead of TCP; before the first picture is shown. */
    public void carryMessagesBy(StreamTransport value) {
        streams = value;
    }

    /** Returns what carries the direct messages of the member with a prefix, or null for TCP. */
    public static @Nullable StreamTransport streams(Vertx vertx, GossipAddresses addresses) {
        LocalMember member = members(vertx).get(addresses.prefix());
        return member == null ? null : member.streams;
    }

    /** Sets the executor that notifies readers of new pictures, in order; before the first picture is shown. */
    public void notifyOn(Executor executor) {
        notifications = executor;
    }

    /** Has calls answered from now on. */
    public void setService(GossipService answers) {
        service = answers;
    }

    /** Shows a picture that does not follow from the one before. */
    public void reset(ClusterPicture first) {
        tell(first, null);
    }

    /** Shows what a publication makes of the picture, if there is one. */
    public void apply(ClusterPublication publication) {
        ClusterPicture before = picture;
        if (before != null) {
            tell(before.after(publication), publication);
        }
    }

    /** Shows its picture to nobody new: the node leaves. */
    public void leave() {
        hasLeft = true;
    }

    /** Whether the node has left, or is about to. */
    public boolean hasLeft() {
        return hasLeft;
    }

    /** Gives the prefix back. */
    public void release() {
        leave();
        members(vertx).removeIfPresent(addresses.prefix(), this);
    }

    private void tell(ClusterPicture next, @Nullable ClusterPublication publication) {
        picture = next;
        SnapshotUpdate shown = new SnapshotUpdate(this, next, publication);
        notifications.execute(() -> vertx.eventBus().publish(address(addresses), shown, LocalDelivery.once()));
    }

    private static String address(GossipAddresses addresses) {
        return addresses.prefix() + ".picture";
    }

    private static LocalMap<String, LocalMember> members(Vertx vertx) {
        return vertx.sharedData().getLocalMap(MEMBERS);
    }
}

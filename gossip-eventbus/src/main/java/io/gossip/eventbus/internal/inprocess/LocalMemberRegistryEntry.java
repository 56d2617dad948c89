/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.GossipService;
import io.gossip.transport.GossipNode;
import io.gossip.transport.StreamTransport;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import org.jspecify.annotations.Nullable;

/**
 * A member's entry in the {@link VertxLocalMemberRegistry}, through which other code in the same Vert.x instance reaches
 * its service, its snapshots and its connection settings.
 *
 * <p><b>Threads:</b> it can be read from any thread.
 */
public final class LocalMemberRegistryEntry implements Shareable {
    private final String prefix;
    private final InProcessSnapshotPublisher snapshots;
    private volatile @Nullable GossipService service;
    private volatile ConnectionSecurity security = ConnectionSecurity.NONE;
    private volatile @Nullable StreamTransport streams;
    private volatile @Nullable GossipNode node;
    private volatile boolean hasLeft;

    LocalMemberRegistryEntry(Vertx vertx, GossipAddresses addresses) {
        prefix = addresses.prefix();
        snapshots = new InProcessSnapshotPublisher(vertx, addresses);
    }

    /** Returns the publisher of this member's snapshots. */
    public InProcessSnapshotPublisher snapshots() {
        return snapshots;
    }

    /** Sets the service that handles calls to this member. */
    public void setService(GossipService value) {
        service = value;
    }

    /** Sets the node, for the operations that its service does not offer. */
    public void setNode(GossipNode value) {
        node = value;
    }

    /** Sets the security of connections to other members. Call this before the first snapshot. */
    public void setSecurity(ConnectionSecurity value) {
        security = value;
    }

    /** Sets the transport that carries direct messages instead of TCP. Call this before the first snapshot. */
    public void setStreamTransport(StreamTransport value) {
        streams = value;
    }

    /** Marks the member as leaving, so that new readers no longer get its snapshot. */
    public void leave() {
        hasLeft = true;
    }

    /** Returns whether the member has left or is leaving. */
    public boolean hasLeft() {
        return hasLeft;
    }

    String prefix() {
        return prefix;
    }

    @Nullable
    GossipService service() {
        return service;
    }

    ConnectionSecurity security() {
        return security;
    }

    @Nullable
    StreamTransport streamTransport() {
        return streams;
    }

    @Nullable
    GossipNode node() {
        return node;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections from other members. A new connection from a member replaces its previous one.
 *
 * <p>Confined to one event loop.
 */
public final class IncomingConnectionAcceptor implements FrameConnection.Listener {
    private final Vertx vertx;
    private final ByteStreamProvider sockets;
    private final Supplier<MessagingLimitsSnapshot> limits;
    private final Supplier<Frame.Hello> ownHello;
    private final RejectedConnectionLog rejections;
    private final Listener listener;
    private final Set<FrameConnection> all = new HashSet<>();
    private final Map<PeerId, FrameConnection> byPeer = new HashMap<>();

    /** Receives the events of an acceptor, on its event loop. */
    public interface Listener {
        /** Returns the reason to reject a peer that has sent its hello, or null to accept it. */
        @Nullable
        String rejectionReason(FrameConnection connection);

        /** Returns whether the rejection of a peer that has sent its hello is part of normal operation. */
        boolean isRejectionExpected(FrameConnection connection);

        /** Called when a connection has been accepted. */
        void accepted(FrameConnection connection);

        /** Called for each data or ack frame. */
        void received(FrameConnection connection, Frame frame);

        /** Called when a connection that sent a hello has closed, including one that was replaced. */
        void disconnected(FrameConnection connection);
    }

    /** Creates an acceptor that is not yet listening. */
    public IncomingConnectionAcceptor(
            Vertx vertx,
            ByteStreamProvider sockets,
            Supplier<MessagingLimitsSnapshot> limits,
            Supplier<Frame.Hello> ownHello,
            RejectedConnectionLog rejections,
            Listener listener) {
        this.vertx = vertx;
        this.sockets = sockets;
        this.limits = limits;
        this.ownHello = ownHello;
        this.rejections = rejections;
        this.listener = listener;
    }

    /** Starts accepting connections. Completes with the bound port. */
    public Future<Integer> listen(HostPort address) {
        return sockets.listen(address, this::accept);
    }

    /** Returns a live view of the accepted connections, by peer. */
    public Map<PeerId, FrameConnection> connections() {
        return byPeer;
    }

    /** Closes the connections of all peers that do not match the predicate. */
    public void retain(Predicate<PeerId> keep, String reason) {
        byPeer.forEach((peer, connection) -> {
            if (!keep.test(peer)) {
                connection.close(reason);
            }
        });
    }

    /** Closes the connections of peers that would now be rejected. */
    public void revalidate() {
        List.copyOf(byPeer.values())
                .forEach(connection -> connection.closeIfRejected(listener.rejectionReason(connection)));
    }

    /** Closes all connections. */
    public void close(String reason) {
        Set.copyOf(all).forEach(connection -> connection.close(reason));
    }

    private void accept(ByteStream socket) {
        int maxConnections = limits.get().maxConnections();
        if (all.size() >= maxConnections) {
            rejections.warn(
                    RejectedConnectionLog.Kind.CONNECTION_LIMIT,
                    socket,
                    "maxConnections (" + maxConnections + ") is reached; raise it, or check who holds the connections");
            socket.close();
            return;
        }
        all.add(new FrameConnection(vertx, socket, limits, this));
    }

    @Override
    public void helloReceived(FrameConnection connection) {
        String rejectionReason = listener.rejectionReason(connection);
        if (rejectionReason != null && !listener.isRejectionExpected(connection)) {
            rejections.warn(RejectedConnectionLog.Kind.PEER_IDENTITY, connection.socket(), rejectionReason);
        }
        Frame.Hello own = ownHello.get();
        if (rejectionReason == null
                || connection.peer().equals(own.peer())) { // lets a proxy detect that it dialed itself
            connection.send(own);
        }
        if (connection.closeIfRejected(rejectionReason)) {
            return;
        }
        FrameConnection previous = byPeer.put(connection.peer(), connection);
        if (previous != null) {
            previous.close("a newer connection from " + connection.peer() + " replaced it; no action is needed");
        }
        listener.accepted(connection);
    }

    @Override
    public void invalidHello(FrameConnection connection, String reason) {
        rejections.warn(RejectedConnectionLog.Kind.INVALID_HELLO, connection.socket(), reason);
    }

    @Override
    public void received(FrameConnection connection, Frame frame) {
        if (byPeer.get(connection.peer()) == connection) {
            listener.received(connection, frame);
        }
    }

    @Override
    public void writable(FrameConnection connection) {}

    @Override
    public void closed(FrameConnection connection, String reason) {
        all.remove(connection);
        if (connection.hasHello()) {
            byPeer.remove(connection.peer(), connection);
            listener.disconnected(connection);
        }
    }
}

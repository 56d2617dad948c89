/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.PeerId;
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
 * Takes the connections of other members. Of several connections that one member made, the latest counts.
 *
 * <p>Confined to one event loop.
 */
public final class ConnectionServer implements Connection.Owner {
    private final Vertx vertx;
    private final Sockets sockets;
    private final Supplier<Limits> limits;
    private final Supplier<Frame.Hello> ownHello;
    private final Owner owner;
    private final Set<Connection> all = new HashSet<>();
    private final Map<PeerId, Connection> byPeer = new HashMap<>();

    /** Who takes connections; called on its event loop. */
    public interface Owner {
        /** Somebody said hello: why it may not stay; null if it may. */
        @Nullable
        String objection(Connection connection);

        /** Somebody came in. */
        void entered(Connection connection);

        /** A frame came. */
        void received(Connection connection, Frame frame);

        /** A connection that had come in is gone; also one whose place another one took. */
        void left(Connection connection);
    }

    /** Takes nobody yet. */
    public ConnectionServer(
            Vertx vertx, Sockets sockets, Supplier<Limits> limits, Supplier<Frame.Hello> ownHello, Owner owner) {
        this.vertx = vertx;
        this.sockets = sockets;
        this.limits = limits;
        this.ownHello = ownHello;
        this.owner = owner;
    }

    /** Takes connections from now on. Completes with the port. */
    public Future<Integer> listen(HostPort address) {
        return sockets.listen(address, this::enter);
    }

    /** The connection of each peer that is accepted; a live view. */
    public Map<PeerId, Connection> connections() {
        return byPeer;
    }

    /** Closes the connections of everybody who may no longer be in. */
    public void retain(Predicate<PeerId> mayStay, String reason) {
        byPeer.forEach((peer, connection) -> {
            if (!mayStay.test(peer)) {
                connection.close(reason);
            }
        });
    }

    /** Closes the connections of everybody who would not be let in again. */
    public void reconsider() {
        List.copyOf(byPeer.values()).forEach(connection -> connection.closeFor(owner.objection(connection)));
    }

    /** Closes all connections. */
    public void close(String reason) {
        Set.copyOf(all).forEach(connection -> connection.close(reason));
    }

    private void enter(ByteStream socket) {
        if (all.size() >= limits.get().maxConnections()) {
            socket.close();
            return;
        }
        all.add(new Connection(vertx, socket, limits, this));
    }

    @Override
    public void greeted(Connection connection) {
        String objection = owner.objection(connection);
        Frame.Hello own = ownHello.get();
        if (objection == null || connection.peer().equals(own.peer())) { // who calls itself is to know who answers
            connection.send(own);
        }
        if (connection.closeFor(objection)) {
            return;
        }
        Connection former = byPeer.put(connection.peer(), connection);
        if (former != null) {
            former.close("a newer connection of the same member took its place");
        }
        owner.entered(connection);
    }

    @Override
    public void received(Connection connection, Frame frame) {
        if (byPeer.get(connection.peer()) == connection) {
            owner.received(connection, frame);
        }
    }

    @Override
    public void writable(Connection connection) {}

    @Override
    public void closed(Connection connection, String reason) {
        all.remove(connection);
        if (connection.isGreeted()) {
            byPeer.remove(connection.peer(), connection);
            owner.left(connection);
        }
    }
}

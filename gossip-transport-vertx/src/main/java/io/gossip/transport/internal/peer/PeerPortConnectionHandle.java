/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.environment.Environment.PortProbe;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A handle that keeps alive or closes a TCP connection between the peer ports of two members. Confined to the node's
 * context.
 */
public interface PeerPortConnectionHandle {
    /** Closes the connection as a crash would. Its listener gets no further events. */
    void close();

    /**
     * Closes the connection with a release frame, so that the peer does not suspect a crash. Its listener gets no
     * further events.
     */
    void release();

    /** Asks the peer to identify itself again, which keeps firewalls and proxies from dropping an idle connection. */
    void keepAlive();

    /** Receives the events of a connection, on the node's context. */
    interface Listener {
        /** Reports the identity of the peer, after connecting and with each keep-alive or acknowledgement. */
        void identified(NodeIdentity other);

        /** Reports that the connection could not be opened or has ended. */
        void ended(End how);
    }

    /** The reason why a connection could not be opened or has ended. */
    enum End {
        /** The peer's operating system reported that no process listens on the port. */
        REFUSED,
        /**
         * Connecting failed for another reason, or a keep-alive provoked a reset. This is no evidence about the peer.
         */
        FAILED,
        /** The connection was closed or broke. */
        CLOSED,
        /** The peer closed the connection deliberately. */
        RELEASED
    }

    /** Opens and accepts connections. {@link PeerPortConnectionManager} implements it, and tests replace it. */
    interface Network {
        /**
         * Connects asynchronously and sends the greeting. The listener is never called before this method has returned.
         */
        PeerPortConnectionHandle connect(GossipAddress target, PeerIdentityFrame.Purpose purpose, Listener listener);

        /**
         * Opens a connection and closes it without sending anything. Runs the action later if the target's kernel accepts or
         * refuses it, or if this machine lacks a socket or a port for the attempt. Does nothing if the target is silent.
         * The action is told whether the connection was accepted.
         */
        void knock(GossipAddress target, Consumer<Boolean> notSilent);

        /** Starts a test of a UDP port. The caller must finish it. */
        PortProbe probe(GossipAddress target);

        /** Starts to accept liveness connections, and returns the port number. */
        int acceptWith(Function<PeerPortConnectionHandle, Listener> acceptor);

        /** Stops accepting connections. */
        void close();
    }
}

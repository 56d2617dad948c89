/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.lifeline;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.peer.BestEffortPeerChannel;
import io.gossip.transport.internal.peer.DeprecatedPeerChannelAdapter;

/**
 * A channel for messages between members on the peer port. Messages to one member arrive in order or are lost.
 *
 * <p><b>Threads:</b> confined to the node's context.
 *
 * @deprecated This channel carries the Raft traffic of {@code gossip-consistent} and was not meant for applications. Use
 *     the direct messages of {@code gossip-messaging} instead.
 */
@Deprecated(since = "0.3.0")
public final class Mail {
    static {
        DeprecatedPeerChannelAdapter.install(Mail::new);
    }

    /** A handler for received messages. */
    public interface Reader {
        /**
         * Handles a message, on the node's context.
         *
         * @param sender the identity that the other end claims
         * @param message the received bytes
         */
        void received(NodeIdentity sender, byte[] message);
    }

    private final BestEffortPeerChannel channel;

    private Mail(BestEffortPeerChannel channel) {
        this.channel = channel;
    }

    /** {@return the TCP port on which this member receives messages} */
    public int port() {
        return channel.port();
    }

    /**
     * Sends a message without confirmation. Does nothing after the node has stopped.
     *
     * @param target the receiving member
     * @param targetPort the peer port of that member
     * @param message the bytes, which the caller must not change afterwards
     */
    public void send(NodeIdentity target, int targetPort, byte[] message) {
        channel.send(target, targetPort, message);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.transport.internal.vertx.NetSocketChannelAccessor;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;

/**
 * Protects TCP connections between members, below the protocol that they carry. Callers read and write as usual. A
 * connection with an unauthorized peer is closed before any of its bytes are delivered.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public interface ConnectionSecurity {
    /** The instance for a member without a secret, which leaves connections unprotected. */
    ConnectionSecurity NONE = new ConnectionSecurity() {
        @Override
        public void outgoing(Channel channel) {}

        @Override
        public void incoming(Channel channel) {}
    };

    /** Protects an outgoing connection. Must be called on its event loop, before anything is written. */
    void outgoing(Channel channel);

    /**
     * Protects an outgoing Vert.x socket. May be called from any thread.
     *
     * @param socket a socket to which nothing has been written
     * @return the same socket, once it may be written to
     */
    default Future<NetSocket> outgoing(NetSocket socket) {
        Channel channel = NetSocketChannelAccessor.channelOf(socket);
        Promise<NetSocket> taken = Promise.promise();
        Runnable take = () -> {
            outgoing(channel);
            taken.complete(socket);
        };
        if (channel.eventLoop().inEventLoop()) {
            take.run();
        } else {
            channel.eventLoop().execute(take);
        }
        return taken.future();
    }

    /** Protects an incoming connection. Must be called on its event loop, before anything is read. */
    void incoming(Channel channel);

    /**
     * Protects an incoming Vert.x socket. Must be called on its event loop, before anything is read.
     *
     * @param socket the accepted socket
     * @return the same socket
     */
    default NetSocket incoming(NetSocket socket) {
        incoming(NetSocketChannelAccessor.channelOf(socket));
        return socket;
    }
}

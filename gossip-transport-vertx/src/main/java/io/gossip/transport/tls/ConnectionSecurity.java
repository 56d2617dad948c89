/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.tls;

import io.gossip.transport.internal.vertx.NetSockets;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;

/**
 * Protects the TCP connections between members, below whatever is said on them. Their users write and read as ever; a connection
 * with somebody who may not take part closes before any of its bytes reach them.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public interface ConnectionSecurity {
    /** Of a member without a secret: connections stay as they are. */
    ConnectionSecurity NONE = new ConnectionSecurity() {
        @Override
        public void outgoing(Channel channel) {}

        @Override
        public void incoming(Channel channel) {}
    };

    /** Takes a connection that this member opens, on its event loop and before anything is written to it. */
    void outgoing(Channel channel);

    /** The same for a socket of Vert.x, from any thread; {@return that socket, when it may be written to} */
    default Future<NetSocket> outgoing(NetSocket socket) {
        Channel channel = NetSockets.channelOf(socket);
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

    /** Takes a connection that another one has opened, on its event loop and before anything is read from it. */
    void incoming(Channel channel);

    /** The same for a socket of Vert.x; {@return that socket} */
    default NetSocket incoming(NetSocket socket) {
        incoming(NetSockets.channelOf(socket));
        return socket;
    }
}

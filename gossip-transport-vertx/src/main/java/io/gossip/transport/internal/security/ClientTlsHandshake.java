/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.transport.internal.vertx.NetSocketChannelAccessor;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;
import java.nio.channels.ClosedChannelException;

/** Secures an outgoing socket and waits for its TLS handshake. */
public final class ClientTlsHandshake {
    private ClientTlsHandshake() {}

    /**
     * Like {@link ConnectionSecurity#outgoing(NetSocket)}, but completes only after the TLS handshake, if there is one,
     * and fails if the handshake fails.
     */
    public static Future<NetSocket> perform(ConnectionSecurity security, NetSocket socket) {
        Channel channel = NetSocketChannelAccessor.channelOf(socket);
        return security.outgoing(socket).compose(guarded -> {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            Promise<NetSocket> secured = Promise.promise();
            if (!channel.isActive()) {
                secured.fail(new ClosedChannelException());
            } else if (tls == null) {
                secured.complete(socket);
            } else {
                tls.handshakeFuture().addListener(done -> {
                    if (done.isSuccess() && channel.isActive()) {
                        secured.complete(socket);
                    } else {
                        secured.fail(done.isSuccess() ? new ClosedChannelException() : done.cause());
                    }
                });
            }
            return secured.future();
        });
    }
}

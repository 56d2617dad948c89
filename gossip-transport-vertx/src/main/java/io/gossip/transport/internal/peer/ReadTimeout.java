/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.transport.internal.vertx.Sockets;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.ReadTimeoutHandler;

/** Aborts a connection on which nothing arrives. It comes before TLS, so that a part of a record counts as progress. */
final class ReadTimeout extends ReadTimeoutHandler {
    private ReadTimeout(int seconds) {
        super(seconds);
    }

    static void addTo(Channel channel, int seconds) {
        channel.pipeline().addFirst(new ReadTimeout(seconds));
    }

    @Override
    protected void readTimedOut(ChannelHandlerContext handler) {
        Sockets.abort(handler.channel());
    }
}

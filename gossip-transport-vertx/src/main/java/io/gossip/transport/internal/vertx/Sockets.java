/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.vertx.core.net.NetSocket;

/**
 * Aborts TCP connections that no longer make progress.
 *
 * <p>An ordinary close waits in three places: Vert.x flushes its queue, TLS flushes its closing alert, and the kernel retransmits its
 * buffer for minutes. An abort skips all three. Pending writes fail, the close handlers run, and the peer gets a reset if it can be
 * reached. The methods are idempotent, and any thread may call them.
 */
public final class Sockets {
    private Sockets() {}

    /** Closes a socket at once, and discards what it has not sent. */
    public static void abort(NetSocket socket) {
        abort(NetSocketChannelAccessor.channelOf(socket));
    }

    /** Closes a channel at once, and discards what it has not sent. */
    @SuppressWarnings("FutureReturnValueIgnored") // closing fails only if the channel is already closed
    public static void abort(Channel channel) {
        if (!channel.eventLoop().inEventLoop()) {
            channel.eventLoop().execute(() -> abort(channel));
        } else if (channel.isOpen()) {
            try {
                channel.config().setOption(ChannelOption.SO_LINGER, 0);
            } catch (ChannelException alreadyReset) {
                // Some systems reject options after a reset, which has emptied the buffer anyway.
            }
            // A close that starts at the first handler passes through none.
            ChannelHandlerContext first = channel.pipeline().firstContext();
            (first == null ? channel : first).close();
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;

/**
 * Pauses reading from a peer that has sent more than any handshake needs, until the handshake is complete. Netty would
 * otherwise buffer without limit while another thread computes. Reaching the limit is not an error, because a client
 * finishes first and may send data immediately. Confined to the channel's event loop.
 */
final class TlsHandshakeReadLimiter extends ChannelDuplexHandler {
    static final int MAX_BYTES = 32 << 10;

    private final Channel channel;
    private long bytes;

    TlsHandshakeReadLimiter(Channel channel) {
        this.channel = channel;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        bytes += ((ByteBuf) message).readableBytes();
        if (isReached()) {
            channel.config().setAutoRead(false);
        }
        context.fireChannelRead(message);
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (!isReached()) {
            context.read();
        }
    }

    void lift() {
        if (channel.isOpen()) {
            channel.pipeline().remove(this);
            if (isReached()) {
                channel.config().setAutoRead(true);
            }
        }
    }

    private boolean isReached() {
        return bytes > MAX_BYTES;
    }
}

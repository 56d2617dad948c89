/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;

/**
 * Stops reading from who has sent more than any handshake takes, until that is done. Netty keeps all that comes while another thread
 * computes. It is no fault: a client is done first, and may send at once. Confined to the event loop of the channel.
 */
final class HandshakeReadLimit extends ChannelDuplexHandler {
    static final int MOST_BYTES = 32 << 10;

    private final Channel channel;
    private long bytes;

    HandshakeReadLimit(Channel channel) {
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
        return bytes > MOST_BYTES;
    }
}

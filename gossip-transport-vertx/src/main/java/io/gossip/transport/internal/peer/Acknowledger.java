/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tells an {@link Outbox} that its connection makes progress, by answering input with one byte. A part of a message or of a TLS record
 * counts, so a slow transfer is acknowledged while it lasts. Confined to the channel's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // writing fails only if the channel is already closed
final class Acknowledger extends ChannelInboundHandlerAdapter {
    /** The minimum time between two acknowledgements. */
    static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier nanoTime;
    private long acknowledgedNanos;

    Acknowledger(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.acknowledgedNanos = nanoTime.getAsLong(); // the greeting is the first
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext handler) {
        long nowNanos = nanoTime.getAsLong();
        if (nowNanos - acknowledgedNanos >= INTERVAL_NANOS && handler.channel().isWritable()) {
            acknowledgedNanos = nowNanos;
            handler.writeAndFlush(Unpooled.wrappedBuffer(new byte[1]));
        }
        handler.fireChannelReadComplete();
    }
}

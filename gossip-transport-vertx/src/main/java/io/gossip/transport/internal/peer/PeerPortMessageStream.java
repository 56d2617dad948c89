/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.transport.internal.vertx.Sockets;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.nio.ByteBuffer;

/**
 * An ordered, reliable stream of messages in both directions, on one connection of the peer port.
 *
 * <p>Unlike {@link BestEffortPeerChannel}, it never drops a message silently: it closes instead, and reports that. Its user provides flow
 * control, and sends something at least every few seconds.
 *
 * <p><b>Threads:</b> confined to the context of the node. No method calls the listener before it returns.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing or writing fails only if the channel is already closed
public final class PeerPortMessageStream {
    /** The maximum size of a message. */
    public static final int MAX_MESSAGE_BYTES = 10 << 20;

    /** Only a peer that ignores flow control can cause a backlog of this size. */
    private static final int MAX_UNSENT_BYTES = 32 << 20;

    /** After a partition TCP retries only after minutes, so a silent connection is aborted and then replaced. */
    private static final int READ_TIMEOUT_SECONDS = 10;

    private static final int MAX_MESSAGES_PER_FLUSH = 256;

    /**
     * Of up to 64 KiB each. Responses leave only after the last of these reads, so with Netty's default of 16, the receiver
     * would consume a whole window before it acknowledges anything, and the two ends would work in turns.
     */
    private static final int MAX_READS_PER_TURN = 4;

    /** Receives the events of one stream. */
    public interface Listener {
        /** Handles a message. The buffer is valid only during the call. */
        void received(ByteBuffer message);

        /** Reports that a part of the next message has arrived. */
        default void receiving() {}

        /** Reports the end of the stream, whichever side closed it. */
        void closed();
    }

    private final Channel channel;
    private final VertxContextAdapter context;

    PeerPortMessageStream(Channel channel, VertxContextAdapter context) {
        this.channel = channel;
        this.context = context;
    }

    /** Starts reading. The acceptor of a stream calls either this method or {@link #close} at once. */
    public void listen(Listener listener) {
        RecvByteBufAllocator buffers = channel.config().getRecvByteBufAllocator();
        if (buffers instanceof MaxMessagesRecvByteBufAllocator limited) {
            limited.maxMessagesPerRead(MAX_READS_PER_TURN);
        }
        ReadTimeout.addTo(channel, READ_TIMEOUT_SECONDS);
        channel.pipeline()
                .addLast(new FlushConsolidationHandler(MAX_MESSAGES_PER_FLUSH, true))
                .addLast(new LengthFieldBasedFrameDecoder(MAX_MESSAGE_BYTES, 0, Integer.BYTES, 0, Integer.BYTES) {
                    @Override
                    public void channelReadComplete(ChannelHandlerContext handler) throws Exception {
                        if (actualReadableBytes() > 0) {
                            context.dispatch(listener, Listener::receiving);
                        }
                        super.channelReadComplete(handler);
                    }
                })
                .addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext handler, ByteBuf message) {
                        context.dispatch(message.nioBuffer(), listener::received);
                    }

                    @Override
                    public void channelInactive(ChannelHandlerContext handler) {
                        context.dispatch(listener, Listener::closed);
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
                        close();
                    }
                });
    }

    /** Sends the concatenation of the buffers as one message. It copies them before it returns. */
    public void send(ByteBuffer... parts) {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        if (unsent == null || unsent.totalPendingWriteBytes() > MAX_UNSENT_BYTES) {
            Sockets.abort(channel);
            return;
        }
        ByteBuf message = Unpooled.wrappedBuffer(parts);
        ByteBuf frame = channel.alloc().ioBuffer(Integer.BYTES + message.readableBytes());
        channel.writeAndFlush(frame.writeInt(message.readableBytes()).writeBytes(message));
    }

    /** Closes the stream. Idempotent. */
    public void close() {
        channel.close();
    }
}

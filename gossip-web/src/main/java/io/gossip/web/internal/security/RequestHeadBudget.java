/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.eventbus.internal.vertx.ConnectionTap;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.vertx.core.http.HttpConnection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Bounds the memory that the request lines and headers of a server's connections take together. They are read before any token is
 * checked, so they do not share the budget of the bodies.
 *
 * <p>A connection is charged for the largest head that it has sent, finished or not, until it closes, because the decoder never
 * shrinks its buffer. If the sum exceeds the budget, the other connections with the largest charges are closed. A new request
 * therefore always finds room, and a connection with ordinary heads is never closed.
 *
 * <p><b>Threads:</b> confined to the server's event loop, except for {@link #watch}.
 */
public final class RequestHeadBudget {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(RequestHeadBudget.class);
    // A growing buffer, its copy and the decoded text can take four times the length of a line.
    private static final int HEAP_SHARE = 16;
    private static final int FREE_BYTES = 8 * 1024; // bounded by the number of connections
    private static final int LINE_OVERHEAD_BYTES = 128; // the objects of one header, however short it is

    private final long maxBytes;
    private final Set<Meter> charged = new LinkedHashSet<>();
    private long chargedBytes;
    private boolean hasWarned;

    /** Creates a budget of a share of the given heap. */
    public RequestHeadBudget(long heapBytes) {
        maxBytes = heapBytes / HEAP_SHARE;
    }

    /** Begins to charge a new connection, unless Vert.x hides its channel. */
    public void watch(HttpConnection connection) {
        ConnectionTap tap = ConnectionTap.of(connection);
        ChannelHandlerContext decoder = tap == null ? null : tap.pipeline().context(HttpRequestDecoder.class);
        if (decoder != null) {
            Meter meter = new Meter(decoder.pipeline());
            decoder.pipeline().addAfter(decoder.name(), null, meter.new Decoded());
            decoder.pipeline().addBefore(decoder.name(), null, meter);
        }
    }

    private void makeRoom(Meter reading) {
        while (chargedBytes > maxBytes && charged.size() > 1) {
            if (!hasWarned) {
                hasWarned = true;
                LOGGER.log(
                        System.Logger.Level.WARNING,
                        "Long request lines and headers exceed the " + maxBytes + " bytes that they may use together,"
                                + " so the HTTP connections with the longest are closed; send long values in the body,"
                                + " or raise the heap");
            }
            charged.stream()
                    .filter(meter -> !meter.equals(reading))
                    .max(Comparator.comparingLong(meter -> meter.charge))
                    .orElseThrow()
                    .evict();
        }
    }

    private static long weight(ByteBuf bytes) {
        long weight = bytes.readableBytes();
        int end = bytes.writerIndex();
        for (int at = bytes.indexOf(bytes.readerIndex(), end, (byte) '\n');
                at >= 0;
                at = bytes.indexOf(at + 1, end, (byte) '\n')) {
            weight += LINE_OVERHEAD_BYTES;
        }
        return weight;
    }

    /** Weighs what enters the decoder of one connection, less the bodies that leave it. */
    private final class Meter extends ChannelInboundHandlerAdapter {
        private final ChannelPipeline pipeline; // not the decoder, which must be garbage once it is removed
        private long ofThisRead;
        private long ofEarlierReads;
        private boolean hasHeadEnded;
        private long charge;

        Meter(ChannelPipeline pipeline) {
            this.pipeline = pipeline;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ofThisRead = message instanceof ByteBuf bytes ? weight(bytes) : 0;
            hasHeadEnded = false;
            context.fireChannelRead(message);
            long head = ofEarlierReads + ofThisRead;
            ofEarlierReads = hasHeadEnded ? ofThisRead : head; // the same read may have begun the next head
            long growth = head - FREE_BYTES - charge;
            if (growth > 0 && context.channel().isActive()) {
                charge += growth;
                chargedBytes += growth;
                charged.add(this);
                makeRoom(this);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            release();
            context.fireChannelInactive();
        }

        private void release() {
            if (charged.remove(this)) {
                chargedBytes -= charge;
            }
        }

        @SuppressWarnings("FutureReturnValueIgnored")
        void evict() {
            release();
            pipeline.firstContext().close(); // without waiting for the peer
            // Netty would free the decoder only after it has read from all other connections that are ready.
            pipeline.remove(HttpRequestDecoder.class);
        }

        private final class Decoded extends ChannelInboundHandlerAdapter {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                if (message instanceof ByteBuf undecoded) { // from a decoder that has been removed
                    undecoded.release();
                    return;
                }
                if (message instanceof HttpContent body) {
                    ofThisRead -= weight(body.content());
                    hasHeadEnded = true;
                }
                context.fireChannelRead(message);
            }
        }
    }
}

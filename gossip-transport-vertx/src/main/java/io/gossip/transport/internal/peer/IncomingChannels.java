/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Splits the input of the incoming connections of a {@link BestEffortPeerChannel} into messages, and bounds what those
 * connections cost together. Closing one loses only messages, which their sender repeats. Confined to the node's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing fails only if the channel is already closed
final class IncomingChannels {
    private final int maxConnections;
    private final int maxFrameBytes;
    private final int maxBytes;

    /** The bytes of each connection's incomplete message, beginning with the connection that has been idle longest. */
    private final SequencedMap<Channel, Integer> buffered = new LinkedHashMap<>();

    private long totalBytes;

    /** {@code maxFrameBytes} limits each message with its length, and {@code maxBytes} all incomplete messages together. */
    IncomingChannels(int maxConnections, int maxFrameBytes, int maxBytes) {
        this.maxConnections = maxConnections;
        this.maxFrameBytes = maxFrameBytes;
        this.maxBytes = maxBytes;
    }

    /** Adds a connection, whose next handler then receives whole messages. */
    void add(Channel channel) {
        if (buffered.size() >= maxConnections) {
            close(buffered.sequencedKeySet().getFirst());
        }
        buffered.put(channel, 0);
        channel.closeFuture().addListener(closed -> forget(channel));
        channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(maxFrameBytes, 0, Integer.BYTES, 0, Integer.BYTES) {
            @Override
            public void channelRead(ChannelHandlerContext handler, Object input) throws Exception {
                super.channelRead(handler, input);
                if (forget(channel)) {
                    account(channel, actualReadableBytes());
                }
            }
        });
    }

    private void account(Channel channel, int bytes) {
        buffered.put(channel, bytes);
        totalBytes += bytes;
        while (totalBytes > maxBytes) {
            close(Collections.max(buffered.entrySet(), Map.Entry.comparingByValue())
                    .getKey());
        }
    }

    private boolean forget(Channel channel) {
        Integer bytes = buffered.remove(channel);
        totalBytes -= bytes == null ? 0 : bytes;
        return bytes != null;
    }

    private void close(Channel channel) {
        forget(channel); // with TLS, closing takes a while
        channel.config().setAutoRead(false);
        channel.close();
    }

    void closeAll() {
        List.copyOf(buffered.keySet()).forEach(Channel::close);
    }
}

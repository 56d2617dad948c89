/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Makes a channel receive into the {@link SharedEventLoopUdpBuffers}, and decides when it yields the event loop to other
 * channels.
 *
 * <p>A seed node that a hundred members contact at once must drain its queue. Otherwise they retry, and it responds to
 * outdated requests, each with its whole state. But expensive datagrams must not monopolize the event loop. So a turn
 * is limited both in datagrams and in time.
 *
 * <p><b>Threads:</b> immutable once the channel uses it.
 */
final class TimeLimitedReceiveAllocator extends DefaultMaxMessagesRecvByteBufAllocator {
    private static final int MAX_READS_PER_TURN = 256;
    private static final long MAX_TURN_NANOS = 50_000_000;

    /** The clock is read only once per this many datagrams. Most turns have a single datagram. */
    private static final int READS_PER_CLOCK_CHECK = 8;

    private final LongSupplier nanoTime;

    TimeLimitedReceiveAllocator(LongSupplier nanoTime) {
        super(MAX_READS_PER_TURN);
        this.nanoTime = nanoTime;
    }

    @Override
    @SuppressWarnings("deprecation") // Handle is deprecated for callers, but implementations must return it
    public Handle newHandle() {
        return new MaxMessageHandle() {
            private int reads;
            private long firstCheckNanos;

            @Override
            public void reset(ChannelConfig config) {
                super.reset(config);
                reads = 0;
            }

            @Override
            public boolean continueReading(UncheckedBooleanSupplier mayBeMore) {
                return super.continueReading(mayBeMore) && (++reads % READS_PER_CLOCK_CHECK != 0 || isTimeLeft());
            }

            private boolean isTimeLeft() {
                long nowNanos = nanoTime.getAsLong();
                if (reads == READS_PER_CLOCK_CHECK) {
                    firstCheckNanos = nowNanos;
                }
                return nowNanos - firstCheckNanos < MAX_TURN_NANOS;
            }

            @Override
            public int guess() {
                return SharedEventLoopUdpBuffers.MAX_DATAGRAM_BYTES;
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator allocator) {
                return SharedEventLoopUdpBuffers.toReceive(allocator);
            }
        };
    }
}

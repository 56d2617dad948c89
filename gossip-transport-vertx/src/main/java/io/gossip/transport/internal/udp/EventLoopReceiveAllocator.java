/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.udp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Has a channel receive into the {@link EventLoopBuffers} of its event loop, and says when others on that loop get their turn.
 *
 * <p>A seed node that a hundred members ask at once must get to the end of its queue. Else they ask again, and it answers
 * questions that are long out of date, each with all that it knows. But datagrams that are much work must not hold the loop.
 *
 * <p><b>Threads:</b> immutable once the channel has it.
 */
public final class EventLoopReceiveAllocator extends DefaultMaxMessagesRecvByteBufAllocator {
    private static final int MOST_IN_A_ROW = 256;
    private static final long LONGEST_TURN_NANOS = 50_000_000;

    /** The clock is read after so many datagrams each time; most turns have one. */
    private static final int BETWEEN_LOOKS = 8;

    private final LongSupplier nanoTime;

    public EventLoopReceiveAllocator(LongSupplier nanoTime) {
        super(MOST_IN_A_ROW);
        this.nanoTime = nanoTime;
    }

    @Override
    @SuppressWarnings("deprecation") // for those who call it, not for those who implement it
    public Handle newHandle() {
        return new MaxMessageHandle() {
            private int reads;
            private long firstLookNanos;

            @Override
            public void reset(ChannelConfig config) {
                super.reset(config);
                reads = 0;
            }

            @Override
            public boolean continueReading(UncheckedBooleanSupplier mayBeMore) {
                return super.continueReading(mayBeMore) && (++reads % BETWEEN_LOOKS != 0 || isTimeLeft());
            }

            private boolean isTimeLeft() {
                long nowNanos = nanoTime.getAsLong();
                if (reads == BETWEEN_LOOKS) {
                    firstLookNanos = nowNanos;
                }
                return nowNanos - firstLookNanos < LONGEST_TURN_NANOS;
            }

            @Override
            public int guess() {
                return EventLoopBuffers.MAX_DATAGRAM_BYTES;
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator allocator) {
                return EventLoopBuffers.toReceive(allocator);
            }
        };
    }
}

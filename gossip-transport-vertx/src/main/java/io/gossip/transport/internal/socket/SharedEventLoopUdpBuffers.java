/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The buffers that all UDP sockets of one event loop share.
 *
 * <p>An allocator returns different memory each time, which the CPU has to fetch. Here each datagram reuses the memory
 * of the previous one, which is still in the CPU cache. With a pair of buffers per socket, many members in one process
 * would evict each other's buffers from the cache.
 *
 * <p>A buffer is reused only if its reference count shows that it is free. It is not free while a received packet is
 * retained, or while the kernel's send buffer is full. The NIO transport reads all waiting datagrams, and tries once more,
 * before it delivers the first, so even a single datagram needs two buffers. They are kept, because with a small heap, freeing
 * direct memory interrupts every thread of the JVM. Only the rest of a burst gets buffers of its own.
 *
 * <p><b>Threads:</b> the buffers are thread-local. They exist only on event loops with a {@linkplain #acquire
 * registered} socket.
 */
final class SharedEventLoopUdpBuffers {
    /** The maximum payload of a UDP datagram over IPv4. */
    static final int MAX_DATAGRAM_BYTES = 65_507;

    static final int MAX_RECEIVE_BUFFERS = 8;

    private static final FastThreadLocal<@Nullable SharedEventLoopUdpBuffers> OF_THIS_LOOP = new FastThreadLocal<>();

    private final ByteBufAllocator allocator;
    private final List<ByteBuf> incoming = new ArrayList<>();
    private final ByteBuf outgoing;
    private int sockets;

    private SharedEventLoopUdpBuffers(ByteBufAllocator allocator) {
        this.allocator = allocator;
        incoming.add(allocator.directBuffer(MAX_DATAGRAM_BYTES));
        try {
            outgoing = allocator.directBuffer(MAX_DATAGRAM_BYTES);
        } catch (Throwable noMore) {
            incoming.getFirst().release();
            throw noMore;
        }
    }

    /**
     * Registers a socket on this event loop. The first one allocates the buffers. If that throws, for example an
     * {@link OutOfMemoryError}, the socket is not registered.
     */
    static void acquire(ByteBufAllocator allocator) {
        SharedEventLoopUdpBuffers buffers = OF_THIS_LOOP.getIfExists();
        if (buffers == null) {
            buffers = new SharedEventLoopUdpBuffers(allocator);
            OF_THIS_LOOP.set(buffers);
        }
        buffers.sockets++;
    }

    /** Undoes one {@link #acquire}. After the last one, the buffers are freed as soon as they are not retained. */
    static void release() {
        SharedEventLoopUdpBuffers buffers = OF_THIS_LOOP.getIfExists();
        if (buffers == null) {
            throw new IllegalStateException("UDP buffers were released on " + Thread.currentThread()
                    + ", which has no socket; please report this bug");
        }
        buffers.sockets--;
        if (buffers.sockets == 0) {
            OF_THIS_LOOP.remove();
            buffers.incoming.forEach(ByteBuf::release);
            buffers.outgoing.release();
        }
    }

    /** {@return an empty buffer with capacity for any datagram, which the caller must release} */
    static ByteBuf toReceive(ByteBufAllocator allocator) {
        SharedEventLoopUdpBuffers buffers = OF_THIS_LOOP.getIfExists();
        for (int i = 0; buffers != null && i < MAX_RECEIVE_BUFFERS; i++) {
            if (i == buffers.incoming.size()) {
                buffers.incoming.add(buffers.allocator.directBuffer(MAX_DATAGRAM_BYTES));
            }
            if (isFree(buffers.incoming.get(i))) {
                return buffers.incoming.get(i).clear().retain();
            }
        }
        return allocator.directBuffer(MAX_DATAGRAM_BYTES);
    }

    /** {@return a buffer with these bytes, at most 65,507, which the caller must release} */
    static ByteBuf toSend(byte[] datagram) {
        SharedEventLoopUdpBuffers buffers = OF_THIS_LOOP.getIfExists();
        return buffers != null && isFree(buffers.outgoing)
                ? buffers.outgoing.clear().writeBytes(datagram).retain()
                : Unpooled.wrappedBuffer(datagram);
    }

    private static boolean isFree(ByteBuf buffer) {
        return buffer.refCnt() == 1; // only this class holds a reference
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;

/** An allocator that throws {@link OutOfMemoryError} after a given number of direct buffers. */
final class LimitedAllocator extends AbstractByteBufAllocator {
    final List<ByteBuf> allocated = new ArrayList<>();
    private final int maxBuffers;

    LimitedAllocator(int maxBuffers) {
        this.maxBuffers = maxBuffers;
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        if (allocated.size() == maxBuffers) {
            throw new OutOfMemoryError("no direct memory left");
        }
        ByteBuf buffer = UnpooledByteBufAllocator.DEFAULT.directBuffer(initialCapacity, maxCapacity);
        allocated.add(buffer);
        return buffer;
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        return UnpooledByteBufAllocator.DEFAULT.heapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return false;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import static io.gossip.transport.internal.socket.SharedEventLoopUdpBuffers.MAX_RECEIVE_BUFFERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test's thread acts as the event loop. */
class SharedEventLoopUdpBuffersTest {
    private static final ByteBufAllocator MEMORY = UnpooledByteBufAllocator.DEFAULT;
    private static final ByteBufAllocator OTHERS = new UnpooledByteBufAllocator(true, true);

    private int acquired;

    @BeforeEach
    void acquire() {
        SharedEventLoopUdpBuffers.acquire(MEMORY);
        acquired++;
    }

    private void release() {
        SharedEventLoopUdpBuffers.release();
        acquired--;
    }

    @AfterEach
    void releaseAll() {
        while (acquired > 0) {
            release();
        }
    }

    @Test
    void reusesTheReceiveBuffer() {
        ByteBuf first = SharedEventLoopUdpBuffers.toReceive(OTHERS).writeBytes(new byte[] {1, 2, 3});
        first.release();
        ByteBuf second = SharedEventLoopUdpBuffers.toReceive(OTHERS);
        assertThat(second).isSameAs(first);
        assertThat(second.isReadable()).isFalse();
        assertThat(second.writableBytes()).isEqualTo(SharedEventLoopUdpBuffers.MAX_DATAGRAM_BYTES);
        second.release();
    }

    @Test
    void doesNotOverwriteRetainedBuffer() {
        ByteBuf read = SharedEventLoopUdpBuffers.toReceive(OTHERS).writeBytes(new byte[] {1, 2, 3});
        ByteBuf kept = read.retainedSlice();
        read.release();
        ByteBuf next = SharedEventLoopUdpBuffers.toReceive(OTHERS).writeBytes(new byte[] {7, 7, 7});
        assertThat(ByteBufUtil.getBytes(kept)).containsExactly(1, 2, 3);
        assertThat(next.capacity()).isEqualTo(SharedEventLoopUdpBuffers.MAX_DATAGRAM_BYTES);
        next.release();

        kept.release();
        ByteBuf again = SharedEventLoopUdpBuffers.toReceive(OTHERS);
        assertThat(again).isSameAs(read);
        again.release();
    }

    @Test
    void keepsALimitedNumberOfBuffersOfABurst() {
        List<ByteBuf> first = burst();
        List<ByteBuf> second = burst();

        for (int i = 0; i < MAX_RECEIVE_BUFFERS; i++) {
            assertThat(second.get(i)).isSameAs(first.get(i));
        }
        assertThat(second.getLast().refCnt()).isZero();
        release();
        assertThat(second).allMatch(buffer -> buffer.refCnt() == 0);
    }

    private static List<ByteBuf> burst() {
        List<ByteBuf> buffers = Stream.generate(() -> SharedEventLoopUdpBuffers.toReceive(OTHERS))
                .limit(MAX_RECEIVE_BUFFERS + 1)
                .toList();
        buffers.forEach(ByteBuf::release);
        return buffers;
    }

    @Test
    void reusesTheSendBuffer() {
        ByteBuf first = SharedEventLoopUdpBuffers.toSend(new byte[] {1, 2, 3});
        first.release();
        ByteBuf second = SharedEventLoopUdpBuffers.toSend(new byte[] {4, 5});
        assertThat(second).isSameAs(first);
        assertThat(second.isDirect()).isTrue();
        assertThat(ByteBufUtil.getBytes(second)).containsExactly(4, 5);
        second.release();
    }

    @Test
    void doesNotOverwritePendingWrite() {
        ByteBuf waiting = SharedEventLoopUdpBuffers.toSend(new byte[] {1, 2, 3});
        ByteBuf next = SharedEventLoopUdpBuffers.toSend(new byte[] {4, 5});
        assertThat(ByteBufUtil.getBytes(waiting)).containsExactly(1, 2, 3);
        assertThat(ByteBufUtil.getBytes(next)).containsExactly(4, 5);
        next.release();
        waiting.release();
    }

    @Test
    void takesTheLongestDatagramInBothDirections() {
        byte[] longest = new byte[SharedEventLoopUdpBuffers.MAX_DATAGRAM_BYTES];
        longest[longest.length - 1] = 9;
        ByteBuf sent = SharedEventLoopUdpBuffers.toSend(longest);
        ByteBuf received = SharedEventLoopUdpBuffers.toReceive(OTHERS).writeBytes(sent);
        assertThat(ByteBufUtil.getBytes(received)).isEqualTo(longest);
        received.release();
        sent.release();
    }

    @Test
    void freesBuffersWithTheLastSocket() {
        SharedEventLoopUdpBuffers.acquire(MEMORY);
        acquired++;
        ByteBuf incoming = SharedEventLoopUdpBuffers.toReceive(OTHERS);
        ByteBuf outgoing = SharedEventLoopUdpBuffers.toSend(new byte[] {1});
        incoming.release();
        outgoing.release();
        release();
        assertThat(incoming.refCnt()).isOne();
        release();
        assertThat(incoming.refCnt()).isZero();
        assertThat(outgoing.refCnt()).isZero();
    }

    @Test
    void retainedBufferOutlivesTheLastSocket() {
        ByteBuf kept = SharedEventLoopUdpBuffers.toReceive(OTHERS).writeBytes(new byte[] {1, 2, 3});
        release();
        SharedEventLoopUdpBuffers.acquire(MEMORY); // a socket that opens meanwhile
        acquired++;
        ByteBuf fresh = SharedEventLoopUdpBuffers.toReceive(OTHERS);
        assertThat(fresh).isNotSameAs(kept);
        fresh.release();
        assertThat(ByteBufUtil.getBytes(kept)).containsExactly(1, 2, 3);
        assertThat(kept.release()).isTrue();
    }

    @Test
    void servesAThreadWithoutSocketsWithBuffersOfItsOwn() {
        release();
        ByteBuf incoming = SharedEventLoopUdpBuffers.toReceive(OTHERS);
        ByteBuf outgoing = SharedEventLoopUdpBuffers.toSend(new byte[] {1, 2});
        assertThat(incoming.writableBytes()).isEqualTo(SharedEventLoopUdpBuffers.MAX_DATAGRAM_BYTES);
        assertThat(ByteBufUtil.getBytes(outgoing)).containsExactly(1, 2);
        assertThat(incoming.release()).isTrue();
        assertThat(outgoing.release()).isTrue();
    }

    @Test
    void leavesNothingInAThreadWithoutSockets() {
        release();
        int before = FastThreadLocal.size();
        SharedEventLoopUdpBuffers.toReceive(OTHERS).release();
        SharedEventLoopUdpBuffers.toSend(new byte[] {1}).release();
        assertThat(FastThreadLocal.size()).isEqualTo(before);
    }

    @Test
    void freesFirstBufferWhenSecondAllocationFails() {
        release();
        LimitedAllocator forOne = new LimitedAllocator(1);
        assertThatThrownBy(() -> SharedEventLoopUdpBuffers.acquire(forOne)).isInstanceOf(OutOfMemoryError.class);
        assertThat(forOne.allocated).singleElement().returns(0, ByteBuf::refCnt);
        assertThatThrownBy(SharedEventLoopUdpBuffers::release).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void rejectsUnbalancedRelease() {
        release();
        assertThatThrownBy(SharedEventLoopUdpBuffers::release).isInstanceOf(IllegalStateException.class);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossip.core.identity.GossipAddress;
import io.gossip.testkit.Waiting;
import io.gossip.transport.RecordingSocket;
import io.gossip.transport.UdpTransport;
import io.gossip.transport.internal.vertx.DedicatedEventLoop;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.BindException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests how sockets share the buffers of a single event loop. */
class NettyUdpSocketTest {
    private static final GossipAddress ANY_PORT = GossipAddress.parse("127.0.0.1:0");

    abstract static class OnOneEventLoop {
        private static final byte[] DATAGRAM = {83, -80, 7, 42, -1, 99, 0, 12, 31, -64, 5, 6};

        private final Vertx vertx;

        OnOneEventLoop(boolean preferNative) {
            vertx = Vertx.vertx(
                    new VertxOptions().setPreferNativeTransport(preferNative).setEventLoopPoolSize(1));
        }

        @AfterEach
        void close() {
            Waiting.result(vertx.close());
        }

        @Test
        void sendsAndReceivesThroughTheMemoryOfTheEventLoop() {
            RecordingSocket one = open();
            RecordingSocket other = open();
            Waiting.result(one.send(DATAGRAM.clone(), other.address()));
            other.next();
            assertThat(startOf(onLoop(OnOneEventLoop::outgoing))).isEqualTo(DATAGRAM);
            assertThat(startOf(onLoop(OnOneEventLoop::incoming))).isEqualTo(DATAGRAM);
        }

        @Test
        void freesBuffersWithTheLastSocketAfterFailedOpen() {
            RecordingSocket one = open();
            RecordingSocket other = open();
            ByteBuf incoming = onLoop(OnOneEventLoop::incoming);
            ByteBuf outgoing = onLoop(OnOneEventLoop::outgoing);
            assertThat(Waiting.failure(RecordingSocket.tryOpen(vertx, new UdpTransport(), one.address())))
                    .isInstanceOf(BindException.class);
            Waiting.result(other.close());
            assertThat(incoming.refCnt()).isOne();
            assertThat(outgoing.refCnt()).isOne();
            Waiting.result(one.close());
            assertThat(incoming.refCnt()).isZero();
            assertThat(outgoing.refCnt()).isZero();
        }

        @Test
        @SuppressWarnings("NullAway") // simulates a caller without null checks
        void keepsNoMemoryForADatagramWithoutTarget() {
            RecordingSocket endpoint = open();
            ByteBuf outgoing = onLoop(OnOneEventLoop::outgoing);
            assertThat(onLoop(() -> catchThrowable(() -> endpoint.socket.send(DATAGRAM.clone(), null))))
                    .isInstanceOf(NullPointerException.class);
            assertThat(outgoing.refCnt()).isOne();
        }

        @Test
        void doesNotReportTheEndOfItsEventLoopAsAFailure() {
            DedicatedEventLoop loop = new DedicatedEventLoop(vertx);
            List<Throwable> failures = new CopyOnWriteArrayList<>();
            Waiting.result(loop.start(
                    () -> new UdpTransport().open(vertx, ANY_PORT).map(socket -> socket.brokenHandler(failures::add))));

            Waiting.result(loop.close());

            assertThat(failures).isEmpty();
        }

        private RecordingSocket open() {
            return RecordingSocket.open(vertx, new UdpTransport(), ANY_PORT);
        }

        private <T> T onLoop(Supplier<T> task) {
            return Waiting.result(Waiting.onContext(vertx, () -> Future.succeededFuture(task.get())));
        }

        // Returns the shared send buffer, already released, which still holds the last datagram.
        private static ByteBuf outgoing() {
            ByteBuf buffer = SharedEventLoopUdpBuffers.toSend(new byte[0]);
            buffer.release();
            return buffer;
        }

        // Returns the shared receive buffer, already released, which still holds the last datagram.
        private static ByteBuf incoming() {
            ByteBuf buffer = SharedEventLoopUdpBuffers.toReceive(UnpooledByteBufAllocator.DEFAULT);
            buffer.release();
            return buffer;
        }

        private static byte[] startOf(ByteBuf buffer) {
            return ByteBufUtil.getBytes(buffer, 0, DATAGRAM.length);
        }
    }

    @Nested
    class OnTheJdk extends OnOneEventLoop {
        OnTheJdk() {
            super(false);
        }
    }

    @Nested
    class WhereNativeIsPreferred extends OnOneEventLoop {
        WhereNativeIsPreferred() {
            super(true);
        }
    }

    @Test
    void failsAndClosesItsChannelWhenThereIsNoMemory() {
        Vertx vertx = Vertx.vertx();
        try {
            DatagramChannel channel = new NioDatagramChannel();
            Future<NettyUdpSocket> opening = Waiting.onContext(
                    vertx,
                    () -> NettyUdpSocket.open(
                            VertxContextAdapter.current(vertx), channel, ANY_PORT, new LimitedAllocator(1)));
            assertThat(Waiting.failure(opening)).isInstanceOf(OutOfMemoryError.class);
            assertThat(channel.isOpen()).isFalse();
        } finally {
            Waiting.result(vertx.close());
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.DatagramPacket;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A UDP socket on a Netty channel, which runs on the event loop of its context.
 *
 * <p>It avoids the {@code DatagramSocket} of Vert.x, which for each datagram converts the address to text and back,
 * calls the name resolver, copies the bytes twice and waits in the selector. Together, that took more CPU time than the
 * protocol. That socket also closes its channel silently after an exception.
 */
public final class NettyUdpSocket extends AbstractGossipSocket {
    private final VertxContextAdapter context;
    private final DatagramChannel channel;
    private final Closeable closeHook = this::closeBecauseOfOwner;
    private GossipAddress localAddress;

    private NettyUdpSocket(VertxContextAdapter context, DatagramChannel channel, GossipAddress listenAddress) {
        this.context = context;
        this.channel = channel;
        this.localAddress = listenAddress;
    }

    /** Opens a socket. Must be called on the event loop of the context. */
    public static Future<GossipSocket> open(
            VertxContextAdapter context, GossipAddress listenAddress, int receiveBufferBytes) {
        DatagramChannel channel = context.newDatagramChannel(listenAddress.isIpv6());
        try {
            configure(channel, receiveBufferBytes, Environment.of(context.vertx()));
        } catch (RuntimeException failure) {
            channel.unsafe().closeForcibly(); // it is not registered with an event loop yet
            throw failure;
        }
        return open(context, channel, listenAddress, UnpooledByteBufAllocator.DEFAULT)
                .map(socket -> socket);
    }

    /** Registers and binds a new channel, and closes it if that fails. */
    static Future<NettyUdpSocket> open(
            VertxContextAdapter context,
            DatagramChannel channel,
            GossipAddress listenAddress,
            ByteBufAllocator allocator) {
        NettyUdpSocket socket = new NettyUdpSocket(context, channel, listenAddress);
        channel.pipeline().addLast(socket.new Inbound());
        Promise<NettyUdpSocket> opened = context.promise();
        context.eventLoop()
                .register(channel)
                .addListener(registered -> socket.bind(registered.cause(), allocator, opened));
        return opened.future();
    }

    private static void configure(DatagramChannel channel, int receiveBufferBytes, Environment environment) {
        channel.config()
                .setReceiveBufferSize(receiveBufferBytes)
                .setRecvByteBufAllocator(new TimeLimitedReceiveAllocator(environment::nanoTime));
        if (channel.config().getSendBufferSize() < SharedEventLoopUdpBuffers.MAX_DATAGRAM_BYTES) {
            channel.config().setSendBufferSize(SEND_BUFFER_BYTES);
        }
    }

    private void bind(@Nullable Throwable failure, ByteBufAllocator allocator, Promise<NettyUdpSocket> opened) {
        if (failure != null) {
            opened.fail(failure);
            return;
        }
        channel.bind(localAddress.socketAddress()).addListener(bound -> {
            if (bound.isSuccess()) {
                bound(allocator, opened);
            } else {
                closeAndFail(bound.cause(), opened);
            }
        });
    }

    private void bound(ByteBufAllocator allocator, Promise<NettyUdpSocket> opened) {
        try {
            SharedEventLoopUdpBuffers.acquire(allocator);
            channel.closeFuture().addListener(closed -> SharedEventLoopUdpBuffers.release());
            localAddress =
                    GossipAddress.of(localAddress.ip(), channel.localAddress().getPort());
            context.addCloseHook(closeHook);
            channel.closeFuture().addListener(closed -> context.removeCloseHook(closeHook));
        } catch (Throwable failure) { // Netty would only log it, and the future would never complete
            closeAndFail(failure, opened);
            return;
        }
        opened.complete(this);
    }

    private void closeAndFail(Throwable failure, Promise<NettyUdpSocket> opened) {
        close().onComplete(closed -> opened.fail(failure));
    }

    @Override
    public GossipAddress localAddress() {
        return localAddress;
    }

    @Override
    protected Future<Void> doSend(byte[] datagram, GossipAddress target) {
        InetSocketAddress recipient = target.socketAddress(); // may throw, so it comes before the buffer is taken
        ChannelFuture written =
                channel.writeAndFlush(new DatagramPacket(SharedEventLoopUdpBuffers.toSend(datagram), recipient));
        return written.isSuccess() ? context.succeededFuture() : awaitWrite(written);
    }

    // This is rare: the kernel's send buffer is full, or the kernel rejected the datagram.
    private Future<Void> awaitWrite(ChannelFuture written) {
        Promise<Void> promise = context.promise();
        written.addListener(done -> {
            if (done.isSuccess()) {
                promise.complete();
            } else {
                promise.fail(done.cause());
                sendFailed(done.cause());
            }
        });
        return promise.future();
    }

    // The JDK releases the port only at the event loop's next select, which happens before a timer runs.
    @Override
    protected Future<Void> release() {
        Promise<Void> closed = context.promise();
        channel.close().addListener(done -> closed.complete());
        return closed.future().eventually(() -> context.vertx().timer(1, TimeUnit.MILLISECONDS));
    }

    private void closeBecauseOfOwner(Completable<Void> completion) {
        context.eventLoop().execute(() -> close().onComplete(completion));
    }

    /** Closes the channel as a failure of the operating system would. For tests. */
    public void breakChannel() {
        channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }

    // Drops the scope of a link-local address.
    private static GossipAddress gossipAddress(InetSocketAddress address) {
        return GossipAddress.of(address.getAddress().getAddress(), address.getPort());
    }

    /** Passes the events of the channel to the context. */
    private final class Inbound extends SimpleChannelInboundHandler<DatagramPacket> {
        private final Handler<Datagram> toOwner = NettyUdpSocket.this::received;

        @Override
        protected void channelRead0(ChannelHandlerContext ignored, DatagramPacket packet) {
            byte[] bytes = ByteBufUtil.getBytes(packet.content());
            context.emit(new Datagram(bytes, gossipAddress(packet.sender())), toOwner);
        }

        @Override
        public void channelInactive(ChannelHandlerContext ignored) {
            // An event loop that ends closes its channels, as when Vert.x closes during the start of a node.
            if (!context.eventLoop().isShuttingDown()) {
                context.emit(new ClosedChannelException(), NettyUdpSocket.this::markBroken);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
            context.emit(cause, NettyUdpSocket.this::markBroken);
        }
    }
}

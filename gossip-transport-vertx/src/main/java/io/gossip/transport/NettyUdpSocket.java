/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.udp.EventLoopBuffers;
import io.gossip.transport.internal.udp.EventLoopReceiveAllocator;
import io.gossip.transport.internal.vertx.NettyContext;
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
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One UDP channel on the event loop of its context.
 *
 * <p>It is a channel of Netty and not a {@code DatagramSocket} of Vert.x, because that turns addresses into text and back
 * for each datagram, asks the name resolver, copies twice, waits in the selector for each datagram, and closes its channel
 * in silence after an exception. Together that took more time than the protocol does.
 */
final class NettyUdpSocket extends AbstractGossipSocket {
    private final NettyContext context;
    private final DatagramChannel channel;
    private final Closeable closeHook = this::closeBecauseOfOwner;
    private GossipAddress localAddress;

    private NettyUdpSocket(NettyContext context, DatagramChannel channel, GossipAddress listenAddress) {
        this.context = context;
        this.channel = channel;
        this.localAddress = listenAddress;
    }

    /** To be called on the event loop of the context. */
    static Future<GossipSocket> open(NettyContext context, GossipAddress listenAddress, int receiveBufferBytes) {
        DatagramChannel channel = context.newDatagramChannel(listenAddress.isIpv6());
        try {
            configure(channel, receiveBufferBytes);
        } catch (RuntimeException refused) {
            channel.unsafe().closeForcibly(); // no event loop has it yet
            throw refused;
        }
        return open(context, channel, listenAddress, UnpooledByteBufAllocator.DEFAULT)
                .map(socket -> socket);
    }

    /** Opens a channel that no event loop has yet, and closes it when that fails. */
    static Future<NettyUdpSocket> open(
            NettyContext context, DatagramChannel channel, GossipAddress listenAddress, ByteBufAllocator memory) {
        NettyUdpSocket socket = new NettyUdpSocket(context, channel, listenAddress);
        channel.pipeline().addLast(socket.new Inbound());
        Promise<NettyUdpSocket> opened = context.promise();
        context.eventLoop()
                .register(channel)
                .addListener(registered -> socket.bind(registered.cause(), memory, opened));
        return opened.future();
    }

    private static void configure(DatagramChannel channel, int receiveBufferBytes) {
        channel.config()
                .setReceiveBufferSize(receiveBufferBytes)
                .setRecvByteBufAllocator(new EventLoopReceiveAllocator(System::nanoTime));
    }

    private void bind(@Nullable Throwable failure, ByteBufAllocator memory, Promise<NettyUdpSocket> opened) {
        if (failure != null) {
            opened.fail(failure);
            return;
        }
        channel.bind(socketAddress(localAddress)).addListener(bound -> {
            if (bound.isSuccess()) {
                bound(memory, opened);
            } else {
                giveUp(bound.cause(), opened);
            }
        });
    }

    private void bound(ByteBufAllocator memory, Promise<NettyUdpSocket> opened) {
        try {
            EventLoopBuffers.join(memory);
            channel.closeFuture().addListener(closed -> EventLoopBuffers.leave());
            localAddress =
                    GossipAddress.of(localAddress.ip(), channel.localAddress().getPort());
            context.addCloseHook(closeHook);
            channel.closeFuture().addListener(closed -> context.removeCloseHook(closeHook));
        } catch (Throwable failure) { // Netty would log it and leave the future without an answer
            giveUp(failure, opened);
            return;
        }
        opened.complete(this);
    }

    private void giveUp(Throwable failure, Promise<NettyUdpSocket> opened) {
        close().onComplete(closed -> opened.fail(failure));
    }

    @Override
    public GossipAddress localAddress() {
        return localAddress;
    }

    @Override
    Future<Void> handOver(byte[] datagram, GossipAddress target) {
        InetSocketAddress recipient = socketAddress(target); // what may throw comes before the buffer is taken
        ChannelFuture written = channel.writeAndFlush(new DatagramPacket(EventLoopBuffers.toSend(datagram), recipient));
        return written.isSuccess() ? context.succeededFuture() : unfinished(written);
    }

    // Rare: the kernel's send buffer is full, or it refused the datagram.
    private Future<Void> unfinished(ChannelFuture written) {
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

    // The JDK gives the port back only when the event loop selects again, which it does before it runs a timer.
    @Override
    Future<Void> release() {
        Promise<Void> closed = context.promise();
        channel.close().addListener(done -> closed.complete());
        return closed.future().eventually(() -> context.vertx().timer(1, TimeUnit.MILLISECONDS));
    }

    private void closeBecauseOfOwner(Completable<Void> completion) {
        context.eventLoop().execute(() -> close().onComplete(completion));
    }

    /** Ends the channel as a failure of the system would. */
    void breakChannel() {
        channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }

    // Bytes to bytes: neither direction asks a resolver.
    private static InetSocketAddress socketAddress(GossipAddress address) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(address.ip()), address.port());
        } catch (UnknownHostException e) {
            throw new AssertionError("4 or 16 bytes are always an address", e);
        }
    }

    // Without the scope that a link-local address may have.
    private static GossipAddress gossipAddress(InetSocketAddress address) {
        return GossipAddress.of(address.getAddress().getAddress(), address.getPort());
    }

    /** Brings what Netty reports to the context. */
    private final class Inbound extends SimpleChannelInboundHandler<DatagramPacket> {
        private final Handler<Datagram> toOwner = NettyUdpSocket.this::received;

        @Override
        protected void channelRead0(ChannelHandlerContext ignored, DatagramPacket packet) {
            byte[] bytes = ByteBufUtil.getBytes(packet.content());
            context.emit(new Datagram(bytes, gossipAddress(packet.sender())), toOwner);
        }

        @Override
        public void channelInactive(ChannelHandlerContext ignored) {
            context.emit(new ClosedChannelException(), NettyUdpSocket.this::broke);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
            context.emit(cause, NettyUdpSocket.this::broke);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.gossip.junit.internal.kernel.UdpSocket;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.DatagramChannelConfig;
import io.netty.channel.socket.DatagramPacket;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An unconnected UDP channel, without multicast. */
final class VirtualUdpChannel extends VirtualChannel implements DatagramChannel {
    private final DatagramChannelConfig config = new VirtualUdpConfig(this);
    private @Nullable UdpSocket socket;

    VirtualUdpChannel(VirtualProcess process) {
        super(process, null);
    }

    @Override
    protected void doBind(SocketAddress address) throws BindException {
        socket = new UdpSocket(machine(), (InetSocketAddress) address, this::markReady);
    }

    @Override
    boolean hasInput() {
        return socket != null && socket.isReadable();
    }

    @Override
    void readInput() {
        UdpSocket input = Objects.requireNonNull(socket);
        for (int reads = 0; keepsReading(reads) && input.isReadable(); reads++) {
            UdpSocket.Datagram datagram = input.read();
            pipeline()
                    .fireChannelRead(new DatagramPacket(
                            Unpooled.wrappedBuffer(datagram.bytes()), input.local(), datagram.sender()));
        }
        pipeline().fireChannelReadComplete();
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer output) {
        for (Object message = output.current(); message != null; message = output.current()) {
            try {
                // Vert.x also writes an empty buffer, and waits for that write before it closes a socket.
                if (message instanceof DatagramPacket packet) {
                    Objects.requireNonNull(socket).send(ByteBufUtil.getBytes(packet.content()), packet.recipient());
                }
                output.remove();
            } catch (SocketException rejected) {
                output.remove(rejected);
            }
        }
    }

    @Override
    void closeSocket() {
        if (socket != null) {
            socket.close();
        }
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return socket == null ? null : socket.local();
    }

    @Override
    protected @Nullable SocketAddress remoteAddress0() {
        return null;
    }

    @Override
    public @Nullable InetSocketAddress localAddress() {
        return (InetSocketAddress) super.localAddress();
    }

    @Override
    public @Nullable InetSocketAddress remoteAddress() {
        return null;
    }

    @Override
    public DatagramChannelConfig config() {
        return config;
    }

    @Override
    public boolean isActive() {
        return isOpen() && socket != null;
    }

    @Override
    public boolean isConnected() {
        return false;
    }

    private static ChannelFuture noMulticast(ChannelPromise promise) {
        return promise.setFailure(new SocketException("A simulated network has no multicast"));
    }

    @Override
    public ChannelFuture joinGroup(InetAddress group) {
        return noMulticast(newPromise());
    }

    @Override
    public ChannelFuture joinGroup(InetAddress group, ChannelPromise promise) {
        return noMulticast(promise);
    }

    @Override
    public ChannelFuture joinGroup(InetSocketAddress group, NetworkInterface device) {
        return noMulticast(newPromise());
    }

    @Override
    public ChannelFuture joinGroup(InetSocketAddress group, NetworkInterface device, ChannelPromise promise) {
        return noMulticast(promise);
    }

    @Override
    public ChannelFuture joinGroup(InetAddress group, NetworkInterface device, InetAddress source) {
        return noMulticast(newPromise());
    }

    @Override
    public ChannelFuture joinGroup(
            InetAddress group, NetworkInterface device, InetAddress source, ChannelPromise promise) {
        return noMulticast(promise);
    }

    @Override
    public ChannelFuture leaveGroup(InetAddress group) {
        return noMulticast(newPromise());
    }

    @Override
    public ChannelFuture leaveGroup(InetAddress group, ChannelPromise promise) {
        return noMulticast(promise);
    }

    @Override
    public ChannelFuture leaveGroup(InetSocketAddress group, NetworkInterface device) {
        return noMulticast(newPromise());
    }

    @Override
    public ChannelFuture leaveGroup(InetSocketAddress group, NetworkInterface device, ChannelPromise promise) {
        return noMulticast(promise);
    }

    @Override
    public ChannelFuture leaveGroup(InetAddress group, NetworkInterface device, InetAddress source) {
        return noMulticast(newPromise());
    }

    @Override
    public ChannelFuture leaveGroup(
            InetAddress group, NetworkInterface device, InetAddress source, ChannelPromise promise) {
        return noMulticast(promise);
    }

    @Override
    public ChannelFuture block(InetAddress group, NetworkInterface device, InetAddress source) {
        return noMulticast(newPromise());
    }

    @Override
    public ChannelFuture block(InetAddress group, NetworkInterface device, InetAddress source, ChannelPromise promise) {
        return noMulticast(promise);
    }

    @Override
    public ChannelFuture block(InetAddress group, InetAddress source) {
        return noMulticast(newPromise());
    }

    @Override
    public ChannelFuture block(InetAddress group, InetAddress source, ChannelPromise promise) {
        return noMulticast(promise);
    }
}

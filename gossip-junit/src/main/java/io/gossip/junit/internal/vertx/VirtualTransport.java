/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.gossip.junit.internal.vertx.VirtualLoop.Role;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.vertx.DedicatedEventLoop.Purpose;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.DatagramChannel;
import io.vertx.core.spi.transport.Transport;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

/** The Vert.x transport of one process. The product also finds its {@link Environment} through it. */
final class VirtualTransport implements Transport, Environment.Source {
    private final VirtualProcess process;
    private final Environment environment;

    VirtualTransport(VirtualProcess process, Environment environment) {
        this.process = process;
        this.environment = environment;
    }

    @Override
    public Environment environment() {
        return environment;
    }

    @Override
    public EventLoopGroup eventLoopGroup(int type, int threads, ThreadFactory factory, int ioRatio) {
        Role role = roleOf(type, factory);
        return new VirtualLoopGroup(
                Stream.generate(() -> process.newLoop(role)).limit(threads).toList());
    }

    private static Role roleOf(int type, ThreadFactory factory) {
        if (factory instanceof Purpose purpose) {
            return purpose == Purpose.NODE ? Role.NODE : Role.MONITORING;
        }
        return type == ACCEPTOR_EVENT_LOOP_GROUP ? Role.ACCEPTOR : Role.APPLICATION;
    }

    @Override
    public IoHandlerFactory ioHandlerFactory() {
        throw new IllegalStateException("A simulation has no selectors, so it cannot create a real event loop");
    }

    @Override
    public boolean supportFileRegion() {
        return false;
    }

    @Override
    @SuppressWarnings("deprecation") // the Vert.x SPI requires this type
    public DatagramChannel datagramChannel(io.netty.channel.socket.InternetProtocolFamily family) {
        return new VirtualUdpChannel(process);
    }

    @Override
    public ChannelFactory<? extends DatagramChannel> datagramChannelFactory() {
        return () -> new VirtualUdpChannel(process);
    }

    @Override
    public ChannelFactory<? extends Channel> channelFactory(boolean isDomainSocket) {
        return () -> new VirtualTcpChannel(process, null, null);
    }

    @Override
    public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean isDomainSocket) {
        return () -> new VirtualServerChannel(process);
    }
}

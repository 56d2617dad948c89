/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.gossip.junit.internal.kernel.Service;
import io.gossip.junit.internal.kernel.TcpListener;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ServerChannel;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A listening TCP channel. */
final class VirtualServerChannel extends VirtualChannel implements ServerChannel {
    private final ChannelConfig config = new VirtualChannelConfig(this);
    private @Nullable TcpListener listener;

    VirtualServerChannel(VirtualProcess process) {
        super(process, null);
    }

    @Override
    protected void doBind(SocketAddress address) throws BindException {
        // Vert.x binds its servers on the acceptor loop, whereas a node binds its peer port on its own loop.
        Service service = loop().role() == VirtualLoop.Role.ACCEPTOR ? Service.SERVER : Service.PEER;
        listener = new TcpListener(machine(), (InetSocketAddress) address, service, this::markReady);
    }

    @Override
    boolean hasInput() {
        return listener != null && listener.isAcceptable();
    }

    @Override
    void readInput() {
        TcpListener port = Objects.requireNonNull(listener);
        for (int reads = 0; keepsReading(reads) && port.isAcceptable(); reads++) {
            VirtualTcpChannel accepted = new VirtualTcpChannel(process(), this, port.accept());
            pipeline().fireChannelRead(accepted);
            accepted.applyOptions();
        }
        pipeline().fireChannelReadComplete();
    }

    @Override
    void closeSocket() {
        if (listener != null) {
            listener.close();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer output) throws SocketException {
        throw new SocketException("A listening channel cannot write");
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return listener == null ? null : listener.local();
    }

    @Override
    protected @Nullable SocketAddress remoteAddress0() {
        return null;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isActive() {
        return isOpen() && listener != null;
    }
}

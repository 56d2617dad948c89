/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.gossip.junit.internal.kernel.TcpSocket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A TCP connection, with the same events in the same order as the NIO channel of Netty. */
final class VirtualTcpChannel extends VirtualChannel {
    private record Attempt(ChannelPromise promise, @Nullable ScheduledFuture<?> timeout) {}

    private final VirtualChannelConfig config = new VirtualChannelConfig(this);
    private @Nullable TcpSocket socket;
    private @Nullable Attempt attempt;
    private boolean awaitsSpace;

    /** Creates a channel for an accepted socket, or one that is yet to connect. */
    VirtualTcpChannel(VirtualProcess process, @Nullable Channel parent, @Nullable TcpSocket accepted) {
        super(process, parent);
        if (accepted != null) {
            use(accepted);
        }
    }

    private void use(TcpSocket opened) {
        socket = opened;
        opened.onChange(this::markReady);
    }

    /** Must be called once the channel is connected and has its options. */
    void applyOptions() {
        if (config.keepsAlive()) {
            socket().keepAlive();
        }
    }

    private TcpSocket socket() {
        return Objects.requireNonNull(socket, "The channel is not connected");
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new TcpUnsafe();
    }

    private final class TcpUnsafe extends AbstractUnsafe {
        @Override
        public void connect(SocketAddress remote, @Nullable SocketAddress local, ChannelPromise promise) {
            if (!ensureOpen(promise)) {
                return;
            }
            use(TcpSocket.connect(machine(), (InetSocketAddress) remote));
            int millis = config.getConnectTimeoutMillis();
            Runnable giveUp = () ->
                    endAttempt(new ConnectTimeoutException("connection timed out after " + millis + " ms: " + remote));
            attempt = new Attempt(promise, millis > 0 ? loop().schedule(giveUp, millis, TimeUnit.MILLISECONDS) : null);
        }

        @Override
        protected void flush0() {
            if (!awaitsSpace) {
                super.flush0();
            }
        }
    }

    private void endAttempt(@Nullable Throwable failure) {
        Attempt ended = attempt;
        if (ended == null) {
            return;
        }
        attempt = null;
        if (ended.timeout() != null) {
            ended.timeout().cancel(false);
        }
        if (failure != null) {
            ended.promise().tryFailure(failure);
            closeNow();
        } else {
            applyOptions();
            boolean isWanted = ended.promise().trySuccess();
            pipeline().fireChannelActive();
            if (!isWanted) {
                closeNow();
            }
        }
    }

    @Override
    void resumeOutput() {
        if (attempt != null && (socket().isConnected() || socket().failure() != null)) {
            endAttempt(socket().isConnected() ? null : socket().failure());
        } else if (awaitsSpace) {
            awaitsSpace = false;
            ((TcpUnsafe) unsafe()).flush0();
        }
    }

    @Override
    boolean hasInput() {
        return isActive() && socket().isReadable();
    }

    @Override
    void readInput() {
        TcpSocket input = socket();
        byte[] bytes;
        for (int reads = 0; keepsReading(reads) && (bytes = input.read()) != null; reads++) {
            // A copy, because a decoder may change its input, and the sender may still retransmit these bytes.
            pipeline().fireChannelRead(alloc().heapBuffer(bytes.length).writeBytes(bytes));
        }
        pipeline().fireChannelReadComplete();
        if (isOpen() && config.isAutoRead() && input.isInputOver()) {
            if (!input.hasFin()) {
                pipeline().fireExceptionCaught(input.failure());
            }
            closeNow();
        }
    }

    @Override
    protected Object filterOutboundMessage(Object message) throws IOException {
        if (message instanceof ByteBuf) {
            return message;
        }
        throw new IOException("A simulated TCP channel writes only bytes, not "
                + message.getClass().getName());
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer output) throws Exception {
        while (!output.isEmpty()) {
            ByteBuf segment = Unpooled.buffer();
            int limit = socket().writableBytes();
            if (limit == 0) {
                awaitsSpace = true;
                return;
            }
            output.forEachFlushedMessage(message -> {
                ByteBuf bytes = (ByteBuf) message;
                segment.writeBytes(
                        bytes, bytes.readerIndex(), Math.min(bytes.readableBytes(), limit - segment.writerIndex()));
                return segment.writerIndex() < limit;
            });
            if (segment.isReadable()) {
                socket().write(ByteBufUtil.getBytes(segment));
            }
            output.removeBytes(segment.readableBytes());
        }
    }

    @Override
    protected void doBind(SocketAddress address) throws BindException {
        throw new BindException("A simulated TCP client cannot choose its local address");
    }

    @Override
    protected void doClose() {
        super.doClose();
        endAttempt(new ClosedChannelException());
    }

    @Override
    void closeSocket() {
        if (socket != null && config.abortsOnClose()) {
            socket.abort();
        } else if (socket != null) {
            socket.close();
        }
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return socket == null ? null : socket.local();
    }

    @Override
    protected @Nullable SocketAddress remoteAddress0() {
        return socket == null ? null : socket.remote();
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isActive() {
        return isOpen() && socket != null && attempt == null && socket.isConnected();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.vertx.NettyContext;
import io.gossip.transport.tls.ConnectionSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One channel of Netty as a connection of the life line; its owner is told on the context. Confined to the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that cannot be closed or written to is closed already
final class NettyPeerConnection extends SimpleChannelInboundHandler<ByteBuf> implements PeerPortConnection {
    /** Takes over a channel on which another protocol follows the greeting. */
    interface Upgrade {
        void take(GreetingFrame.Purpose purpose, Channel channel, NodeIdentity peer);
    }

    /** Longer than any round trip. */
    private static final long KEEP_ALIVE_ECHO_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NettyContext context;
    private final NodeIdentity self;
    private final @Nullable Function<PeerPortConnection, Owner> acceptor;
    private final Upgrade upgrade;
    private @Nullable Owner owner;
    private @Nullable Channel channel;
    private End closeReason = End.CLOSED;
    private boolean awaitsKeepAlive;
    private long answeredKeepAliveNanos = System.nanoTime() - KEEP_ALIVE_ECHO_NANOS;

    private NettyPeerConnection(
            NettyContext context,
            NodeIdentity self,
            @Nullable Function<PeerPortConnection, Owner> acceptor,
            Upgrade upgrade,
            @Nullable Owner owner) {
        this.context = context;
        this.self = self;
        this.acceptor = acceptor;
        this.upgrade = upgrade;
        this.owner = owner;
    }

    /** One that we open. */
    static NettyPeerConnection outgoing(NettyContext context, NodeIdentity self, Owner owner, Upgrade upgrade) {
        return new NettyPeerConnection(context, self, null, upgrade, owner);
    }

    /** One that comes in: nobody owns it until it says that it is a line. {@code upgrade} takes it over if messages follow. */
    static NettyPeerConnection incoming(
            NettyContext context, NodeIdentity self, Function<PeerPortConnection, Owner> acceptor, Upgrade upgrade) {

        return new NettyPeerConnection(context, self, acceptor, upgrade, null);
    }

    ChannelInitializer<Channel> initializer(ConnectionSecurity security) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel opened) {
                addTo(opened);
                security.outgoing(opened);
            }
        };
    }

    void addTo(Channel opened) {
        channel = opened;
        opened.pipeline()
                .addLast(new LengthFieldBasedFrameDecoder(
                        GreetingFrame.MOST_BYTES, GreetingFrame.LENGTH_OFFSET, GreetingFrame.LENGTH_BYTES))
                .addLast(this);
    }

    /** Sends a letter, unless too much waits for the other end to read. */
    void send(byte[] letter, long mostWaitingBytes) {
        Channel open = channel;
        ChannelOutboundBuffer waiting = open == null ? null : open.unsafe().outboundBuffer();
        if (open != null && waiting != null && waiting.totalPendingWriteBytes() < mostWaitingBytes) {
            open.writeAndFlush(Unpooled.wrappedBuffer(
                    Unpooled.buffer(Integer.BYTES).writeInt(letter.length), Unpooled.wrappedBuffer(letter)));
        }
    }

    boolean hasOwner() {
        return owner != null;
    }

    /** What came of the attempt to connect; {@code failure} is null if it did. */
    void attempted(@Nullable Throwable failure, GreetingFrame.Purpose purpose) {
        Channel connected = channel;
        if (failure == null && connected != null) {
            connected.writeAndFlush(words(purpose));
        } else {
            end(isRefusal(failure) ? End.REFUSED : End.FAILED);
        }
    }

    // The text is in the language of the system; what else the JDK tells by this very class is a time-out of the
    // system, and ours is shorter.
    private static boolean isRefusal(@Nullable Throwable failure) {
        return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext handler, ByteBuf bytes) {
        GreetingFrame frame = GreetingFrame.read(bytes);
        if (frame == null) {
            handler.close();
        } else if (frame.isFor(GreetingFrame.Purpose.RELEASE)) {
            closeReason = End.RELEASED;
        } else if (acceptor == null && frame.isFor(GreetingFrame.Purpose.STREAM)) {
            handOver(handler, GreetingFrame.Purpose.STREAM, frame.speaker());
        } else if (acceptor == null) {
            awaitsKeepAlive = false;
            greeted(frame.speaker());
        } else if (frame.isFor(GreetingFrame.Purpose.QUESTION)) {
            handler.writeAndFlush(words(GreetingFrame.Purpose.QUESTION));
            if (owner != null) {
                answeredKeepAliveNanos = System.nanoTime();
                greeted(frame.speaker());
            }
        } else if (frame.isFor(GreetingFrame.Purpose.LINE) && owner == null) {
            handler.writeAndFlush(words(GreetingFrame.Purpose.LINE));
            owner = acceptor.apply(this);
            greeted(frame.speaker());
        } else if (frame.isFor(GreetingFrame.Purpose.MAIL) && owner == null) {
            handler.writeAndFlush(words(GreetingFrame.Purpose.MAIL));
            handOver(handler, GreetingFrame.Purpose.MAIL, frame.speaker());
        } else if (frame.isFor(GreetingFrame.Purpose.STREAM) && owner == null) {
            handler.writeAndFlush(words(GreetingFrame.Purpose.STREAM));
            handOver(handler, GreetingFrame.Purpose.STREAM, frame.speaker());
        } else {
            handler.close();
        }
    }

    // The decoder goes last, because it passes the bytes that followed the greeting to whatever comes after it.
    private void handOver(ChannelHandlerContext handler, GreetingFrame.Purpose purpose, NodeIdentity peer) {
        LengthFieldBasedFrameDecoder decoder = handler.pipeline().get(LengthFieldBasedFrameDecoder.class);
        upgrade.take(purpose, handler.channel(), peer);
        if (handler.channel().isActive()) {
            handler.pipeline().remove(this).remove(decoder);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext handler) {
        end(closeReason);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
        // A firewall that starts to reject traffic answers a keep-alive with a reset, whether or not the peer is alive.
        boolean isProvoked = awaitsKeepAlive || System.nanoTime() - answeredKeepAliveNanos < KEEP_ALIVE_ECHO_NANOS;
        if (cause instanceof IOException && isProvoked && closeReason == End.CLOSED) {
            closeReason = End.FAILED;
        }
        handler.close(); // a reset, or bytes that are none of ours
    }

    private ByteBuf words(GreetingFrame.Purpose purpose) {
        return GreetingFrame.write(purpose, self);
    }

    private void greeted(NodeIdentity other) {
        tell(told -> told.greeted(other));
    }

    private void end(End how) {
        tell(told -> {
            owner = null;
            told.ended(how);
        });
    }

    private interface News {
        void tell(Owner owner);
    }

    private void tell(News news) {
        context.runOnContext(ignored -> {
            Owner current = owner;
            if (current != null) {
                news.tell(current);
            }
        });
    }

    @Override
    public void close() {
        owner = null;
        if (channel != null) {
            channel.close();
        }
    }

    /** Every release answers {@link GreetingFrame.Purpose#QUESTION} on an open line, so keep-alives need no new frame. */
    @Override
    public void keepAlive() {
        if (channel != null) {
            awaitsKeepAlive = true;
            channel.writeAndFlush(words(GreetingFrame.Purpose.QUESTION));
        }
    }

    @Override
    public void release() {
        owner = null;
        Channel open = channel;
        if (open != null && open.isActive()) {
            open.writeAndFlush(words(GreetingFrame.Purpose.RELEASE)).addListener(ChannelFutureListener.CLOSE);
        } else if (open != null) {
            open.close();
        }
    }
}

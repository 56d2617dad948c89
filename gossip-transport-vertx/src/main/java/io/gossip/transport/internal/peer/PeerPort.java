/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.vertx.NettyContext;
import io.gossip.transport.tls.ConnectionSecurity;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The TCP port of a node, and its connections to those of others, on the event loop of the node. They are channels of Netty, and
 * not sockets of Vert.x, so that the metrics and limits of an application know nothing of them. Confined.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that cannot be closed or written to is closed already
public final class PeerPort implements PeerPortConnection.Network {
    /** Two lines are usual; after a death all members may ask the same one. Those that bring letters do not count. */
    private static final int MOST_ACCEPTED = 256;

    /** Shorter than what any system waits for. */
    private static final int CONNECT_MILLIS = 1_000;

    private static final long GREETING_SECONDS = 10;

    /** Owns the lines of others where there is no life line; they were told of none. */
    private static final PeerPortConnection.Owner NOBODY = new PeerPortConnection.Owner() {
        @Override
        public void greeted(NodeIdentity other) {}

        @Override
        public void ended(PeerPortConnection.End how) {}
    };

    private final NettyContext context;
    private final NodeIdentity self;
    private final ConnectionSecurity security;
    private @Nullable Channel listener;
    private @Nullable Function<PeerPortConnection, PeerPortConnection.Owner> acceptor;
    private @Nullable PeerChannel mail;
    private PeerStreams.@Nullable Acceptor streams;
    /** The oldest first. */
    private final Set<Channel> guests = new LinkedHashSet<>();

    private PeerPort(NettyContext context, NodeIdentity self, ConnectionSecurity security) {
        this.context = context;
        this.self = self;
        this.security = security;
    }

    /** Listens, on the event loop of the current context (port 0 for any free one). */
    public static Future<PeerPort> open(
            Vertx vertx, NodeIdentity self, GossipAddress address, ConnectionSecurity security) {
        NettyContext context = NettyContext.current(vertx);
        PeerPort port = new PeerPort(context, self, security);
        Promise<PeerPort> opened = context.promise();
        new ServerBootstrap()
                .group(context.eventLoop())
                .channelFactory(context.tcpServerChannelFactory())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        port.accept(channel);
                    }
                })
                .bind(socketAddress(address))
                .addListener((io.netty.channel.ChannelFuture bound) -> {
                    if (bound.isSuccess()) {
                        port.listener = bound.channel();
                        opened.complete(port);
                    } else {
                        opened.fail(bound.cause());
                    }
                });
        return opened.future();
    }

    /** {@return the port that was really bound; 0 if it is closed} */
    public int number() {
        return listener != null && listener.localAddress() instanceof InetSocketAddress bound ? bound.getPort() : 0;
    }

    @Override
    public int acceptWith(Function<PeerPortConnection, PeerPortConnection.Owner> function) {
        acceptor = function;
        return number();
    }

    /** Lets letters in from now on, and sends ours. */
    public PeerChannel openChannel(PeerChannel.Receiver reader) {
        if (acceptor == null) {
            acceptor = line -> NOBODY;
        }
        PeerChannel opened = new PeerChannel(context, System::nanoTime, this, reader, number());
        mail = opened;
        return opened;
    }

    /** Accepts streams from now on. Their acceptor closes them before the node stops. */
    public PeerStreams openStreams(PeerStreams.Acceptor streamAcceptor) {
        if (acceptor == null) {
            acceptor = line -> NOBODY;
        }
        streams = streamAcceptor;
        return new PeerStreams() {
            @Override
            public int port() {
                return number();
            }

            @Override
            public void connect(NodeIdentity peer, int port) {
                PeerStreamAttempt attempt = new PeerStreamAttempt(context, peer, streamAcceptor);
                GossipAddress target = GossipAddress.of(peer.gossipAddress().ip(), port);
                attempt.begin(open(
                        NettyPeerConnection.outgoing(context, self, attempt, attempt),
                        target,
                        GreetingFrame.Purpose.STREAM));
            }
        };
    }

    private void receive(GreetingFrame.Purpose purpose, Channel channel, NodeIdentity sender) {
        PeerStreams.Acceptor streamAcceptor = streams;
        if (purpose == GreetingFrame.Purpose.MAIL && mail != null) {
            guests.remove(channel);
            mail.receive(channel, sender);
        } else if (purpose == GreetingFrame.Purpose.STREAM && streamAcceptor != null) {
            guests.remove(channel);
            context.dispatch(new PeerStream(channel, context), stream -> streamAcceptor.opened(sender, stream, false));
        } else {
            channel.close();
        }
    }

    /** {@return whether another guest fits; the oldest that is no line gives way, lest silent sockets keep members out} */
    private boolean makeRoom() {
        if (guests.size() >= MOST_ACCEPTED) {
            guests.stream().filter(guest -> !isLine(guest)).findFirst().ifPresent(oldest -> {
                guests.remove(oldest); // with TLS, closing takes a while
                oldest.close();
            });
        }
        return guests.size() < MOST_ACCEPTED;
    }

    private static boolean isLine(Channel guest) {
        NettyPeerConnection wire = guest.pipeline().get(NettyPeerConnection.class);
        return wire != null && wire.hasOwner();
    }

    private void accept(Channel channel) {
        Function<PeerPortConnection, PeerPortConnection.Owner> current = acceptor;
        if (current == null || !makeRoom()) {
            channel.close();
            return;
        }
        guests.add(channel);
        channel.closeFuture().addListener(closed -> guests.remove(channel));
        NettyPeerConnection wire = NettyPeerConnection.incoming(context, self, current, this::receive);
        wire.addTo(channel);
        security.incoming(channel);
        var deadline = channel.eventLoop()
                .schedule(
                        () -> {
                            if (!wire.hasOwner() && guests.contains(channel)) {
                                channel.close();
                            }
                        },
                        GREETING_SECONDS,
                        TimeUnit.SECONDS);
        // It would keep the connection in memory, and through it a node that is closed.
        channel.closeFuture().addListener(closed -> deadline.cancel(false));
    }

    @Override
    public PeerPortConnection connect(
            GossipAddress target, GreetingFrame.Purpose purpose, PeerPortConnection.Owner owner) {
        return open(
                NettyPeerConnection.outgoing(context, self, owner, (other, channel, peer) -> channel.close()),
                target,
                purpose);
    }

    @Override
    public PeerPortConnection.PortProbe probe(GossipAddress target) {
        return UdpPortProbe.start(socketAddress(target));
    }

    private PeerPortConnection open(NettyPeerConnection wire, GossipAddress target, GreetingFrame.Purpose purpose) {
        new Bootstrap()
                .group(context.eventLoop())
                .channelFactory(context.tcpChannelFactory())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(wire.initializer(security))
                .connect(socketAddress(target))
                .addListener(connected -> wire.attempted(connected.cause(), purpose));
        return wire;
    }

    /** The port is free when the event loop comes around again. */
    @Override
    public void close() {
        acceptor = null;
        streams = null;
        if (mail != null) {
            mail.close();
        }
        if (listener != null) {
            listener.close();
            listener = null;
        }
    }

    private static InetSocketAddress socketAddress(GossipAddress address) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(address.ip()), address.port());
        } catch (UnknownHostException e) {
            throw new AssertionError("4 or 16 bytes are always an address", e);
        }
    }
}

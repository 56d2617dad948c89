/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.internal.udp.EventLoopBuffers;
import io.gossip.transport.internal.vertx.NettyContext;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;

/**
 * UDP on the event loops of Vert.x; over its native transport when that is on the class path and preferred.
 *
 * <p>The receive buffer is the kernel's queue of datagrams that nobody read yet: a small one loses most of a burst.
 *
 * <p>Link-local IPv6 addresses are received without their scope, so that answers to them may not find the way.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class UdpTransport implements Transport {
    private static final Logger LOG = Loggers.of(UdpTransport.class);

    /** Size of the receive buffer unless another one is asked for: 1 MiB. */
    public static final int DEFAULT_RECEIVE_BUFFER_BYTES = 1024 * 1024;

    static final int MAX_DATAGRAM_BYTES = EventLoopBuffers.MAX_DATAGRAM_BYTES;

    private final int receiveBufferBytes;
    private final boolean plainSocket;

    /** A transport with the default receive buffer. */
    public UdpTransport() {
        this(DEFAULT_RECEIVE_BUFFER_BYTES);
    }

    /**
     * A transport with a given receive buffer.
     *
     * @param receiveBufferBytes bytes of the kernel's queue, which the kernel may cap, 65,507 to 64 MiB
     * @throws IllegalArgumentException if the number is out of bounds
     */
    public UdpTransport(int receiveBufferBytes) {
        this(receiveBufferBytes, false);
    }

    /**
     * A transport with a given receive buffer, and perhaps with the public socket of Vert.x.
     *
     * @param receiveBufferBytes bytes of the kernel's queue, which the kernel may cap, 65,507 to 64 MiB
     * @param plainSocket whether to use the {@link io.vertx.core.datagram.DatagramSocket} of Vert.x instead of the faster
     *     channel behind it. A version of Vert.x in which that is another one gets the public socket by itself
     * @throws IllegalArgumentException if the number is out of bounds
     */
    public UdpTransport(int receiveBufferBytes, boolean plainSocket) {
        this.plainSocket = plainSocket;
        this.receiveBufferBytes =
                NodeOptionTable.RECEIVE_BUFFER_BYTES.form().checked("receiveBufferBytes", receiveBufferBytes);
    }

    /**
     * The transport that a node has unless it is given another one.
     *
     * @return a transport with the receive buffer and the socket that they ask for
     */
    public static UdpTransport of(GossipNodeOptions options) {
        return new UdpTransport(options.getReceiveBufferBytes(), options.isPlainSocket());
    }

    @Override
    public boolean hasTcp() {
        return true;
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return open(vertx, listenAddress, plainSocket)
                .recover(failure -> {
                    if (!(failure instanceof LinkageError)) {
                        return Future.failedFuture(failure);
                    }
                    LOG.log(
                            Level.INFO,
                            "this version of Vert.x has other internals, UDP takes its public socket: " + failure);
                    return open(vertx, listenAddress, true);
                })
                .recover(failure -> Future.failedFuture(named(listenAddress, failure)));
    }

    // Within compose, what is thrown fails the future: Netty throws when the system has no socket left,
    // and that must not end the attempts to open it again.
    private Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress, boolean plain) {
        return Future.succeededFuture()
                .compose(begun -> plain
                        ? VertxUdpSocket.open(vertx, listenAddress, receiveBufferBytes)
                        : NettyUdpSocket.open(NettyContext.current(vertx), listenAddress, receiveBufferBytes));
    }

    private static BindException named(GossipAddress listenAddress, Throwable failure) {
        BindException named = new BindException("cannot listen on UDP " + listenAddress + ": "
                + ErrorText.oneLine(failure) + "; set another listenAddress");
        named.initCause(failure);
        return named;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.socket.NettyUdpSocket;
import io.gossip.transport.internal.socket.VertxUdpSocket;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;

/**
 * The UDP transport, which runs on the event loops of Vert.x. It uses the native transport if Vert.x does.
 *
 * <p>The receive buffer is the kernel's queue of unread datagrams. A small one loses most of a burst.
 *
 * <p>Link-local IPv6 addresses are received without their scope, so responses to them may not be routable.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class UdpTransport implements Transport {
    private static final Logger LOG = VertxAwareLoggerFactory.of(UdpTransport.class);

    /** The default size of the receive buffer: 1 MiB. */
    public static final int DEFAULT_RECEIVE_BUFFER_BYTES = GossipNodeOptions.DEFAULT_RECEIVE_BUFFER_BYTES;

    private final int receiveBufferBytes;
    private final boolean plainSocket;

    /** Creates a transport with the default receive buffer. */
    public UdpTransport() {
        this(DEFAULT_RECEIVE_BUFFER_BYTES);
    }

    /**
     * Creates a transport with the given receive buffer.
     *
     * @param receiveBufferBytes 65,507 bytes to 64 MiB; the kernel may cap the size
     * @throws IllegalArgumentException if the size is out of bounds
     */
    public UdpTransport(int receiveBufferBytes) {
        this(receiveBufferBytes, false);
    }

    /**
     * Creates a transport with the given receive buffer and kind of socket.
     *
     * @param receiveBufferBytes 65,507 bytes to 64 MiB; the kernel may cap the size
     * @param plainSocket whether to use the {@link io.vertx.core.datagram.DatagramSocket} of Vert.x instead of the
     *     faster Netty channel. The transport also falls back to it if the internals of Vert.x are incompatible
     * @throws IllegalArgumentException if the size is out of bounds
     */
    public UdpTransport(int receiveBufferBytes, boolean plainSocket) {
        this.plainSocket = plainSocket;
        this.receiveBufferBytes =
                NodeOptionTable.RECEIVE_BUFFER_BYTES.form().checked("receiveBufferBytes", receiveBufferBytes);
    }

    /**
     * Creates the default transport of a node.
     *
     * @param options the options that specify the receive buffer and the kind of socket
     * @return the transport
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
                            "the internals of this Vert.x version are incompatible, falling back to its slower public UDP socket: "
                                    + failure);
                    return open(vertx, listenAddress, true);
                })
                .recover(failure -> Future.failedFuture(named(listenAddress, failure)));
    }

    // Inside compose, an exception fails the future. Netty throws when the system has run out of sockets, and that must
    // not end the attempts to reopen.
    private Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress, boolean plain) {
        return Future.succeededFuture()
                .compose(begun -> plain
                        ? VertxUdpSocket.open(vertx, listenAddress, receiveBufferBytes)
                        : NettyUdpSocket.open(VertxContextAdapter.current(vertx), listenAddress, receiveBufferBytes));
    }

    private static BindException named(GossipAddress listenAddress, Throwable failure) {
        BindException named = new BindException("cannot listen on UDP " + listenAddress + ": "
                + ErrorTextSanitizer.oneLine(failure) + "; stop the process that uses the port, or set gossip-addr"
                + " (GOSSIP_GOSSIP_ADDR) to HOST:PORT with a free port and an address of this machine");
        named.initCause(failure);
        return named;
    }
}

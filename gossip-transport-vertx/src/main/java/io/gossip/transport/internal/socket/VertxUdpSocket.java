/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.HostPort;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.net.SocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * A UDP socket that uses only the public API of Vert.x. It is slower than {@link NettyUdpSocket}, but works with every
 * version of Vert.x 5.
 */
public final class VertxUdpSocket extends AbstractGossipSocket {
    private final Vertx vertx;
    private final DatagramSocket socket;
    private final GossipAddress localAddress;

    private VertxUdpSocket(Vertx vertx, DatagramSocket socket, GossipAddress localAddress) {
        this.vertx = vertx;
        this.socket = socket;
        this.localAddress = localAddress;
        socket.handler(packet -> received(new Datagram(packet.data().getBytes(), source(packet.sender()))));
        socket.exceptionHandler(this::markBroken); // Vert.x closes the channel after an exception
    }

    /** Opens a socket. Must be called on the context that will own it. */
    public static Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress, int receiveBufferBytes) {
        // Without an explicit size, Vert.x silently truncates datagrams to 2,048 bytes.
        DatagramSocket socket = vertx.createDatagramSocket(new DatagramSocketOptions()
                .setIpV6(listenAddress.isIpv6())
                .setReceiveBufferSize(receiveBufferBytes)
                .setSendBufferSize(SEND_BUFFER_BYTES));
        return socket.listen(listenAddress.port(), listenAddress.host())
                .<GossipSocket>map(bound -> new VertxUdpSocket(
                        vertx,
                        socket,
                        GossipAddress.of(
                                listenAddress.ip(), bound.localAddress().port())))
                .recover(failure -> socket.close().transform(closed -> Future.failedFuture(failure)));
    }

    @Override
    public GossipAddress localAddress() {
        return localAddress;
    }

    @Override
    protected Future<Void> doSend(byte[] datagram, GossipAddress target) {
        return socket.send(Buffer.buffer(datagram), target.port(), target.host())
                .onFailure(this::sendFailed);
    }

    // The JDK releases the port only at the event loop's next select, which happens before a timer runs.
    @Override
    protected Future<Void> release() {
        return socket.close().eventually(() -> vertx.timer(1, TimeUnit.MILLISECONDS));
    }

    private static GossipAddress source(SocketAddress sender) {
        String host = sender.hostAddress();
        int scope = host.indexOf('%');
        return new HostPort(scope < 0 ? host : host.substring(0, scope), sender.port())
                .literal()
                .orElseThrow();
    }
}

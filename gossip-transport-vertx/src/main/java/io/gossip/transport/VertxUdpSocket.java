/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.net.SocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * UDP by nothing but the public API of Vert.x: slower than {@link NettyUdpSocket}, and at home in every Vert.x 5.
 */
final class VertxUdpSocket extends AbstractGossipSocket {
    private final Vertx vertx;
    private final DatagramSocket socket;
    private final GossipAddress localAddress;

    private VertxUdpSocket(Vertx vertx, DatagramSocket socket, GossipAddress localAddress) {
        this.vertx = vertx;
        this.socket = socket;
        this.localAddress = localAddress;
        socket.handler(packet -> received(new Datagram(packet.data().getBytes(), source(packet.sender()))));
        socket.exceptionHandler(this::broke); // Vert.x closes the channel then
    }

    /** To be called on the context that will own it. */
    static Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress, int receiveBufferBytes) {
        // Unless it is told a size, Vert.x cuts datagrams at 2,048 bytes, silently.
        DatagramSocket socket = vertx.createDatagramSocket(
                new DatagramSocketOptions().setIpV6(listenAddress.isIpv6()).setReceiveBufferSize(receiveBufferBytes));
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
    Future<Void> handOver(byte[] datagram, GossipAddress target) {
        return socket.send(Buffer.buffer(datagram), target.port(), target.host())
                .onFailure(this::sendFailed);
    }

    // The JDK gives the port back only when the event loop selects again, which it does before it runs a timer.
    @Override
    Future<Void> release() {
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

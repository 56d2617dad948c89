/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.gossip.transport.UdpTransport;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;

/** A UDP transport that can be disconnected, to simulate a crash without a graceful leave. */
final class UnpluggableTransport implements Transport {
    private final UdpTransport udp = new UdpTransport();
    private volatile boolean unplugged;

    void unplug() {
        unplugged = true;
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return udp.open(vertx, listenAddress).map(Cable::new);
    }

    private final class Cable extends GossipSocket.Forwarding {

        Cable(GossipSocket socket) {
            super(socket);
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            return unplugged ? Future.succeededFuture() : super.send(datagram, target);
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            return super.datagramHandler(datagram -> {
                if (!unplugged) {
                    handler.handle(datagram);
                }
            });
        }
    }
}

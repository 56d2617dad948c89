/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the datagrams and bytes that pass through another transport. */
final class CountingTransport implements Transport {
    final AtomicLong sent = new AtomicLong();
    final AtomicLong sentBytes = new AtomicLong();
    final AtomicLong received = new AtomicLong();
    final AtomicLong receivedBytes = new AtomicLong();
    private final Transport actual;

    CountingTransport(Transport actual) {
        this.actual = actual;
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return actual.open(vertx, listenAddress).map(Counted::new);
    }

    private final class Counted extends GossipSocket.Forwarding {

        Counted(GossipSocket socket) {
            super(socket);
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            sent.incrementAndGet();
            sentBytes.addAndGet(datagram.length);
            return super.send(datagram, target);
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            return super.datagramHandler(datagram -> {
                received.incrementAndGet();
                receivedBytes.addAndGet(datagram.bytes().length);
                handler.handle(datagram);
            });
        }
    }
}

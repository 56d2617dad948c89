/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.gossip.transport.UdpTransport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/** A UDP transport that counts what it sends, and can simulate packet loss. */
final class MeteredUdpTransport implements Transport {
    final LongAdder messages = new LongAdder();
    final LongAdder bytes = new LongAdder();
    final LongAdder failed = new LongAdder();
    volatile int dropPermille;

    private final UdpTransport udp = new UdpTransport();
    private final boolean hasTcp;

    MeteredUdpTransport(boolean hasTcp) {
        this.hasTcp = hasTcp;
    }

    @Override
    public boolean hasTcp() {
        return hasTcp;
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return udp.open(vertx, listenAddress).map(Counting::new);
    }

    private final class Counting extends GossipSocket.Forwarding {

        Counting(GossipSocket socket) {
            super(socket);
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            if (dropPermille > 0 && ThreadLocalRandom.current().nextInt(1_000) < dropPermille) {
                return Future.succeededFuture();
            }
            messages.increment();
            bytes.add(datagram.length);
            Future<Void> sent = super.send(datagram, target);
            if (!sent.succeeded()) {
                sent.onFailure(failure -> failed.increment());
            }
            return sent;
        }
    }
}

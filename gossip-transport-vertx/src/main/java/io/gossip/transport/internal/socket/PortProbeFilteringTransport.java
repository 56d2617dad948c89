/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.environment.PortProbeDatagram;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;

/**
 * A decorator that silently drops incoming {@linkplain PortProbeDatagram port probes}. They are normal traffic, so it
 * sits below the encryption and the engine, which would both count and log them as rejected datagrams.
 */
public final class PortProbeFilteringTransport extends ForwardingTransport {
    public PortProbeFilteringTransport(Transport delegate) {
        super(delegate);
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return delegate.open(vertx, listenAddress).map(FilteringSocket::new);
    }

    private static final class FilteringSocket extends GossipSocket.Forwarding {
        FilteringSocket(GossipSocket socket) {
            super(socket);
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            return super.datagramHandler(datagram -> {
                if (!PortProbeDatagram.matches(datagram.bytes())) {
                    handler.handle(datagram);
                }
            });
        }
    }
}

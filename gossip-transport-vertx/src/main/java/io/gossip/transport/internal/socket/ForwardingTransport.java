/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.StreamTransport;
import io.gossip.transport.Transport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;

/** A base class for decorators, which forwards every call to another transport. */
public abstract class ForwardingTransport implements Transport {
    protected final Transport delegate;

    protected ForwardingTransport(Transport delegate) {
        this.delegate = delegate;
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return delegate.open(vertx, listenAddress);
    }

    @Override
    public int payloadBytes(int datagramBytes) {
        return delegate.payloadBytes(datagramBytes);
    }

    @Override
    public boolean hasTcp() {
        return delegate.hasTcp();
    }

    @Override
    public Optional<StreamTransport> streams() {
        return delegate.streams();
    }
}

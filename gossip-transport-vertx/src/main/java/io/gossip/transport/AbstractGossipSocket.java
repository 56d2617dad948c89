/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the sockets. It holds the handlers, and ensures that a closed or broken socket neither sends nor
 * receives. Confined to the socket's context.
 */
abstract class AbstractGossipSocket implements GossipSocket {
    private final Promise<Void> closed = Promise.promise();
    private @Nullable Handler<Datagram> datagramHandler;
    private @Nullable Handler<Throwable> brokenHandler;
    private boolean closing;
    private boolean broken;

    /** Sends a datagram whose size has been checked. */
    abstract Future<Void> doSend(byte[] datagram, GossipAddress target);

    /** Stops receiving. Called once; completes when the address is free. */
    abstract Future<Void> release();

    @Override
    public final Future<Void> send(byte[] datagram, GossipAddress target) {
        if (closing || broken) {
            return Future.failedFuture(new ClosedChannelException());
        }
        return datagram.length > UdpTransport.MAX_DATAGRAM_BYTES
                ? Future.failedFuture(new IllegalArgumentException("a datagram must be at most "
                        + UdpTransport.MAX_DATAGRAM_BYTES + " bytes, was " + datagram.length
                        + ". A transport that adds bytes must subtract them in Transport.payloadBytes"))
                : doSend(datagram, target);
    }

    @Override
    public final GossipSocket datagramHandler(Handler<Datagram> handler) {
        datagramHandler = handler;
        return this;
    }

    @Override
    public final GossipSocket brokenHandler(Handler<Throwable> handler) {
        brokenHandler = handler;
        return this;
    }

    @Override
    public final Future<Void> close() {
        if (!closing) {
            closing = true;
            release().onComplete(released -> closed.complete());
        }
        return closed.future();
    }

    final void received(Datagram datagram) {
        Handler<Datagram> handler = datagramHandler;
        if (handler != null && !closing && !broken) {
            handler.handle(datagram);
        }
    }

    /** Handles a failed send, which may be the first or the only sign that the channel has closed. */
    final void sendFailed(Throwable failure) {
        if (failure instanceof ClosedChannelException) {
            markBroken(failure);
        }
    }

    final void markBroken(Throwable failure) {
        Handler<Throwable> handler = brokenHandler;
        if (handler != null && !closing && !broken) {
            broken = true;
            handler.handle(failure);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the sockets. It holds the handlers, and ensures that a closed or broken socket neither sends nor
 * receives. Confined to the socket's context.
 */
public abstract class AbstractGossipSocket implements GossipSocket {
    /**
     * The default of Linux. macOS rejects a datagram that exceeds the send buffer, which has 9,216 bytes there with Netty's native
     * transport.
     */
    static final int SEND_BUFFER_BYTES = 212_992;

    private final Promise<Void> closed = Promise.promise();
    private @Nullable Handler<Datagram> datagramHandler;
    private @Nullable Handler<Throwable> brokenHandler;
    private boolean closing;
    private boolean broken;

    protected AbstractGossipSocket() {}

    /** Sends a datagram whose size has been checked. */
    protected abstract Future<Void> doSend(byte[] datagram, GossipAddress target);

    /** Stops receiving. Called once; completes when the address is free. */
    protected abstract Future<Void> release();

    @Override
    public final Future<Void> send(byte[] datagram, GossipAddress target) {
        if (closing || broken) {
            return Future.failedFuture(new ClosedChannelException());
        }
        return datagram.length > SharedEventLoopUdpBuffers.MAX_DATAGRAM_BYTES
                ? Future.failedFuture(new IllegalArgumentException("a datagram must be at most "
                        + SharedEventLoopUdpBuffers.MAX_DATAGRAM_BYTES + " bytes, was " + datagram.length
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

    protected final void received(Datagram datagram) {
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

    protected final void markBroken(Throwable failure) {
        Handler<Throwable> handler = brokenHandler;
        if (handler != null && !closing && !broken) {
            broken = true;
            handler.handle(failure);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.vertx.core.Future;
import io.vertx.core.Handler;

/**
 * An open socket of a {@link Transport}, whose numbered contract covers it.
 *
 * <p><b>Threads:</b> confined to the context it was opened on.
 */
public interface GossipSocket {
    /** {@return where it listens, with the port that was really bound} */
    GossipAddress localAddress();

    /**
     * Sends one datagram.
     *
     * @param datagram its bytes, at most 65,507; owned by the socket from now on
     * @return completes when it was handed over; fails when it could not be
     */
    Future<Void> send(byte[] datagram, GossipAddress target);

    /** Sets who receives datagrams (called with each datagram, on the context of the socket). */
    GossipSocket datagramHandler(Handler<Datagram> handler);

    /**
     * Sets who is told that the socket is broken (called at most once, with the reason, on the context of the socket).
     */
    GossipSocket brokenHandler(Handler<Throwable> handler);

    /**
     * Stops receiving and frees the address.
     *
     * @return completes when that is done
     */
    Future<Void> close();

    /**
     * Passes every call on to another socket. A transport that decorates another overrides what it does differently.
     */
    abstract class Forwarding implements GossipSocket {
        private final GossipSocket socket;

        /** Takes over an open socket. */
        protected Forwarding(GossipSocket socket) {
            this.socket = socket;
        }

        @Override
        public GossipAddress localAddress() {
            return socket.localAddress();
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            return socket.send(datagram, target);
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            socket.datagramHandler(handler);
            return this;
        }

        @Override
        public GossipSocket brokenHandler(Handler<Throwable> handler) {
            socket.brokenHandler(handler);
            return this;
        }

        @Override
        public Future<Void> close() {
            return socket.close();
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.vertx.core.Future;
import io.vertx.core.Handler;

/**
 * An open socket of a {@link Transport}, which documents its contract.
 *
 * <p><b>Threads:</b> confined to the context on which it was opened.
 */
public interface GossipSocket {
    /** {@return the local address, with the port that was actually bound} */
    GossipAddress localAddress();

    /**
     * Sends one datagram.
     *
     * @param datagram at most 65,507 bytes, which the caller must not change afterwards
     * @param target the address of the receiver
     * @return completes when the datagram has been passed to the network; fails if that was not possible
     */
    Future<Void> send(byte[] datagram, GossipAddress target);

    /** Sets the handler for received datagrams, which runs on the socket's context. Returns this socket. */
    GossipSocket datagramHandler(Handler<Datagram> handler);

    /**
     * Sets the handler for a failure that ends the socket. It runs at most once, on the socket's context. Returns this
     * socket.
     */
    GossipSocket brokenHandler(Handler<Throwable> handler);

    /**
     * Stops receiving and frees the address.
     *
     * @return completes when the address is free
     */
    Future<Void> close();

    /** A base class for decorators, which forwards every call to another socket. */
    abstract class Forwarding implements GossipSocket {
        private final GossipSocket socket;

        /** Wraps an open socket. */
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

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * A carrier of datagrams between members. {@link UdpTransport} is the production implementation. Decorate it to change
 * what goes over the wire. With any transport but those of {@link InMemoryNetwork}, a node listens beyond the loopback
 * only with a {@linkplain GossipNodeOptions#setSecretFile secret} or with {@link PlainDatagrams#SEND}.
 *
 * <p>Implementations must keep this contract, whose numbers the contract test cites:
 *
 * <ol>
 * <li>{@link #open} binds and completes on the caller's context. All handlers of the socket, and the listeners of its
 * futures, run on that context.
 * <li>Port 0 binds a free port, which {@link GossipSocket#localAddress()} returns.
 * <li>If the address is in use or does not belong to this machine, {@link #open} fails with a
 * {@link java.net.BindException} whose message names the address.
 * <li>A datagram arrives complete and unchanged, or not at all. {@link GossipSocket#send} fails for more than 65,507
 * bytes.
 * <li>{@link Datagram#source()} is an address to which a response can be sent.
 * <li>An empty datagram may be dropped.
 * <li>A successful send does not imply delivery. A target without a listener is not an error, and the socket keeps
 * working.
 * <li>{@link GossipSocket#close()} is idempotent. After its future has completed, no handler is called, the address is
 * free, and sends fail.
 * <li>The broken handler is called at most once, when the socket can no longer receive although it was not closed. The
 * owner then closes it and opens another.
 * <li>Datagrams that arrive while no handler is set are dropped.
 * </ol>
 */
public interface Transport {
    /**
     * Opens a socket. Must be called on the context that will own it.
     *
     * @param vertx the Vert.x instance whose event loops are used
     * @param listenAddress the address to bind, with port 0 for any free port
     * @return the open socket; fails if the address cannot be bound
     */
    Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress);

    /**
     * Returns the payload capacity of a datagram, which is less than its size if the transport adds a header.
     *
     * @param datagramBytes the maximum size of a datagram on the wire
     * @return the maximum number of bytes to pass to {@link GossipSocket#send}; by default {@code datagramBytes}
     */
    default int payloadBytes(int datagramBytes) {
        return datagramBytes;
    }

    /**
     * Returns whether members can and may also connect to each other by TCP, at the hosts of their gossip addresses. If
     * so, nodes open a peer port and keep {@linkplain GossipNodeOptions#setLifeLine liveness connections}. Such a
     * transport uses the network of this machine, so a node without a configured address chooses one by the routes to
     * its seeds.
     *
     * @return false by default
     */
    default boolean hasTcp() {
        return false;
    }

    /**
     * Returns the transport that carries direct messages between members instead of TCP.
     *
     * @return empty by default
     */
    default Optional<StreamTransport> streams() {
        return Optional.empty();
    }
}

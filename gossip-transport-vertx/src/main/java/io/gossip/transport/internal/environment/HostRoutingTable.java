/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** The addresses and the routing table of a machine. Its methods may block. */
public interface HostRoutingTable {
    /** {@return the local address that datagrams to the target are sent from; empty if there is no route} */
    Optional<InetAddress> sourceFor(InetAddress target);

    /** {@return the local addresses of the default routes, IPv4 before IPv6} */
    List<InetAddress> defaultSources();

    /** {@return the local address itself, or if that is known to be temporary, a lasting one in the same network} */
    default InetAddress lasting(InetAddress local) {
        return local;
    }

    /** {@return the addresses of all interfaces that are up} */
    List<InetAddress> localAddresses();

    /** {@return whether the target is in the subnet of one of this machine's interfaces; false if that is unknown} */
    default boolean isOnLink(InetAddress target) {
        return false;
    }
}

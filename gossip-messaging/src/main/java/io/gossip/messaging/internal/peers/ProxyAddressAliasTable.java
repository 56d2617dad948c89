/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import io.gossip.messaging.frame.PeerId;
import io.gossip.transport.HostPort;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tracks which peer responded at which address, in order to detect addresses that are aliases of one proxy.
 *
 * <p>A peer accepts only one connection from this member at a time, so only one of its addresses is usable. While that
 * address is connected, the others resolve to it. The remote side decides which connection survives, so both sides
 * agree regardless of the order in which hello and goodbye arrive.
 *
 * <p>Confined to one event loop.
 */
public final class ProxyAddressAliasTable {
    private final Map<HostPort, PeerId> answered = new HashMap<>(); // kept after the connection closes
    private final Map<PeerId, Set<HostPort>> open = new HashMap<>();

    /** Records an established connection to an address. Returns whether anything changed. */
    public boolean opened(HostPort address, PeerId peer) {
        boolean changed = !isOpen(address) || !peer.equals(answered.get(address));
        answered(address, peer);
        open.computeIfAbsent(peer, none -> new LinkedHashSet<>()).add(address);
        return changed;
    }

    /** Records that a peer responded at an address, although the connection is not usable. */
    public void answered(HostPort address, PeerId peer) {
        failed(address);
        answered.put(address, peer);
    }

    /** Records that an address is not connected. Returns whether anything changed. */
    public boolean failed(HostPort address) {
        PeerId peer = answered.get(address);
        Set<HostPort> connected = peer == null ? null : open.get(peer);
        if (connected == null || !connected.remove(address)) {
            return false;
        }
        if (connected.isEmpty()) {
            open.remove(peer);
        }
        return true;
    }

    public boolean isOpen(HostPort address) {
        return connectedAliases(address).contains(address);
    }

    /** Returns the connected alias of an address, or the address itself if it is connected or has no such alias. */
    public HostPort preferred(HostPort address) {
        Set<HostPort> connected = connectedAliases(address);
        return connected.isEmpty() || connected.contains(address)
                ? address
                : connected.iterator().next();
    }

    /** Resolves each address to its connected alias, keeping the order and removing duplicates. */
    public List<HostPort> preferred(List<HostPort> addresses) {
        return addresses.stream().map(this::preferred).distinct().toList();
    }

    /** Returns the connected addresses of the peer that last responded at this address. */
    private Set<HostPort> connectedAliases(HostPort address) {
        PeerId peer = answered.get(address);
        return peer == null ? Set.of() : open.getOrDefault(peer, Set.of());
    }

    /** Forgets the addresses that are neither connected nor advertised. */
    public void retain(Predicate<HostPort> isAdvertised) {
        answered.keySet().removeIf(address -> !isOpen(address) && !isAdvertised.test(address));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import io.gossip.messaging.frame.PeerId;
import io.gossip.transport.HostPort;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The next hop for each peer, and the proxies to stay connected to.
 *
 * <p>This member's {@code subscribe} option takes precedence, followed by its {@code proxies} option. Without either, a
 * peer is reached directly, or through the first reachable proxy that the peer advertises.
 *
 * @param peersByNextHop the peers, grouped by the address to which their messages are sent
 * @param persistentAddresses the addresses that stay connected while idle, because messages arrive from there
 */
public record NextHopTable(Map<HostPort, Set<PeerId>> peersByNextHop, Set<HostPort> persistentAddresses) {
    /**
     * Computes the routes of a member that is not a proxy.
     *
     * @param configured the proxies that it is configured to use, in order of preference; may be empty
     * @param peers all live peers
     * @param addresses the connected addresses and their aliases
     */
    public static NextHopTable ofMember(
            List<HostPort> configured, Collection<AdvertisedPeer> peers, ProxyAddressAliasTable addresses) {
        Map<HostPort, Set<PeerId>> peersByNextHop = new LinkedHashMap<>();
        List<HostPort> own = addresses.preferred(configured);
        Set<HostPort> persistentAddresses = new LinkedHashSet<>(own);
        for (AdvertisedPeer peer : peers) {
            if (peer.advertisement().isProxy()) {
                continue;
            }
            List<HostPort> proxies =
                    own.isEmpty() ? addresses.preferred(peer.advertisement().proxies()) : own;
            Optional<HostPort> reachable =
                    proxies.stream().filter(addresses::isOpen).findFirst();
            HostPort nextHop = proxies.isEmpty() ? peer.advertisement().address() : reachable.orElse(proxies.get(0));
            peersByNextHop
                    .computeIfAbsent(nextHop, none -> new LinkedHashSet<>())
                    .add(peer.id());
            persistentAddresses.addAll(upTo(reachable, proxies));
        }
        return new NextHopTable(peersByNextHop, persistentAddresses);
    }

    /**
     * Computes the routes of a proxy. It sends no messages of its own, but stays connected to the other proxies,
     * including those that are listed by peers that do not list this one.
     *
     * @param self the advertised address of the proxy
     * @param peers all live peers
     * @param addresses the known aliases, including those of this proxy
     */
    public static NextHopTable ofProxy(
            HostPort self, Collection<AdvertisedPeer> peers, ProxyAddressAliasTable addresses) {
        Set<HostPort> persistentAddresses = new LinkedHashSet<>();
        for (AdvertisedPeer peer : peers) {
            if (peer.advertisement().isProxy()) {
                persistentAddresses.add(addresses.preferred(peer.advertisement().address()));
            } else {
                List<HostPort> proxies =
                        addresses.preferred(peer.advertisement().proxies());
                persistentAddresses.addAll(proxies.contains(self) ? List.of() : proxies);
            }
        }
        persistentAddresses.remove(self);
        return new NextHopTable(Map.of(), persistentAddresses);
    }

    // Proxies before the first reachable one are retried, so that traffic returns to a preferred proxy that recovers.
    private static List<HostPort> upTo(Optional<HostPort> reachable, List<HostPort> proxies) {
        return reachable
                .map(nextHop -> proxies.subList(0, proxies.indexOf(nextHop) + 1))
                .orElse(proxies);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NextHopTableTest {
    private static final HostPort P1 = HostPort.parse("proxy", "10.0.0.1:1");
    private static final HostPort P2 = HostPort.parse("proxy", "10.0.0.2:1");
    private static final AdvertisedPeer PLAIN = peer("plain", 1, false);
    private static final AdvertisedPeer BEHIND = peer("behind", 2, false, P1, P2);
    private static final AdvertisedPeer FIRST = proxy("p1", P1);
    private static final AdvertisedPeer SECOND = proxy("p2", P2);

    @Test
    void reachesAPeerDirectlyAndOneBehindProxiesThroughTheFirstReachable() {
        NextHopTable routes = NextHopTable.ofMember(List.of(), List.of(PLAIN, BEHIND, FIRST, SECOND), open(SECOND, P2));

        assertThat(routes.peersByNextHop())
                .isEqualTo(Map.of(PLAIN.advertisement().address(), Set.of(PLAIN.id()), P2, Set.of(BEHIND.id())));
        assertThat(routes.persistentAddresses())
                .as("the preferred one is still tried")
                .containsExactly(P1, P2);
    }

    @Test
    void staysWithThePreferredProxyOnceItAnswers() {
        NextHopTable routes = NextHopTable.ofMember(List.of(), List.of(BEHIND), open(FIRST, P1, SECOND, P2));

        assertThat(routes.peersByNextHop()).isEqualTo(Map.of(P1, Set.of(BEHIND.id())));
        assertThat(routes.persistentAddresses()).containsExactly(P1);
    }

    @Test
    void triesAllProxiesWhileNoneAnswers() {
        NextHopTable routes = NextHopTable.ofMember(List.of(), List.of(BEHIND), new ProxyAddressAliasTable());

        assertThat(routes.peersByNextHop()).isEqualTo(Map.of(P1, Set.of(BEHIND.id())));
        assertThat(routes.persistentAddresses()).containsExactly(P1, P2);
    }

    @Test
    void routesAllPeersThroughOwnProxies() {
        NextHopTable routes = NextHopTable.ofMember(List.of(P1, P2), List.of(PLAIN, BEHIND, FIRST), open(SECOND, P2));

        assertThat(routes.peersByNextHop()).isEqualTo(Map.of(P2, Set.of(PLAIN.id(), BEHIND.id())));
        assertThat(routes.persistentAddresses()).as("listens at all of its own").containsExactly(P1, P2);
    }

    @Test
    void isConnectedWithItsOwnProxiesEvenWhenAlone() {
        assertThat(NextHopTable.ofMember(List.of(P1), List.of(), open(FIRST, P1))
                        .persistentAddresses())
                .containsExactly(P1);
    }

    @Test
    void aProxyConnectsToTheOtherProxiesButNotToItself() {
        assertThat(NextHopTable.ofProxy(P1, List.of(PLAIN, BEHIND, FIRST, SECOND), new ProxyAddressAliasTable())
                        .persistentAddresses())
                .containsExactly(P2);
        assertThat(NextHopTable.ofProxy(P1, List.of(PLAIN), new ProxyAddressAliasTable())
                        .persistentAddresses())
                .isEmpty();
    }

    @Test
    void mergesAliasesIntoOneRoute() {
        HostPort name = HostPort.parse("proxy", "p1.example:1");
        AdvertisedPeer byName = peer("by name", 3, false, name);
        ProxyAddressAliasTable aliases = open(FIRST, name, FIRST, P1);
        aliases.failed(name); // because the proxy keeps only the newest connection

        NextHopTable routes = NextHopTable.ofMember(List.of(), List.of(BEHIND, byName), aliases);

        assertThat(routes.peersByNextHop()).isEqualTo(Map.of(P1, Set.of(BEHIND.id(), byName.id())));
        assertThat(routes.persistentAddresses()).containsExactly(P1);
        assertThat(NextHopTable.ofMember(List.of(name, P1), List.of(), aliases).persistentAddresses())
                .containsExactly(P1);
        assertThat(NextHopTable.ofProxy(P2, List.of(byName, FIRST), aliases).persistentAddresses())
                .containsExactly(P1);
    }

    @Test
    void proxyDoesNotConnectToItsOwnAlias() {
        HostPort name = HostPort.parse("proxy", "p1.example:1");
        ProxyAddressAliasTable aliases = open(FIRST, P1);
        aliases.answered(name, FIRST.id());

        assertThat(NextHopTable.ofProxy(P1, List.of(peer("by name", 3, false, name)), aliases)
                        .persistentAddresses())
                .isEmpty();
    }

    private static ProxyAddressAliasTable open(AdvertisedPeer first, HostPort at) {
        ProxyAddressAliasTable aliases = new ProxyAddressAliasTable();
        aliases.opened(at, first.id());
        return aliases;
    }

    private static ProxyAddressAliasTable open(
            AdvertisedPeer first, HostPort at, AdvertisedPeer second, HostPort secondAt) {
        ProxyAddressAliasTable aliases = open(first, at);
        aliases.opened(secondAt, second.id());
        return aliases;
    }

    private static AdvertisedPeer peer(String nodeId, int port, boolean isProxy, HostPort... proxies) {
        NodeIdentity identity = new NodeIdentity(nodeId, 1, GossipAddress.parse("10.0.1.1:" + port));
        return new AdvertisedPeer(
                identity,
                new MessagingAdvertisement(
                        new HostPort("10.0.1.1", port), 1, isProxy, List.of(proxies), MessagingAdvertisement.UNLIMITED),
                null);
    }

    private static AdvertisedPeer proxy(String nodeId, HostPort address) {
        NodeIdentity identity = new NodeIdentity(nodeId, 1, GossipAddress.parse("10.0.1.9:9"));
        return new AdvertisedPeer(
                identity,
                new MessagingAdvertisement(address, 0, true, List.of(), MessagingAdvertisement.UNLIMITED),
                null);
    }
}

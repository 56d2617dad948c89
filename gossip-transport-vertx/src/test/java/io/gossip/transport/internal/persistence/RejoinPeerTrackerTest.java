/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.transport.store.MemberMemory.Peer;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RejoinPeerTrackerTest {
    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");
    private static final NodeIdentity SELF = member(0);

    private final MemberTable members = new MemberTable(SELF, id -> false, 0);

    @Test
    void contactsAllPeersWhileAlone() {
        RejoinPeerTracker peers = withPersistedPeers(100, 5);

        Set<GossipAddress> asked = new HashSet<>();
        asked.addAll(peers.toContact());
        assertThat(asked).hasSize(3);
        asked.addAll(peers.toContact());

        assertThat(asked).isEqualTo(addresses(1, 5));
    }

    @Test
    void contactsMissingPeersOccasionally() {
        RejoinPeerTracker peers = withPersistedPeers(100, 3);
        peers.changed(members.apply(List.of(new ClusterEvent.MemberAlive(member(1))), 0), NOW);

        List<GossipAddress> asked = rounds(peers, 40);

        assertThat(asked)
                .hasSize(4)
                .containsOnly(member(2).gossipAddress(), member(3).gossipAddress());
    }

    @Test
    void dropsPeersThatDoNotReturn() {
        RejoinPeerTracker peers = withPersistedPeers(50, 3);
        peers.changed(members.apply(List.of(new ClusterEvent.MemberAlive(member(1))), 0), NOW);

        rounds(peers, 51);

        assertThat(rounds(peers, 100)).isEmpty();
        assertThat(peers.isChanged()).isTrue();
        assertThat(peers.toPersist(NOW)).extracting(Peer::nodeId).containsExactly("n1");
    }

    @Test
    void appliesChangedSettings() {
        RejoinPeerTracker peers = withPersistedPeers(5, 3);
        peers.configure(1, 50);
        assertThat(peers.toContact()).hasSize(1);
        peers.changed(members.apply(List.of(new ClusterEvent.MemberAlive(member(1))), 0), NOW);

        assertThat(rounds(peers, 49)).isNotEmpty();
        rounds(peers, 1);

        assertThat(rounds(peers, 100)).isEmpty();
    }

    @Test
    void contactsAllPeersAgainWhenTheLastIsLost() {
        RejoinPeerTracker peers = withPersistedPeers(5, 0);
        peers.changed(
                members.apply(
                        List.of(new ClusterEvent.MemberAlive(member(1)), new ClusterEvent.MemberAlive(member(2))), 0),
                NOW);
        peers.toPersist(NOW);
        assertThat(rounds(peers, 20)).isEmpty();

        peers.changed(
                members.apply(
                        List.of(new ClusterEvent.MemberDead(member(1)), new ClusterEvent.MemberLeft(member(2))), 0),
                NOW);

        assertThat(peers.toContact()).containsExactlyInAnyOrderElementsOf(addresses(1, 2));
        assertThat(rounds(peers, 20)).hasSize(40);
    }

    @Test
    void persistsLivePeersBeforeRecentlySeenOnes() {
        RejoinPeerTracker peers = withPersistedPeers(100, RejoinPeerTracker.MAX_PEERS);
        IntStream.rangeClosed(100, 109)
                .forEach(i -> peers.changed(members.apply(List.of(new ClusterEvent.MemberAlive(member(i))), 0), NOW));
        peers.changed(
                members.apply(List.of(new ClusterEvent.MemberAlive(member(RejoinPeerTracker.MAX_PEERS))), 0), NOW);

        List<Peer> persisted = peers.toPersist(NOW);

        assertThat(persisted).hasSize(RejoinPeerTracker.MAX_PEERS);
        assertThat(persisted.get(0)).isEqualTo(new Peer("n32", member(32).gossipAddress(), NOW));
        assertThat(persisted.subList(1, 11)).extracting(Peer::nodeId).allMatch(id -> id.startsWith("n10"));
        assertThat(persisted.get(11).nodeId()).isEqualTo("n1");
    }

    @Test
    void persistsPeerThatJoinedAndLeftBetweenWrites() {
        RejoinPeerTracker peers = withPersistedPeers(100, 0);
        peers.toPersist(NOW);

        peers.changed(members.apply(List.of(new ClusterEvent.MemberAlive(member(1))), 0), NOW);
        peers.changed(members.apply(List.of(new ClusterEvent.MemberLeft(member(1))), 0), NOW);

        assertThat(peers.toPersist(NOW)).extracting(Peer::nodeId).containsExactly("n1");
    }

    @Test
    void anEarlierRunOfThisNodeIsNoPeer() {
        RejoinPeerTracker peers = withPersistedPeers(100, 0);

        peers.changed(
                members.apply(
                        List.of(new ClusterEvent.MemberAlive(
                                new NodeIdentity("n0", 0, member(9).gossipAddress()))),
                        0),
                NOW);

        assertThat(peers.toPersist(NOW)).isEmpty();
    }

    /** Creates persisted peers, of which the one with the lowest number was seen last. */
    private RejoinPeerTracker withPersistedPeers(long retentionRounds, int count) {
        return new RejoinPeerTracker(
                members,
                3,
                retentionRounds,
                IntStream.rangeClosed(1, count)
                        .mapToObj(i -> new Peer("n" + i, member(i).gossipAddress(), NOW.minusSeconds(i)))
                        .toList());
    }

    private static List<GossipAddress> rounds(RejoinPeerTracker peers, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> peers.toContact())
                .flatMap(List::stream)
                .toList();
    }

    private static Set<GossipAddress> addresses(int first, int last) {
        Set<GossipAddress> addresses = new HashSet<>();
        IntStream.rangeClosed(first, last).forEach(i -> addresses.add(member(i).gossipAddress()));
        return addresses;
    }

    private static NodeIdentity member(int number) {
        return new NodeIdentity("n" + number, 1, GossipAddress.parse("127.0.0.1:" + (1000 + number)));
    }
}

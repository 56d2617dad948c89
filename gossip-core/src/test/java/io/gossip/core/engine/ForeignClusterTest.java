/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.address;
import static io.gossip.core.engine.VirtualCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Clusters with the same id stay apart when an address changes hands, and the parts of one cluster find each other. */
@ParameterizedClass
@EnumSource(names = {"V0", "V1", "V2"})
class ForeignClusterTest {
    private static final Duration GRACE = Duration.ofSeconds(20);

    private final VirtualCluster cluster = new VirtualCluster(7);
    private final ProtocolChoice protocol;
    private long generation;

    ForeignClusterTest(ProtocolChoice protocol) {
        this.protocol = protocol;
    }

    private Node start(String id, int port, Integer... seeds) {
        return cluster.start(
                id,
                ++generation,
                port,
                Map.of("name", id),
                b -> b.quickStart(true).protocolVersion(protocol).deadNodeGrace(GRACE),
                seeds);
    }

    private void rounds(int count) {
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(count));
    }

    private void awaitCluster(Node... nodes) {
        List<String> ids = List.of(nodes).stream()
                .map(node -> node.identity().nodeId())
                .sorted()
                .toList();
        cluster.runUntil(
                () -> List.of(nodes).stream().allMatch(node -> node.live().equals(ids)),
                VirtualCluster.INTERVAL.multipliedBy(20));
    }

    private static void assertKnowsOnly(Node node, String prefix) {
        assertThat(node.events)
                .extracting(ClusterEvent::identity)
                .allMatch(identity -> identity.nodeId().startsWith(prefix));
    }

    /** Returns the survivor of a cluster of two, whose member at port 2 has just stopped. */
    private Node survivor() {
        Node survivor = start("a1", 1);
        Node ended = start("a2", 2, 1);
        awaitCluster(survivor, ended);
        rounds(20);
        ended.stop();
        cluster.run(Duration.ofMillis(5));
        return survivor;
    }

    @Test
    void staysApartFromHeirOfLiveMember() {
        Node a1 = survivor();

        Node b1 = start("b1", 2);
        rounds(50);

        assertKnowsOnly(a1, "a");
        assertKnowsOnly(b1, "b");
        assertThat(b1.with(ClusterAccess::stats).answered()).isFalse();
    }

    @Test
    void staysApartFromHeirOfDeadMemberAndStopsAskingIt() {
        Node a1 = survivor();
        rounds(50);

        Node b1 = start("b1", 3);
        Node b2 = start("b2", 2, 3);
        awaitCluster(b1, b2);
        rounds(2);
        a1.effects.clear();
        rounds(50);

        assertKnowsOnly(a1, "a");
        assertKnowsOnly(b2, "b");
        assertThat(a1.sent()).isEmpty();
    }

    @Test
    void leavingMemberTeachesHeirNothing() {
        Node a1 = survivor();
        Node b1 = start("b1", 2);

        a1.handle(new Input.LeaveRequested());
        rounds(20);

        assertKnowsOnly(a1, "a");
        assertKnowsOnly(b1, "b");
    }

    @Test
    void heirJoinsThroughItsSeed() {
        Node a1 = survivor();
        rounds(50);

        awaitCluster(a1, start("a3", 2, 1));
    }

    @Test
    void findsRestartedMemberByItsNodeId() {
        Node a1 = survivor();
        rounds(50);

        awaitCluster(a1, start("a2", 2));
    }

    @Test
    void findsRestartedSeedWithAnotherNodeId() {
        Node a1 = survivor();
        a1.handle(new Input.SeedNodesResolved(Set.of(address(2))));

        awaitCluster(a1, start("a3", 2));
    }

    /** Returns a member whose only seed, at port 2 and behind port 8, has stopped a while ago. */
    private Node survivorOfSeedWithAlias() {
        cluster.aliases.put(address(8), address(2));
        Node seed = start("a2", 2);
        Node survivor = start("a1", 1, 8);
        awaitCluster(survivor, seed);
        rounds(20);
        seed.stop();
        rounds(50);
        return survivor;
    }

    private static boolean knows(Node node, String id) {
        return node.events.stream().anyMatch(event -> event.identity().nodeId().equals(id));
    }

    @Test
    void findsRestartedSeedThatRespondsFromAnotherAddressWithinARound() {
        Node a1 = survivorOfSeedWithAlias();

        Node a3 = start("a3", 2);
        cluster.runUntil(() -> knows(a3, "a1") && knows(a1, "a3"), VirtualCluster.INTERVAL.plusMillis(20));

        awaitCluster(a1, a3);
    }

    @Test
    void findsRestartedSeedThatRespondsFromAnotherAddressAfterAnotherLookup() {
        Node a1 = survivorOfSeedWithAlias();
        Set<GossipAddress> seeds = Set.of(address(8));
        a1.perform(a1.engine.seedsLookedUp(seeds, Set.of(), cluster.nowNanos));
        Node a3 = start("a3", 2);
        rounds(5);
        assertThat(knows(a3, "a1")).isFalse();
        assertThat(a1.engine.takeForeignAddresses()).contains(address(8));

        a1.perform(a1.engine.seedsLookedUp(seeds, seeds, cluster.nowNanos));

        cluster.runUntil(() -> knows(a3, "a1") && knows(a1, "a3"), Duration.ofMillis(10));
    }

    @Test
    void staysApartFromHeirOfSeedWhoseAliasHasMoved() {
        Node a1 = survivorOfSeedWithAlias();
        cluster.aliases.put(address(8), address(3));

        Node b1 = start("b1", 2);
        rounds(20);
        Node a3 = start("a3", 3);

        awaitCluster(a1, a3);
        assertKnowsOnly(a1, "a");
        assertKnowsOnly(b1, "b");
    }

    @Test
    void restartedSeedBehindLoadBalancerLearnsOfTheClusterAtTheFirstContact() {
        Node a1 = survivorOfSeedWithAlias();
        cluster.sourceAddress = (from, to) -> from.port() == 2 ? address(8) : from;
        cluster.links((from, to) -> to.port() != 2);

        Node a3 = start("a3", 2);
        cluster.runUntil(() -> knows(a1, "a3"), VirtualCluster.INTERVAL.multipliedBy(2));

        cluster.runUntil(() -> knows(a3, "a1"), Duration.ofMillis(10));
    }

    /** Rust members send their whole digest, and accept any response. */
    @Test
    void restartedSeedLearnsOfARustMemberAtTheFirstContact() {
        Node seed = start("a3", 2);
        rounds(20);
        VirtualCluster.ScriptedPeer older = cluster.scriptedPeer(1);
        NodeDigest own = entry(older.identity("a1", 1), 5);

        older.syn(seed, own, entry(new NodeIdentity("a2", 1, seed.address), 5));
        assertThat(older.last(Message.Syn.class).digest().size()).isZero();
        older.send(seed, new Message.SynAck(Digest.of(List.of(own, entry(seed.identity(), 1))), new Delta(List.of())));

        assertThat(knows(seed, "a1")).isTrue();
    }

    @Test
    void staysApartFromHeirThatRespondsFromAnotherAddress() {
        Node a1 = survivor();
        rounds(50);
        cluster.aliases.put(address(2), address(7));

        Node b1 = start("b1", 7);
        rounds(50);

        assertKnowsOnly(a1, "a");
        assertKnowsOnly(b1, "b");
    }

    @Test
    void joinsSeedIfNeitherSendsFromTheAddressThatTheOtherKnows() {
        cluster.aliases.put(address(8), address(2));
        cluster.aliases.put(address(7), address(1));
        cluster.sourceAddress = (from, to) -> from.port() == 1 ? address(7) : from;

        Node seed = start("a2", 2);
        Node joiner = start("a1", 1, 8);

        cluster.runUntil(() -> knows(joiner, "a2") && knows(seed, "a1"), VirtualCluster.INTERVAL.multipliedBy(5));
    }

    /** In V0 and V1, the response to a probe has the whole state. */
    @Test
    @Tag("slow")
    void joiningMemberFetchesTheStateFromFewMembersAndTeachesHeirNothing() {
        List<Node> running = new ArrayList<>();
        for (int port = 1; port <= 30; port++) {
            running.add(start("a" + port, port, 1));
        }
        rounds(100);
        running.remove(29).stop();
        rounds(50);
        Node heir = start("b1", 30);

        Node joiner = start("a31", 31, 1);
        rounds(10);

        assertThat(joiner.sent())
                .filteredOn(send -> send.type() == EngineStats.DatagramType.SYN && isEmptyDigest(send))
                .hasSizeLessThan(10);
        assertThat(running).allMatch(node -> node.live().contains("a31"));
        assertKnowsOnly(heir, "b");
    }

    private static boolean isEmptyDigest(Effect.Send send) {
        return new MessageCodec(1 << 24, new IdentityTable()).decode(send.datagram()) instanceof Envelope envelope
                && envelope.version() != ProtocolVersion.V2
                && envelope.message() instanceof Message.Syn syn
                && syn.digest().size() == 0;
    }

    @Test
    void joinsHeirOnRequest() {
        Node a1 = survivor();
        Node b1 = start("b1", 2);
        rounds(50);

        a1.handle(new Input.GossipRequested(b1.address));

        awaitCluster(a1, b1);
    }

    @Test
    void joinsSeedFromLookupOnlyAfterAnotherLookup() {
        Node a1 = survivor();
        Set<GossipAddress> seeds = Set.of(address(2));
        a1.handle(new Input.SeedNodesResolved(seeds));
        a1.perform(a1.engine.seedsLookedUp(seeds, seeds, cluster.nowNanos));
        rounds(30);
        Node heir = start("b1", 2);
        rounds(30);
        assertKnowsOnly(a1, "a");
        assertKnowsOnly(heir, "b");
        assertThat(a1.engine.takeForeignAddresses()).containsExactly(address(2));

        a1.perform(a1.engine.seedsLookedUp(seeds, seeds, cluster.nowNanos));

        awaitCluster(a1, heir);
    }

    @Test
    void rejoinsRememberedPeerOnlyIfItHasTheRememberedNodeId() {
        Node restarted = start("a1", 1);
        Node heir = start("b1", 2);
        Node peer = start("a3", 3);

        restarted.perform(restarted.engine.contact(heir.address, "a2", cluster.nowNanos));
        restarted.perform(restarted.engine.contact(peer.address, "a3", cluster.nowNanos));
        rounds(20);

        awaitCluster(restarted, peer);
        assertKnowsOnly(heir, "b");
    }

    /** Dead members are no longer in the digests, and no seed is left. */
    @Test
    void partitionHealsWithoutSeedsUntilTheGracePeriodEnds() {
        Node seed = start("a0", 9);
        Node[] nodes = {start("a1", 1, 9), start("a2", 2, 9), start("a3", 3, 9), start("a4", 4, 9)};
        awaitCluster(seed, nodes[0], nodes[1], nodes[2], nodes[3]);
        seed.stop();
        cluster.links((from, to) -> (from.port() <= 2) == (to.port() <= 2));
        cluster.run(GRACE.multipliedBy(3).dividedBy(4));

        cluster.links((from, to) -> true);

        awaitCluster(nodes);
    }

    @Test
    void longerPartitionHealsThroughTheSeedsOfOneSide() {
        Node[] nodes = {start("a1", 1), start("a2", 2, 1), start("a3", 3, 1), start("a4", 4, 1)};
        awaitCluster(nodes);
        cluster.links((from, to) -> (from.port() <= 2) == (to.port() <= 2));
        nodes[0].stop();
        nodes[0] = start("a5", 1, 2);
        cluster.run(GRACE.multipliedBy(2));

        cluster.links((from, to) -> true);

        awaitCluster(nodes);
    }
}

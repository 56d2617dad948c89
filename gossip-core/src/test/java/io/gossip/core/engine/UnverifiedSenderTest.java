/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.VersionedValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that an unverified sender speaks only for itself, and that invented members neither fill memory nor reach
 * peers.
 */
class UnverifiedSenderTest {
    private final VirtualCluster cluster = new VirtualCluster(2);

    @Test
    void admitsSenderAtItsAdvertisedAddressImmediately() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer peer = cluster.scriptedPeer(9);

        peer.syn(node, entry(peer.identity("peer", 1), 1));

        assertThat(idsListedBy(node)).containsExactly("a", "peer");
    }

    @Test
    void admitsIdentityFromUnverifiedSenderOnlyAfterHeartbeatRises() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(9);
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));

        sender.syn(node, entry(named, 5));
        sender.syn(node, entry(named, 5));
        assertThat(idsListedBy(node)).containsExactly("a");
        assertThat(digestSentTo(sender)).doesNotContain("named");

        sender.syn(node, entry(named, 6));
        assertThat(idsListedBy(node)).containsExactly("a", "named");
    }

    @Test
    void admittingHeartbeatCountsAsFirstArrival() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(9);
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));

        sender.syn(node, entry(named, 5));
        sender.syn(node, entry(named, 6));
        sender.syn(node, entry(named, 7));
        cluster.run(VirtualCluster.INTERVAL);

        assertThat(node.live()).containsExactly("a", "named");
    }

    @Test
    void unverifiedSenderCannotAnnounceTheRestartOfALiveMemberOrOfTheReceiver() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(node, 9, "peer");
        NodeIdentity self = new NodeIdentity("a", node.identity().generation() + 1, VirtualCluster.address(1));
        VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(33);

        for (int heartbeat = 5; heartbeat < 8; heartbeat++) {
            sender.syn(node, entry(self, heartbeat), entry(peer.identity("peer", 2), heartbeat));
        }
        assertThat(idsListedBy(node)).containsExactly("a", "peer");

        peer.syn(node, entry(peer.identity("peer", 2), 8));
        assertThat(idsListedBy(node)).containsExactly("a", "peer", "peer");
    }

    @Test
    void successorBehindNatJoinsWhileItsPredecessorCountsAsLive() {
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.quickStart(true));
        VirtualCluster.Node predecessor = cluster.start("peer", 1, 2, Map.of(), b -> b.quickStart(true), 1);
        cluster.run(Duration.ofSeconds(5));
        predecessor.stop();
        cluster.aliases.put(VirtualCluster.address(33), predecessor.address);
        cluster.sourceAddress = (from, to) -> from.equals(predecessor.address) ? VirtualCluster.address(33) : from;

        VirtualCluster.Node successor = cluster.start("peer", 2, 2, Map.of("k", "new"), b -> b.quickStart(true), 1);
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(2));

        assertThat(node.with(ClusterAccess::liveNodes)).containsExactly(node.identity(), successor.identity());
        assertThat(node.valueOf(successor, "k")).isEqualTo("new");
    }

    @Test
    void successorBehindNatIsAdmittedOnceItsPredecessorIsDead() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(node, 9, "peer");
        VirtualCluster.ScriptedPeer nat = cluster.scriptedPeer(33);
        node.handle(new Input.ProcessGone(peer.identity("peer", 1)));

        for (int heartbeat = 1; heartbeat < 4; heartbeat++) {
            nat.syn(node, entry(peer.identity("peer", 2), heartbeat));
        }
        cluster.run(VirtualCluster.INTERVAL);

        assertThat(node.live()).containsExactly("a", "peer");
    }

    @Test
    void trustsEverySenderIfAuthenticated() {
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.authenticated(true));

        cluster.scriptedPeer(9).syn(node, entry(new NodeIdentity("named", 1, VirtualCluster.address(77)), 5));

        assertThat(idsListedBy(node)).containsExactly("a", "named");
    }

    @Test
    void relaysHeartbeatsUnlimitedOnlyIfAuthenticated() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.authenticated(true), 9);
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));
        seed.syn(node, entry(named, 5));
        seed.syn(node, entry(named, 505));
        assertThat(relayedHeartbeat(named, seed)).isEqualTo(505);

        node.reconfigure(b -> b.authenticated(false));
        seed.syn(node, entry(named, 1_005));

        assertThat(relayedHeartbeat(named, seed)).isEqualTo(505 + 16);
    }

    @Test
    void refutesForgeryFromBeforeAuthentication() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 1, 9);
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));
        for (int beat = 1; beat <= 80; beat++) {
            if (beat == 40) {
                cluster.scriptedPeer(77).syn(node, entry(named, 1L << 40));
                node.reconfigure(b -> b.authenticated(true));
            }
            // Faster than before, so that the evidence is complete before the timeout.
            for (int i = 0; i < (beat < 40 ? 1 : 4); i++) {
                seed.syn(node, entry(named, 10L * beat + i));
            }
            cluster.run(VirtualCluster.INTERVAL);
            if (beat >= 40) {
                assertThat(node.live()).contains("named");
            }
        }

        assertThat(relayedHeartbeat(named, seed)).isEqualTo(803);
    }

    @Test
    void enablingAuthenticationDoesNotCountAcceptedHeartbeatAgain() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 1, 9);
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));
        seed.syn(node, entry(named, 5));
        seed.syn(node, entry(named, 505));

        node.reconfigure(b -> b.authenticated(true));
        seed.syn(node, entry(named, 400));
        seed.syn(node, entry(named, 505));
        cluster.run(VirtualCluster.INTERVAL);

        assertThat(node.live()).containsExactly("a");
    }

    @Test
    void enablingAuthenticationDoesNotCountStaleHeartbeatsOfLiveMember() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 1, 9);
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));
        for (long heartbeat : List.of(5, 6, 7, 505)) {
            seed.syn(node, entry(named, heartbeat));
            cluster.run(VirtualCluster.INTERVAL);
        }
        assertThat(node.live()).contains("named");

        node.reconfigure(b -> b.authenticated(true));
        for (long old = 300; old < 310; old++) {
            seed.syn(node, entry(named, old));
            cluster.run(VirtualCluster.INTERVAL);
        }

        assertThat(node.live()).containsExactly("a");
    }

    @ParameterizedTest(name = "beside generation {0}, live {1}: {2}")
    @CsvSource({"4, false, true", "4, true, false", "6, false, false"})
    void oldHeartbeatsReviveRemovedMemberUnlessSuccessorRelaysThem(
            long otherGeneration, boolean isOtherLive, boolean isBack) {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.deadNodeGrace(Duration.ofSeconds(5)), 9);
        NodeIdentity removed = seed.identity("removed", 5);
        seed.syn(node, entry(removed, 771));
        cluster.runUntil(() -> !idsListedBy(node).contains("removed"), Duration.ofSeconds(20));

        NodeIdentity other = seed.identity("other", otherGeneration);
        for (int beat = 1; isOtherLive && beat <= 3; beat++) {
            seed.syn(node, entry(other, beat));
            cluster.run(VirtualCluster.INTERVAL);
        }

        for (int beat = 1; beat <= 5; beat++) {
            seed.syn(node, entry(other, 3), entry(removed, 760 + beat));
        }

        assertThat(idsListedBy(node).contains("removed")).isEqualTo(isBack);
    }

    private static long relayedHeartbeat(NodeIdentity member, VirtualCluster.ScriptedPeer initiator) {
        Digest digest = initiator.last(Message.SynAck.class).digest();
        assertThat(digest.identity(1)).isEqualTo(member);
        return digest.heartbeat(1);
    }

    @Test
    void seedNodeMayIntroduceMembers() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 9);
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));

        seed.syn(node, entry(named, 5));

        assertThat(idsListedBy(node)).containsExactly("a", "named");
    }

    @Test
    void liveMemberMayIntroduceMembers() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer peer = liveScriptedPeer(node, 9, "peer");
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));

        peer.syn(node, entry(named, 5));

        assertThat(idsListedBy(node)).contains("named");
    }

    @Test
    void neitherListsNorRelaysAHundredThousandInventedMembers() {
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.maxMembers(1_000));
        VirtualCluster.Node peer = cluster.start("b", 2, 1);
        cluster.runUntil(() -> node.live().size() == 2 && peer.live().size() == 2, Duration.ofSeconds(5));
        VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(9);

        for (int batch = 0; batch < 200; batch++) {
            int from = batch * 500;
            sender.syn(
                    node,
                    IntStream.range(from, from + 500)
                            .mapToObj(i ->
                                    entry(new NodeIdentity("x" + i, 1, VirtualCluster.address(20_000 + i % 40_000)), 5))
                            .toArray(NodeDigest[]::new));
        }

        assertThat(idsListedBy(node)).containsExactly("a", "b");
        assertThat(node.with(ClusterAccess::stats).hearsay()).isLessThanOrEqualTo(1_000);
        assertThat(node.live()).containsExactly("a", "b");
        assertThat(idsListedBy(peer)).containsExactly("a", "b");
    }

    @Test
    void risingInventionsTakeAtMostAQuarterOfTheMemberListAndFewReachPeers() {
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.maxMembers(2_000));
        VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(9);
        for (int heartbeat = 1; heartbeat < 4; heartbeat++) {
            for (int batch = 0; batch < 4; batch++) {
                int beat = heartbeat;
                int from = batch * 500;
                sender.syn(
                        node,
                        IntStream.range(from, from + 500)
                                .mapToObj(i ->
                                        entry(new NodeIdentity("x" + i, 1, VirtualCluster.address(20_000 + i)), beat))
                                .toArray(NodeDigest[]::new));
            }
        }
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(2));

        assertThat(idsListedBy(node)).hasSize(1 + 500);
        sender.syn(node);
        assertThat(digestSentTo(sender)).hasSize(1 + 256);
    }

    @Test
    void listsUnverifiedMemberOnlyInResponsesToItself() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.Node peer = cluster.start("b", 2, 1);
        cluster.runUntil(() -> node.live().size() == 2 && peer.live().size() == 2, Duration.ofSeconds(5));

        for (int port = 100; port < 400; port++) {
            VirtualCluster.ScriptedPeer speaker = cluster.scriptedPeer(port);
            speaker.syn(node, entry(speaker.identity("x" + port, 1), 1));
            assertThat(digestSentTo(speaker)).contains("x" + port);
        }
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(20));

        assertThat(idsListedBy(node)).hasSize(2 + 300);
        assertThat(idsListedBy(peer)).containsExactly("a", "b");
    }

    @Test
    void limitsUnverifiedMembersPerAddress() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(9);

        for (int i = 0; i < 1_000; i++) {
            sender.syn(node, entry(sender.identity("x" + i, 1), 1));
        }

        assertThat(idsListedBy(node)).hasSize(1 + 8);
    }

    @Test
    void unverifiedSenderCannotChangeHeartbeatOfMember() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.Node peer = cluster.start("b", 2, 1);
        cluster.runUntil(() -> node.live().size() == 2, Duration.ofSeconds(5));
        VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(9);
        long accepted = heartbeatOf(node, peer);

        sender.syn(node, entry(peer.identity(), accepted + 500));

        assertThat(heartbeatOf(node, peer)).isLessThan(accepted + 100);
    }

    @Test
    void unverifiedSenderCanWriteOnlyItsOwnState() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.Node peer = cluster.start("b", 1, 2, Map.of("k", "true"), b -> b, 1);
        cluster.runUntil(() -> "true".equals(node.valueOf(peer, "k")), Duration.ofSeconds(5));
        VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(9);
        NodeIdentity own = sender.identity("own", 1);
        sender.syn(node, entry(own, 1));

        sender.ack(node, set(peer.identity(), "k", "forged", 99), set(own, "k", "mine", 1));

        assertThat(node.valueOf(peer, "k")).isEqualTo("true");
        Optional<VersionedValue> mine = node.with(a -> a.getVersioned(own, "k"));
        assertThat(mine).map(VersionedValue::value).hasValue("mine");
    }

    @Test
    void anyDeltaAboutOurselvesIsIgnored() {
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of("k", "true"), b -> b);
        VirtualCluster.ScriptedPeer peer = liveScriptedPeer(node, 9, "peer");

        peer.ack(node, set(node.identity(), "k", "forged", 99));

        assertThat(node.valueOf(node, "k")).isEqualTo("true");
        assertThat(node.with(ClusterAccess::stats).count(EngineCounter.NODE_DELTAS_IGNORED))
                .isEqualTo(1);
    }

    @Test
    void neverSendsMemberItsOwnState() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer peer = liveScriptedPeer(node, 9, "peer");
        peer.ack(node, set(peer.identity("peer", 1), "k", "v", 7));

        peer.syn(node); // an empty digest, so it lacks everything

        assertThat(peer.last(Message.SynAck.class).delta().nodeDeltas())
                .noneMatch(d -> d.identity().nodeId().equals("peer"));
    }

    @Test
    void storesButDoesNotRelayKeyThatStopsRustPeers() {
        VirtualCluster.Node node = cluster.start("a", 1);
        VirtualCluster.ScriptedPeer peer = liveScriptedPeer(node, 9, "peer");
        VirtualCluster.ScriptedPeer other = liveScriptedPeer(node, 10, "other");
        NodeIdentity writer = peer.identity("peer", 1);
        peer.ack(
                node,
                new NodeDelta(
                        writer,
                        0,
                        0,
                        List.of(
                                new KeyMutation("a", "1", 1, EntryStatus.SET),
                                new KeyMutation("ключ", "2", 2, EntryStatus.SET),
                                new KeyMutation("c", "3", 3, EntryStatus.SET)),
                        3));

        other.syn(node);

        List<KeyMutation> held = node.with(a -> a.keys(writer, ""));
        assertThat(held).hasSize(3);
        assertThat(other.last(Message.SynAck.class).delta().nodeDeltas())
                .filteredOn(d -> d.identity().equals(writer))
                .singleElement()
                .satisfies(d ->
                        assertThat(d.mutations()).extracting(KeyMutation::key).containsExactly("a", "c"));
    }

    private VirtualCluster.ScriptedPeer liveScriptedPeer(VirtualCluster.Node node, int port, String id) {
        VirtualCluster.ScriptedPeer peer = cluster.scriptedPeer(port);
        for (int heartbeat = 1; heartbeat <= 3; heartbeat++) {
            peer.syn(node, entry(peer.identity(id, 1), heartbeat));
        }
        cluster.run(VirtualCluster.INTERVAL);
        assertThat(node.live()).contains(id);
        return peer;
    }

    private static NodeDelta set(NodeIdentity owner, String key, String value, long version) {
        return new NodeDelta(owner, 0, 0, List.of(new KeyMutation(key, value, version, EntryStatus.SET)), version);
    }

    private static List<String> idsListedBy(VirtualCluster.Node node) {
        return node.snapshot().members().stream()
                .filter(m -> m.state() != MemberState.LEFT)
                .map(m -> m.identity().nodeId())
                .toList();
    }

    private static List<String> digestSentTo(VirtualCluster.ScriptedPeer scriptedPeer) {
        Message.SynAck answer = scriptedPeer.last(Message.SynAck.class);
        return IntStream.range(0, answer.digest().size())
                .mapToObj(i -> answer.digest().identity(i).nodeId())
                .toList();
    }

    private static long heartbeatOf(VirtualCluster.Node node, VirtualCluster.Node peer) {
        return node.with(a -> a.node(peer.identity())).orElseThrow().heartbeat();
    }
}

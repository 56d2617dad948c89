/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters in protocol V2. Eager push is off, so handshakes do all the work. */
class CompactHandshakeTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final VirtualCluster cluster = new VirtualCluster(4711);
    private final MessageCodec codec = new MessageCodec(1 << 24, new IdentityTable());
    private final List<Node> nodes = new ArrayList<>();
    private UnaryOperator<GossipConfig.Builder> settings = b -> b;

    private Node start(String id, long generation, int port) {
        Node node = cluster.start(
                id,
                generation,
                port,
                Map.of("id", id),
                b -> settings.apply(b.protocolVersion(ProtocolChoice.V2).pushPause(Duration.ZERO)),
                1,
                2);
        nodes.add(node);
        return node;
    }

    private void startCluster(int size) {
        for (int port = 1; port <= size; port++) {
            start("n" + port, 1, port);
        }
        awaitAgreement();
    }

    private void awaitAgreement() {
        cluster.runUntil(
                () -> nodes.stream()
                        .allMatch(node -> node.live().size() == nodes.size()
                                && nodes.stream().allMatch(other -> node.valueOf(other, "id") != null)),
                LONG);
    }

    /** Returns the digests that are sent to running members in one second, after the cluster has settled. */
    private List<Digest> idleDigests() {
        cluster.run(Duration.ofSeconds(2));
        nodes.forEach(node -> node.effects.clear());
        cluster.run(Duration.ofSeconds(1));
        List<Digest> digests = new ArrayList<>();
        for (Node node : nodes) {
            for (Effect.Send send : node.sent()) {
                Message message = ((Envelope) codec.decode(send.datagram())).message();
                if (message instanceof Message.Syn syn && send.purpose() != Effect.Purpose.DEAD) {
                    digests.add(syn.digest());
                } else if (message instanceof Message.SynAck synAck) {
                    digests.add(synAck.digest());
                }
            }
        }
        return digests;
    }

    private void assertIdleDigestsHaveNoIdentities() {
        assertThat(idleDigests()).isNotEmpty().allMatch(digest -> digest.size() == 0);
    }

    private static List<Integer> versionsOfSyns(Node from, int port) {
        return from.sent().stream()
                .filter(send -> send.type() == EngineStats.DatagramType.SYN
                        && send.target().port() == port)
                .map(send -> (int) send.datagram()[2])
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1_232, 65_507})
    @Tag("slow")
    void aHundredMembersTakeLittleMoreThanTwoBytesEach(int datagramBytes) {
        settings = b -> b.maxDatagramBytes(datagramBytes);
        startCluster(100);

        assertIdleDigestsHaveNoIdentities();
        assertThat(nodes).flatMap(Node::sent).allMatch(send -> send.datagram().length <= 260);
    }

    @ParameterizedTest
    @CsvSource({"1000, 2500", "10000, 25000"})
    void aDigestOfThousandsFitsADatagram(int members, int maxBytes) {
        Node node = startWithMembers(members);

        assertThat(node.with(ClusterAccess::stats).digestBytes()).isBetween(2 * members, maxBytes);
    }

    @Test
    void partialSynRotatesThroughBuckets() {
        settings = b -> b.maxDatagramBytes(512);
        Node node = startWithMembers(1_000);
        cluster.run(Duration.ofSeconds(1));

        Map<HashRange, Integer> asked = new HashMap<>();
        for (Effect.Send send : node.sent()) {
            assertThat(send.datagram()).hasSizeLessThanOrEqualTo(512);
            if (((Envelope) codec.decode(send.datagram())).message() instanceof Message.Syn syn
                    && syn.digest().buckets() != null) {
                syn.digest()
                        .buckets()
                        .inOrder()
                        .forEach(bucket -> asked.put(bucket.range(), ((Bucket.Brief) bucket).heartbeats().length));
            }
        }
        assertThat(asked.values().stream().mapToInt(count -> count).sum()).isEqualTo(1_000);
        assertThat(node.with(ClusterAccess::stats).count(EngineCounter.DIGESTS_PARTIAL))
                .isPositive();
    }

    /** Returns a member that has learned this many members from its seed node, after one more round. */
    private Node startWithMembers(int members) {
        Node node = start("n1", 1, 1);
        List<NodeDigest> others = new ArrayList<>();
        for (int port = 2; port <= members; port++) {
            others.add(VirtualCluster.entry(new NodeIdentity("n" + port, 1, VirtualCluster.address(port)), 1));
        }
        for (int from = 0; from < others.size(); from += 1_000) {
            Digest part = Digest.of(others.subList(from, Math.min(others.size(), from + 1_000)));
            cluster.scriptedPeer(2)
                    .raw(node, codec.encode(new Envelope(ProtocolVersion.V2, new Message.Syn(part, "test"))));
        }
        node.handle(new Input.RoundDue());
        return node;
    }

    @Test
    void oneHandshakeBringsBothSidesUpToDate() {
        startCluster(2);
        cluster.run(Duration.ofMillis(520));
        Node one = nodes.get(0);
        Node other = nodes.get(1);
        one.with(access -> access.set("k", "of one"));
        other.with(access -> access.set("k", "of the other"));

        one.handle(new Input.GossipRequested(other.address));
        cluster.run(Duration.ofMillis(4));

        assertThat(other.valueOf(one, "k")).isEqualTo("of one");
        assertThat(one.valueOf(other, "k")).isEqualTo("of the other");
    }

    @Test
    void heartbeatResponseConfirmsNoLaterWrite() {
        startCluster(2);
        cluster.run(Duration.ofMillis(520));
        Node one = nodes.get(0);
        one.handle(new Input.GossipRequested(nodes.get(1).address));
        long version = one.with(access -> access.set("k", "v")).version();
        one.handle(new Input.KnowledgeAwaited(7, version, Set.of(), LONG.toNanos()));

        cluster.run(Duration.ofMillis(4));
        assertThat(one.effects).noneMatch(Effect.KnowledgeSettled.class::isInstance);
        cluster.run(Duration.ofSeconds(1));
        assertThat(one.effects).contains(new Effect.KnowledgeSettled(7, Set.of()));
    }

    @Test
    void joinerRequestsTruncatedDataImmediately() {
        settings = b -> b.maxDatagramBytes(1_232);
        startCluster(2);
        Node owner = nodes.get(0);
        for (int i = 0; i < 200; i++) {
            String key = "k" + i;
            owner.with(access -> access.set(key, "v".repeat(1_000)));
        }
        Node joiner = start("n3", 1, 3);

        assertThat(cluster.runUntil(() -> joiner.valueOf(owner, "k199") != null, LONG))
                .isLessThan(Duration.ofSeconds(2));
    }

    @ParameterizedTest
    @CsvSource({"n, 0", "n, 10", "renamed, 0"})
    void digestsAreShortAgainAfterAllHaveRestarted(String name, int portsFurther) {
        startCluster(6);
        for (int port = 3; port <= 6; port++) {
            nodes.remove(2).stop();
            start(name + port, 2, port + portsFurther);
            awaitAgreement();
        }

        assertIdleDigestsHaveNoIdentities();
    }

    @Test
    @Tag("slow")
    void halvesThatAreMoreThanSixteenBitsApartAgreeAgain() {
        startCluster(8);
        cluster.links((from, to) -> from.port() % 2 == to.port() % 2);
        Node far = nodes.get(7);
        while (heartbeat(far, far) < 65_536 + 200) {
            cluster.run(Duration.ofSeconds(1));
            nodes.forEach(node -> node.effects.clear());
        }
        cluster.links((from, to) -> true);
        awaitAgreement();

        assertIdleDigestsHaveNoIdentities();
        assertThat(nodes).allMatch(node -> Math.abs(heartbeat(far, far) - heartbeat(node, far)) < 100);
    }

    private static long heartbeat(Node at, Node of) {
        return at.with(access -> access.node(of.identity())).orElseThrow().heartbeat();
    }

    @Test
    void alternatesV2AndV0ForUnknownAddress() {
        Node node = start("n1", 1, 1);
        cluster.run(Duration.ofSeconds(1));

        assertThat(versionsOfSyns(node, 2)).startsWith(2, 0, 2, 0);
    }

    @Test
    void eachPeerGetsTheBestVersionThatItReads() {
        startCluster(2);
        Node auto = nodes.get(0);
        auto.reconfigure(b -> b.protocolVersion(ProtocolChoice.AUTO));
        Node older = cluster.start("older", 3, 1);
        older.with(access -> access.setReserved(ReservedKeys.PROTOCOL, Optional.of("0,1")));
        cluster.run(Duration.ofSeconds(3));
        nodes.forEach(node -> node.effects.clear());
        cluster.run(Duration.ofSeconds(1));

        assertThat(versionsOfSyns(auto, 2)).containsOnly(2);
        assertThat(versionsOfSyns(auto, 3)).containsOnly(1);
        assertThat(versionsOfSyns(nodes.get(1), 3)).containsOnly(0);
        older.stop();
        cluster.run(Duration.ofSeconds(5));
        assertThat(versionsOfSyns(auto, 3)).containsOnly(1, 0);
    }

    @Test
    void offersNoKeysOfADeadMemberToPeersThatHideItAlready() {
        settings = b -> b.deadNodeGrace(Duration.ofSeconds(20));
        startCluster(3);
        Node dead = nodes.remove(2);
        dead.stop();
        cluster.run(Duration.ofSeconds(8));
        Node late = start("late", 1, 4);
        cluster.run(Duration.ofSeconds(4));
        long sent = late.with(ClusterAccess::stats).count(EngineCounter.DELTA_ENTRIES_SENT);

        assertThat(idleDigests()).anyMatch(digest -> digest.size() > 0);
        assertThat(late.valueOf(dead, "id")).isEqualTo("n3");
        assertThat(late.with(ClusterAccess::stats).count(EngineCounter.DELTA_ENTRIES_SENT))
                .isEqualTo(sent);
    }

    @Test
    void doesNotWarnOfDigestsSentOnlyToDeadMembers() {
        settings = b -> b.maxDatagramBytes(512);
        startCluster(12);
        nodes.remove(5).stop();
        cluster.run(Duration.ofSeconds(20));

        Node node = nodes.get(0);
        assertThat(versionsOfSyns(node, 6)).contains(0);
        assertThat(node.effects).noneMatch(Effect.Notice.class::isInstance);
        assertThat(node.with(ClusterAccess::stats).count(EngineCounter.DIGESTS_PARTIAL))
                .isZero();
    }

    @Test
    void gracefulLeaveArrivesInOneHandshake() {
        startCluster(2);
        cluster.run(Duration.ofMillis(520));

        nodes.get(0).handle(new Input.LeaveRequested());
        cluster.run(Duration.ofMillis(3));

        assertThat(nodes.get(1).events)
                .contains(new ClusterEvent.MemberLeft(nodes.get(0).identity()));
    }

    @Test
    void reportsLastingMemberListDifferenceOnce() {
        startCluster(4);
        settings = b -> b.maxMembers(4);
        Node capped = start("capped", 1, 5);
        cluster.run(Duration.ofSeconds(40));

        assertThat(capped.effects)
                .filteredOn(effect ->
                        effect instanceof Effect.Notice notice && notice.text().contains("has differed"))
                .hasSize(1);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.engine.VirtualCluster.ScriptedPeer;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a join or a leave costs the other members, and what they report. */
final class MembershipChangeTest {
    private static final String OLDER = "resume,archive,ages";
    private static final String CURRENT = Capabilities.ofNode("");
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final MessageCodec codec = new MessageCodec(1 << 24, new IdentityTable());
    private final List<Node> nodes = new ArrayList<>();

    private void grow(int count, String capabilities) {
        for (int i = 0; i < count; i++) {
            start(capabilities, 65_507);
        }
        cluster.runUntil(() -> nodes.stream().allMatch(node -> node.live().size() == nodes.size()), LIMIT);
        cluster.run(Duration.ofMillis(500));
    }

    private Node start(String capabilities, int maxBytes) {
        int port = nodes.size() + 1;
        Node node = cluster.start(
                "n" + port,
                1,
                port,
                Map.of("key", "value"),
                config -> config.protocolVersion(ProtocolChoice.AUTO)
                        .quickStart(true)
                        .maxDatagramBytes(maxBytes),
                1);
        node.with(access -> access.setReserved(ReservedKeys.CAN, Optional.of(capabilities)));
        node.with(access -> access.setReserved(ReservedKeys.PROTOCOL, Optional.of(ProtocolVersion.codes())));
        nodes.add(node);
        return node;
    }

    /** Tells a node of a member that no other knows. */
    private NodeIdentity introduce(Node node, int port) {
        NodeIdentity stranger = new NodeIdentity("stranger" + port, 1, VirtualCluster.address(port));
        relay(node, stranger, 1);
        return stranger;
    }

    private void relay(Node node, NodeIdentity member, long heartbeat) {
        Digest digest = Digest.of(
                        List.of(VirtualCluster.entry(member, heartbeat), VirtualCluster.entry(node.identity(), 0)))
                .with(new Buckets(List.of(), false));
        node.handle(new Input.Received(syn(digest), nodes.get(0).address));
    }

    private byte[] syn(Digest digest) {
        return codec.encode(new Envelope(ProtocolVersion.V2, new Message.Syn(digest, "test")));
    }

    /** Runs one handshake between two rounds, and returns the identities in its digests. */
    private List<NodeIdentity> handshake(Node initiator, Node responder) {
        List<?> both = List.of(initiator.address, responder.address);
        cluster.links((from, to) -> both.contains(from) && both.contains(to));
        initiator.effects.clear();
        responder.effects.clear();
        initiator.handle(new Input.GossipRequested(responder.address));
        cluster.run(Duration.ofMillis(8));
        return Stream.of(initiator, responder)
                .flatMap(node -> node.sent().stream())
                .filter(send -> both.contains(send.target()))
                .map(send -> ((Envelope) codec.decode(send.datagram())).message())
                .filter(Message.SynAck.class::isInstance)
                .map(message -> ((Message.SynAck) message).digest())
                .flatMap(digest -> IntStream.range(0, digest.size()).mapToObj(digest::identity))
                .toList();
    }

    @Test
    void oneHandshakeNamesOnlyTheMembersThatDifferAndCarriesTheOtherHeartbeats() {
        grow(12, CURRENT);
        Node a = nodes.get(1);
        Node b = nodes.get(2);
        cluster.links((from, to) -> false);
        cluster.run(Duration.ofMillis(10));
        NodeIdentity ofA = introduce(a, 101);
        NodeIdentity ofB = introduce(b, 102);
        List<NodeIdentity> others =
                nodes.subList(3, 12).stream().map(Node::identity).toList();
        assertThat(others)
                .anyMatch(other -> a.engine.heartbeat(other) > b.engine.heartbeat(other))
                .anyMatch(other -> a.engine.heartbeat(other) < b.engine.heartbeat(other));

        assertThat(handshake(a, b)).containsOnly(a.identity(), b.identity(), ofA, ofB);

        assertThat(a.events).contains(new ClusterEvent.MemberJoined(ofB));
        assertThat(b.events).contains(new ClusterEvent.MemberJoined(ofA));
        assertThat(others).allMatch(other -> a.engine.heartbeat(other) == b.engine.heartbeat(other));
    }

    @Test
    void memberWithoutTheCapabilityGetsNames() {
        grow(11, CURRENT);
        grow(1, OLDER);
        NodeIdentity stranger = introduce(nodes.get(1), 101);

        assertThat(handshake(nodes.get(11), nodes.get(1)))
                .contains(stranger)
                .containsAll(nodes.stream().map(Node::identity).toList());
    }

    @Test
    void unverifiedSenderGetsFewerBytesThanByName() {
        assertThat(bytesForAStranger(CURRENT))
                .isPositive()
                .isLessThan(new MembershipChangeTest().bytesForAStranger(OLDER));
    }

    private int bytesForAStranger(String capabilities) {
        grow(12, capabilities);
        Node node = nodes.get(1);
        cluster.links((from, to) -> to.port() == 99 || from.port() == 99);
        IntStream.range(100, 300).forEach(port -> introduce(node, port));
        ScriptedPeer stranger = cluster.scriptedPeer(99);
        List<Bucket> buckets = HashRange.ALL.halves().stream()
                .<Bucket>map(half -> new Bucket.Brief(half, 0, 0, new char[64]))
                .toList();
        stranger.raw(node, syn(Digest.of(List.of()).with(new Buckets(buckets, false))));
        assertThat(stranger.inbox).as("one response and one probe").hasSize(2);
        return stranger.inbox.stream().mapToInt(datagram -> datagram.length).sum();
    }

    @Test
    void lateRelayedHeartbeatsDoNotCancelALeave() {
        grow(3, CURRENT);
        Node observer = nodes.get(1);
        Node leaver = nodes.get(2);
        leaver.handle(new Input.LeaveRequested());
        cluster.run(Duration.ofSeconds(1));
        leaver.stop();
        cluster.run(Duration.ofSeconds(12));
        assertThat(observer.events).contains(new ClusterEvent.MemberLeft(leaver.identity()));
        observer.events.clear();

        for (int peer = 0; peer < 6; peer++) {
            relay(observer, leaver.identity(), observer.engine.heartbeat(leaver.identity()) + 1);
            cluster.run(Duration.ofMillis(300));
        }
        cluster.run(Duration.ofSeconds(2));

        assertThat(observer.events).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void forgedLeaveOfARunningMemberIsUndone(boolean isBehindNat) {
        if (isBehindNat) {
            cluster.sourceAddress = (from, to) -> from.port() == 2 ? VirtualCluster.address(33) : from;
            cluster.aliases.put(VirtualCluster.address(33), VirtualCluster.address(2));
        }
        grow(1, CURRENT);
        Node observer = nodes.get(0);

        Node victim = start(CURRENT, 65_507);
        cluster.runUntil(() -> observer.live().contains("n2") && observer.valueOf(victim, "key") != null, LIMIT);

        // It runs on. This is the worst forgery, one that the victim never overwrites, so only its heartbeats can help.
        victim.handle(new Input.LeaveRequested());
        cluster.runUntil(() -> observer.events.contains(new ClusterEvent.MemberLeft(victim.identity())), LIMIT);
        cluster.run(Duration.ofSeconds(13));

        assertThat(observer.live()).contains("n2");
    }

    @Test
    void largeDigestIsReportedOnlyForAMemberThatKeepsAnnouncingNothing() {
        grow(1, CURRENT);
        Node node = start(CURRENT, 512);
        cluster.run(Duration.ofSeconds(2));
        IntStream.range(100, 115).forEach(port -> introduce(node, port));
        ScriptedPeer keyless = cluster.liveScriptedPeer(node, 9, "keyless");

        for (int round = 1; round <= 50; round++) {
            keyless.syn(node, VirtualCluster.entry(keyless.identity("keyless", 1), 3 + round));
            cluster.run(VirtualCluster.INTERVAL);
            if (round == 20) {
                assertThat(node.effects).noneMatch(MembershipChangeTest::reportsDigestSize);
            }
        }

        assertThat(node.effects).anyMatch(MembershipChangeTest::reportsDigestSize);
    }

    private static boolean reportsDigestSize(Effect effect) {
        return effect instanceof Effect.Notice notice && notice.kind() == Effect.Notice.Kind.DIGEST_SIZE;
    }
}

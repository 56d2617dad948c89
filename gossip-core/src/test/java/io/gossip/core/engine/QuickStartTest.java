/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class QuickStartTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final VirtualCluster cluster = new VirtualCluster(1);

    private static GossipConfig.Builder quick(GossipConfig.Builder settings) {
        return settings.quickStart(true)
                .gossipInterval(SECOND)
                .detector(new DetectorSettings(8, 1_000, Duration.ofSeconds(10), Duration.ofSeconds(5)));
    }

    private VirtualCluster.Node start(int port, Integer... seedPorts) {
        return cluster.start("n" + (100 + port), 1, port, Map.of("k", "v"), QuickStartTest::quick, seedPorts);
    }

    private List<VirtualCluster.Node> startAll(int count) {
        List<VirtualCluster.Node> nodes = new ArrayList<>();
        for (int port = 1; port <= count; port++) {
            nodes.add(start(port, 1));
        }
        return nodes;
    }

    private List<VirtualCluster.Node> startLongBefore(int count) {
        List<VirtualCluster.Node> nodes = startAll(count);
        cluster.run(Duration.ofSeconds(30));
        return nodes;
    }

    @Test
    void membersThatStartTogetherKnowEachOtherWithinASecond() {
        List<VirtualCluster.Node> nodes = startAll(50);

        cluster.run(SECOND);

        assertThat(nodes).allSatisfy(node -> assertThat(node.live()).hasSize(50));
    }

    @Test
    void allMembersSeeJoinerWithinASecond() {
        List<VirtualCluster.Node> nodes = startLongBefore(50);

        VirtualCluster.Node joiner = start(51, 1);
        cluster.run(SECOND);

        assertThat(joiner.live()).hasSize(51);
        assertThat(nodes).allSatisfy(node -> assertThat(node.live()).hasSize(51));
    }

    @Test
    void joinAnnouncementsCauseNoHeartbeatJumpAndReachEarlierJoiner() {
        startLongBefore(60);
        VirtualCluster.Node first = start(61, 1);
        cluster.run(Duration.ofMillis(1_200));
        assertThat(heartbeat(first)).isLessThan(100);

        start(62, 1);
        cluster.run(Duration.ofMillis(400));

        assertThat(first.live()).hasSize(62);
    }

    @Test
    void lateResponsesCauseNoHeartbeatJump() {
        startLongBefore(30);
        VirtualCluster.Node joiner = start(31, 1);
        cluster.run(Duration.ofMillis(550));

        VirtualCluster.ScriptedPeer late = cluster.scriptedPeer(99);
        for (int i = 0; i < 100; i++) {
            late.send(joiner, new Message.Ack(Delta.EMPTY));
        }

        assertThat(heartbeat(joiner)).isLessThan(100);
    }

    @Test
    void contactsEveryMemberTwiceInV2IncludingRoundTargets() {
        List<VirtualCluster.Node> nodes = startAll(40);
        nodes.forEach(node -> node.with(access -> access.setReserved(ReservedKeys.PROTOCOL, Optional.of("0,1,2"))));
        cluster.run(Duration.ofSeconds(30));

        VirtualCluster.Node joiner =
                cluster.start("new", 1, 41, Map.of(), s -> quick(s).protocolVersion(ProtocolVersion.V2), 1);
        cluster.run(Duration.ofMillis(250));

        assertThat(nodes)
                .allSatisfy(node -> assertThat(joiner.effects)
                        .filteredOn(effect -> effect instanceof Effect.Send send
                                && send.purpose() == Effect.Purpose.LIVE
                                && send.target().equals(node.address))
                        .hasSizeGreaterThan(1));
    }

    @Test
    void skipsJoinAnnouncementsDuringMassJoin() {
        List<VirtualCluster.Node> nodes = startLongBefore(50);
        for (int port = 51; port <= 70; port++) {
            nodes.add(start(port, 1));
        }
        cluster.run(Duration.ofMillis(300));

        VirtualCluster.Node last = start(71, 1);
        cluster.run(Duration.ofMillis(350));

        assertThat(last.effects)
                .filteredOn(effect -> effect instanceof Effect.Send send && send.type() == EngineStats.DatagramType.SYN)
                .hasSizeLessThan(30);
        cluster.runUntil(() -> nodes.stream().allMatch(node -> node.live().size() == 71), Duration.ofSeconds(3));
    }

    @Test
    void tenRoundsComeTenTimesAsFast() {
        VirtualCluster.Node node = start(1);

        cluster.run(Duration.ofMillis(950));
        assertThat(rounds(node)).isEqualTo(10);
        cluster.run(Duration.ofSeconds(5));
        assertThat(rounds(node)).isEqualTo(15);
    }

    private static long heartbeat(VirtualCluster.Node node) {
        return node.with(access -> access.node(access.self())).orElseThrow().heartbeat();
    }

    private static long rounds(VirtualCluster.Node node) {
        return node.with(ClusterAccess::stats).rounds();
    }

    @ParameterizedTest
    @EnumSource
    void sendsOneSynInReturnPerRoundInTheInitiatorsVersion(ProtocolVersion version) {
        VirtualCluster.Node node =
                cluster.start("a", 1, 1, Map.of(), s -> quick(s).gossipInterval(Duration.ofHours(1)));
        VirtualCluster.Node peer = cluster.start("b", 1, 2, Map.of(), s -> s.protocolVersion(version), 1);
        peer.stop();

        peer.handle(new Input.RoundDue());
        peer.handle(new Input.GossipRequested(node.address));
        cluster.run(Duration.ofMillis(5));

        assertThat(node.effects)
                .filteredOn(effect -> effect instanceof Effect.Send send
                        && send.type() == EngineStats.DatagramType.SYN
                        && send.target().equals(peer.address))
                .singleElement()
                .satisfies(effect ->
                        assertThat(((Effect.Send) effect).datagram()[2]).isEqualTo((byte) version.code()));
    }

    @Test
    void oneHeartbeatIncreaseMakesMemberLiveButNotTrusted() {
        VirtualCluster.Node node = start(1);
        VirtualCluster.ScriptedPeer peer = cluster.scriptedPeer(9);
        NodeIdentity self = peer.identity("peer", 1);
        NodeIdentity named = new NodeIdentity("named", 1, VirtualCluster.address(77));

        peer.syn(node, VirtualCluster.entry(self, 1));
        assertThat(node.live()).containsExactly("n101");
        peer.send(node, new Message.SynAck(Digest.of(List.of(VirtualCluster.entry(self, 2))), Delta.EMPTY));
        assertThat(node.live()).containsExactly("n101", "peer");

        peer.syn(node, VirtualCluster.entry(named, 5));
        assertThat(node.snapshot().members())
                .as("not admitted on the word of an unverified member")
                .hasSize(2);
        peer.syn(node, VirtualCluster.entry(self, 3));
        peer.syn(node, VirtualCluster.entry(named, 5));
        assertThat(node.snapshot().members()).hasSize(3);
    }

    @Test
    void referenceModeHasNoQuickStart() {
        VirtualCluster.Node node = cluster.start(
                "a", 1, 1, Map.of(), s -> quick(s).detector(DetectorSettings.DEFAULT.with(DetectorRule.REFERENCE)));
        VirtualCluster.ScriptedPeer peer = cluster.scriptedPeer(9);

        peer.syn(node, VirtualCluster.entry(peer.identity("peer", 1), 1));
        peer.syn(node, VirtualCluster.entry(peer.identity("peer", 1), 2));
        cluster.run(Duration.ofSeconds(2));

        assertThat(node.live()).containsExactly("a");
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a truncated response is followed by an immediate request. */
class CatchUpTest {
    private static final Duration WITHIN_A_ROUND = Duration.ofMillis(1);

    private final VirtualCluster cluster = new VirtualCluster(1);

    @Test
    void fetchesMoreThanADatagramHoldsWithinOneRound() {
        Map<String, String> keys = new HashMap<>();
        for (int i = 0; i < 5_000; i++) {
            keys.put("key-" + i, "v".repeat(100) + i);
        }
        VirtualCluster.Node owner = cluster.start("a", 1, 1, keys, b -> b.replyLimitBytes(0));
        VirtualCluster.Node joiner = cluster.start("b", 1, 2, Map.of(), b -> b.maxDatagramBytes(16_000), 1);

        cluster.runUntil(() -> fetched(joiner, owner) == keys.size(), Duration.ofSeconds(5));

        assertThat(rounds(joiner)).as("rounds of the joining member").isEqualTo(1);
    }

    @Test
    void sendsNoFollowUpAfterResponseWithoutNewEntries() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 9);
        cluster.run(WITHIN_A_ROUND);

        seed.send(node, new Message.SynAck(shows(seed, 100), Delta.EMPTY));

        assertThat(syns(node)).isEqualTo(1);
    }

    @Test
    void sendsNoFollowUpWhenPeerHasNoMoreData() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 9);
        cluster.run(WITHIN_A_ROUND);

        seed.send(node, answer(seed, 1, 1));

        assertThat(syns(node)).isEqualTo(1);
    }

    @Test
    void sendsOneFollowUpPerSolicitedResponse() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 9);
        cluster.run(WITHIN_A_ROUND);

        seed.send(node, answer(seed, 1, 100));
        assertThat(syns(node)).isEqualTo(2);

        seed.send(node, answer(seed, 2, 100));
        assertThat(syns(node)).isEqualTo(3);
    }

    @Test
    void sendsNoFollowUpAfterUnsolicitedResponse() {
        VirtualCluster.ScriptedPeer peer = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start("a", 1, 1);
        cluster.run(WITHIN_A_ROUND);
        node.handle(new Input.SeedNodesResolved(java.util.Set.of(VirtualCluster.address(9))));

        peer.send(node, answer(peer, 1, 100));

        assertThat(syns(node)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"65507, 64", "1232, 3392"})
    void limitsFollowUpBytesPerRound(int datagramBytes, int times) {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        VirtualCluster.Node node = cluster.start(
                "a", 1, 1, Map.of(), b -> b.gossipInterval(Duration.ofHours(1)).maxDatagramBytes(datagramBytes), 9);
        cluster.run(WITHIN_A_ROUND);

        for (int version = 1; version <= 2 * times; version++) {
            seed.send(node, answer(seed, version, 10_000));
        }

        assertThat(syns(node)).isEqualTo(1 + times);
    }

    private static Message.SynAck answer(VirtualCluster.ScriptedPeer from, long version, long shown) {
        KeyMutation mutation = new KeyMutation("key-" + version, "value", version, EntryStatus.SET);
        NodeDelta delta = new NodeDelta(identity(from), 0, version - 1, List.of(mutation), version);
        return new Message.SynAck(shows(from, shown), new Delta(List.of(delta)));
    }

    private static Digest shows(VirtualCluster.ScriptedPeer of, long maxVersion) {
        return Digest.of(List.of(new NodeDigest(identity(of), 5, 0, maxVersion)));
    }

    private static NodeIdentity identity(VirtualCluster.ScriptedPeer of) {
        return of.identity("seed", 1);
    }

    private static int fetched(VirtualCluster.Node by, VirtualCluster.Node of) {
        return by.with(state -> state.keys(of.identity(), "")).size();
    }

    private static long rounds(VirtualCluster.Node node) {
        return node.with(ClusterAccess::stats).rounds();
    }

    private static long syns(VirtualCluster.Node node) {
        return node.effects.stream()
                .filter(effect -> effect instanceof Effect.Send send && send.type() == EngineStats.DatagramType.SYN)
                .count();
    }
}

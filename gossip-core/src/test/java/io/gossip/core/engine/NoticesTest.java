/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests that notices report each change once, and are rate-limited during a flood. */
class NoticesTest {
    private final VirtualCluster cluster = new VirtualCluster(7);

    @Test
    void reportsStateLimitOnceUntilCapacityIsFreed() {
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.maxStateBytes(1 << 20));
        VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(node, 9, "peer");

        peer.ack(node, large(peer, 0, 13));
        cluster.run(VirtualCluster.INTERVAL);
        for (int round = 0; round < 5; round++) {
            peer.syn(node, VirtualCluster.entry(peer.identity("peer", 1), 4 + round)); // a dead member would be evicted
            peer.ack(node, large(peer, 13, 18));
            cluster.run(VirtualCluster.INTERVAL);
        }

        EngineStats stats = node.with(ClusterAccess::stats);
        assertThat(stats.count(EngineCounter.STATE_CAPPED)).isEqualTo(5);
        assertThat(stats.count(EngineCounter.NODE_DELTAS_IGNORED)).isZero();
        Map<EngineCounter, Long> counters = node.with(ClusterAccess::counters);
        assertThat(counters)
                .containsOnlyKeys(EngineCounter.values())
                .containsEntry(EngineCounter.STATE_CAPPED, 5L)
                .containsEntry(EngineCounter.NODE_DELTAS_IGNORED, 0L);
        assertThat(notices(node, Effect.Notice.Kind.STATE_CAPPED))
                .singleElement()
                .asString()
                .contains("max-state-bytes", "peer");

        List<KeyMutation> deletions = LongStream.rangeClosed(14, 18)
                .mapToObj(key -> new KeyMutation("k" + key, "", key + 5, EntryStatus.TOMBSTONE))
                .toList();
        peer.ack(node, new NodeDelta(peer.identity("peer", 1), 0, 17, deletions, 23));
        for (int heartbeat = 9; heartbeat < 11; heartbeat++) {
            peer.syn(node, VirtualCluster.entry(peer.identity("peer", 1), heartbeat));
            cluster.run(VirtualCluster.INTERVAL);
        }
        peer.ack(node, large(peer, 23, 28));
        assertThat(notices(node, Effect.Notice.Kind.STATE_CAPPED)).hasSize(2);
    }

    @Test
    void reportsOversizedEntriesOncePerMember() {
        VirtualCluster.Node small = cluster.start("small", 1, 1, Map.of(), b -> b.maxDatagramBytes(1_232));
        VirtualCluster.Node owner = cluster.start("owner", 1, 2, Map.of("fits", "x".repeat(1_100)), b -> b, 1);
        VirtualCluster.Node usual = cluster.start("usual", 3, 1);

        for (int signs = 400; signs < 403; signs++) {
            String value = "€".repeat(signs);
            owner.with(access -> access.set("long", value));
            cluster.run(VirtualCluster.INTERVAL.multipliedBy(10));
        }

        assertThat(notices(small, Effect.Notice.Kind.ENTRY_TOO_LONG))
                .singleElement()
                .asString()
                .contains("key 'long' of owner", "max-datagram");
        assertThat(notices(usual, Effect.Notice.Kind.ENTRY_TOO_LONG)).isEmpty();
    }

    @Test
    void omitsSessionKeyFromNotice() {
        VirtualCluster.Node small = cluster.start("small", 1, 1, Map.of(), b -> b.maxDatagramBytes(1_232));
        VirtualCluster.Node owner = cluster.start("owner", 2, 1);

        owner.with(access -> access.setReserved("gossip:map/8/sessions/s4711", Optional.of("x".repeat(2_000))));
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(10));

        assertThat(notices(small, Effect.Notice.Kind.ENTRY_TOO_LONG))
                .singleElement()
                .asString()
                .contains("shared map")
                .doesNotContain("4711");
    }

    @Test
    void overwritesNeedNoCapacity() {
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.maxStateBytes(1 << 20));
        VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(node, 9, "peer");

        for (int i = 0; i < 5; i++) {
            long before = 8L * i;
            List<KeyMutation> same = raised(large(peer, 0, 8).mutations(), before);
            peer.ack(node, new NodeDelta(peer.identity("peer", 1), 0, before, same, before + 8));
        }

        EngineStats stats = node.with(ClusterAccess::stats);
        assertThat(stats.count(EngineCounter.DELTA_ENTRIES_APPLIED)).isEqualTo(40);
        assertThat(stats.count(EngineCounter.STATE_CAPPED)).isZero();
    }

    @Test
    void emitsFiveNoticesPerMinuteAndMarksTheLast() {
        VirtualCluster.Node node = cluster.start("a", 1);
        for (int port = 100; port < 400; port++) {
            sendSynOfOtherCluster(node, port);
        }

        assertThat(notices(node, Effect.Notice.Kind.BAD_CLUSTER)).hasSize(5);
        assertThat(notices(node, Effect.Notice.Kind.BAD_CLUSTER).get(3)).doesNotContain("only counted");
        assertThat(notices(node, Effect.Notice.Kind.BAD_CLUSTER).get(4)).contains("only counted");
        assertThat(node.with(ClusterAccess::stats).count(EngineCounter.NOTICES_WITHHELD))
                .isEqualTo(295);

        cluster.run(Duration.ofSeconds(61));
        sendSynOfOtherCluster(node, 500);
        assertThat(notices(node, Effect.Notice.Kind.BAD_CLUSTER)).hasSize(6);
    }

    @Test
    void limitsEachKindOfNoticeSeparately() {
        VirtualCluster.Node node = cluster.start("a", 1);
        for (int port = 100; port < 120; port++) {
            sendSynOfOtherCluster(node, port);
        }

        for (int port : new int[] {9, 10}) {
            VirtualCluster.ScriptedPeer twin = cluster.scriptedPeer(port);
            twin.syn(node, entry(twin.identity("twin", 1), 1));
        }

        assertThat(notices(node, Effect.Notice.Kind.DUPLICATE_GENERATION)).hasSize(1);
    }

    @Test
    void replacesAtMostTwentyUnverifiedMembersPerSecond() {
        VirtualCluster.Node node = cluster.start("a", 1, 1, Map.of(), b -> b.maxMembers(40));
        long begin = cluster.nowNanos;
        int port = 1_000;
        while (cluster.nowNanos - begin < Duration.ofSeconds(4).toNanos()) {
            VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(port);
            sender.syn(node, entry(sender.identity("x" + port, 1), 1));
            port++;
        }

        long joined = node.events.stream()
                .filter(e -> e instanceof ClusterEvent.MemberJoined)
                .count();
        assertThat(joined).isBetween(10L + 4 * 20 - 5, 10L + 20 + 4 * 20 + 5);
        assertThat(node.with(ClusterAccess::stats).count(EngineCounter.MEMBERS_CAPPED))
                .isGreaterThan(1_000);
    }

    private void sendSynOfOtherCluster(VirtualCluster.Node node, int port) {
        cluster.scriptedPeer(port).send(node, new Message.Syn(Digest.of(List.of()), "foreign"));
    }

    private static List<String> notices(VirtualCluster.Node node, Effect.Notice.Kind kind) {
        return node.effects.stream()
                .filter(e -> e instanceof Effect.Notice n && n.kind() == kind)
                .map(e -> ((Effect.Notice) e).text())
                .toList();
    }

    private static List<KeyMutation> raised(List<KeyMutation> mutations, long by) {
        return mutations.stream()
                .map(it -> new KeyMutation(it.key(), it.value(), it.version() + by, it.status()))
                .toList();
    }

    private static NodeDelta large(VirtualCluster.ScriptedPeer owner, long from, long to) {
        List<KeyMutation> mutations = LongStream.rangeClosed(from + 1, to)
                .mapToObj(version -> new KeyMutation("k" + version, "x".repeat(60_000), version, EntryStatus.SET))
                .toList();
        return new NodeDelta(owner.identity("peer", 1), 0, from, mutations, to);
    }
}

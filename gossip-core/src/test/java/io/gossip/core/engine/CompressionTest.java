/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.internal.encoding.Compression.DEFLATE;
import static io.gossip.core.internal.encoding.Compression.NONE;
import static io.gossip.core.internal.encoding.Compression.ZSTD;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.wire.DatagramDissector;
import io.gossip.core.internal.wire.Dissection;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each peer gets a compression that it reads, and that current members never need zstd among themselves. */
class CompressionTest {
    private static final String LARGE = "tea ".repeat(1_250);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final VirtualCluster cluster = new VirtualCluster(4711);

    private Node current(int port, long generation, Map<String, String> keys) {
        return announcing(port, generation, keys, Capabilities.ofNode("push,receipts"));
    }

    private Node withoutDeflate(int port, long generation) {
        return announcing(port, generation, Map.of(), "push,receipts,resume,archive,ages,items");
    }

    private Node announcing(int port, long generation, Map<String, String> keys, String capabilities) {
        Node node = cluster.start(
                "n" + port,
                generation,
                port,
                keys,
                settings -> settings.protocolVersion(ProtocolChoice.AUTO)
                        .pushPause(Duration.ofMillis(20))
                        .quickStart(true),
                1);
        node.with(access -> access.setReserved(ReservedKeys.CAN, Optional.of(capabilities)));
        node.with(access -> access.setReserved(ReservedKeys.PROTOCOL, Optional.of(ProtocolVersion.codes())));
        return node;
    }

    /** Returns keys whose values hardly compress. */
    private static Map<String, String> keys(int count) {
        return keys(count, '~');
    }

    /** Returns keys with values of 1,000 random characters, from the exclamation mark to before {@code bound}. */
    private static Map<String, String> keys(int count, char bound) {
        Random random = new Random(1);
        Map<String, String> keys = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            keys.put("key-" + i, new String(random.ints(1_000, '!', bound).toArray(), 0, 1_000));
        }
        return keys;
    }

    private static Stream<Compression> blocksOf(Effect.Send send) {
        var anatomy = (Dissection.Anatomy) new DatagramDissector(1 << 24).dissect(send.datagram());
        return Stream.concat(
                        Stream.ofNullable(anatomy.digest()).flatMap(digest -> Stream.ofNullable(digest.stream())),
                        Stream.ofNullable(anatomy.delta()).map(Dissection.DeltaPart::stream))
                .flatMap(stream -> stream.blocks().stream())
                .map(Dissection.Block::compression);
    }

    private static List<Compression> blocks(Node from, Node to) {
        return from.sent().stream()
                .filter(send -> send.target().equals(to.address))
                .flatMap(CompressionTest::blocksOf)
                .toList();
    }

    private void exchangeLargeValue(Node from, Node to, String key) {
        from.with(access -> access.set(key, LARGE));
        cluster.runUntil(() -> LARGE.equals(to.valueOf(from, key)), LIMIT);
    }

    @Test
    void aJoiningMemberGetsOnlyItsFirstResponsesUncompressed() {
        Node seed = current(1, 1, keys(1_000, '%'));
        Node joiner = current(2, 1, Map.of());

        cluster.runUntil(() -> joiner.valueOf(seed, "key-999") != null, LIMIT);

        assertThat(blocks(seed, joiner))
                .doesNotContain(ZSTD)
                .filteredOn(DEFLATE::equals)
                .hasSizeGreaterThan(45); // of 62 for the whole state
    }

    @Test
    void aDeltaIsNotCompressedAfterABlockThatHardlyShrinks() {
        Node seed = current(1, 1, keys(1_000));
        Node joiner = current(2, 1, Map.of());

        cluster.runUntil(() -> joiner.valueOf(seed, "key-999") != null, LIMIT);

        assertThat(seed.sent())
                .map(send -> blocksOf(send).toList())
                .contains(List.of(DEFLATE, NONE, NONE, NONE, NONE))
                .noneMatch(blocks -> blocks.lastIndexOf(DEFLATE) > 0);
    }

    @Test
    void aMemberWithoutTheCapabilityGetsZstd() {
        Node seed = current(1, 1, Map.of());
        Node older = withoutDeflate(2, 1);
        cluster.run(Duration.ofSeconds(1));

        exchangeLargeValue(seed, older, "large");

        assertThat(blocks(seed, older)).contains(ZSTD).doesNotContain(DEFLATE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aMemberThatAnnouncesNothingGetsZstd(int ownKeys) {
        Node seed = current(1, 1, keys(1_000));
        Node rust = cluster.start("rust", 1, 2, keys(ownKeys), settings -> settings, 1);

        cluster.runUntil(() -> rust.valueOf(seed, "key-999") != null, LIMIT);

        assertThat(blocks(seed, rust))
                .doesNotContain(DEFLATE)
                .filteredOn(ZSTD::equals)
                .hasSizeGreaterThan(45);
    }

    @Test
    void aCurrentMemberWhoseCapabilitiesAreLateGetsNeitherZstdNorAProbeForV1() {
        cluster.carries = bytes -> bytes < 1_000; // the capabilities follow the initial keys, which cannot arrive
        Node seed = current(1, 1, Map.of("large", LARGE));
        Node late = current(2, 1, keys(3));

        cluster.run(Duration.ofSeconds(10));

        assertThat(seed.live()).contains("n2");
        assertThat(seed.valueOf(late, ReservedKeys.CAN)).isNull();
        assertThat(blocks(seed, late)).containsOnly(NONE);
        assertThat(seed.sent()).noneMatch(send -> send.datagram()[2] == ProtocolVersion.V1.code());
    }

    @Test
    void aCurrentMemberWhoseKeysWereDroppedAtTheStateLimitGetsNoZstd() {
        Node full = current(2, 1, keys(1_100));
        full.reconfigure(settings -> settings.maxStateBytes(1 << 20));
        VirtualCluster.ScriptedPeer peer = cluster.scriptedPeer(1);
        NodeIdentity identity = peer.identity("n1", 1);
        NodeDigest notYetLive = new NodeDigest(identity, 1, 0, 3);
        List<KeyMutation> state = List.of(
                new KeyMutation("large", LARGE, 1, EntryStatus.SET),
                new KeyMutation(ReservedKeys.CAN, Capabilities.ofNode(""), 2, EntryStatus.SET),
                new KeyMutation(ReservedKeys.PROTOCOL, ProtocolVersion.codes(), 3, EntryStatus.SET));

        peer.syn(full, notYetLive);
        peer.ack(full, new NodeDelta(identity, 0, 0, state, 3));
        full.effects.clear();
        peer.syn(full, notYetLive);

        assertThat(full.sent().stream().flatMap(CompressionTest::blocksOf)).containsOnly(NONE);
    }

    /** The generation 1 is that of a process whose clock was set back. */
    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aRollbackInPlaceEndsDeflateAndAnotherUpgradeRestoresIt(long generation) {
        Node seed = current(1, 1, Map.of());
        Node upgraded = current(2, 2, Map.of());
        cluster.run(Duration.ofSeconds(1));
        exchangeLargeValue(seed, upgraded, "before");
        assertThat(blocks(seed, upgraded)).contains(DEFLATE);

        upgraded.stop();
        Node older = withoutDeflate(2, generation);
        seed.effects.clear();
        if (generation == 1) { // only its heartbeats show that it is the one that runs
            cluster.runUntil(() -> seed.with(ClusterAccess::liveNodes).contains(older.identity()), LIMIT);
            seed.effects.clear();
        }
        cluster.runUntil(() -> seed.valueOf(older, ReservedKeys.CAN) != null, LIMIT);
        exchangeLargeValue(seed, older, "after");
        assertThat(blocks(seed, older)).isNotEmpty().doesNotContain(DEFLATE);

        cluster.run(LIMIT);
        older.stop();
        Node again = current(2, 4, Map.of());
        cluster.run(LIMIT);
        seed.effects.clear();
        exchangeLargeValue(seed, again, "again");
        assertThat(blocks(seed, again)).contains(DEFLATE).doesNotContain(ZSTD);
    }

    @Test
    void aBulkPushIsCompressedForEachReceiver() {
        List<Node> current = new ArrayList<>();
        List<Node> older = new ArrayList<>();
        for (int port = 1; port < 30; port += 2) {
            current.add(current(port, 1, Map.of()));
            older.add(withoutDeflate(port + 1, 1));
        }
        cluster.run(Duration.ofSeconds(3));
        current.forEach(node -> node.effects.clear());

        current.forEach(node -> node.with(access -> access.set("news", "tea ".repeat(100))));
        older.forEach(node -> node.with(access -> access.set("news", "tea ".repeat(100))));
        cluster.run(Duration.ofMillis(300));

        assertThat(pushedBlocks(current, current)).contains(DEFLATE).doesNotContain(ZSTD);
        assertThat(pushedBlocks(current, older)).contains(ZSTD).doesNotContain(DEFLATE);
    }

    private static Stream<Compression> pushedBlocks(List<Node> from, List<Node> to) {
        return from.stream()
                .flatMap(node -> node.sent().stream())
                .filter(send -> send.purpose() == Effect.Purpose.PUSH
                        && to.stream().anyMatch(node -> node.address.equals(send.target())))
                .flatMap(CompressionTest::blocksOf);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import io.gossip.core.engine.EngineCounter;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.DecodeError;
import io.gossip.testkit.Waiting;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that malicious input to a Java member does not propagate to Rust members. */
@WithRust
@Timeout(600)
class MaliciousInputTest {
    private static final int BOMBS = 30;
    private static final int INVENTIONS = 100_000;
    private static final int INVENTIONS_PER_SYN = 800; // as many as fit in a V0 datagram

    @ParameterizedTest
    @EnumSource
    void doesNotPropagateKeyThatCrashesRustMembers(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(steady("java", variant));
        RustPeer rust = cluster.rust(steady("rust", variant).seedNode(java));
        InteropCluster.awaitAllLive(java, rust);
        FakeMember fake = FakeMember.liveAt(java, variant);
        cluster.onClose(fake::close);
        Waiting.untilPasses(TIMEOUT, () -> assertThat(rust.view().members()).containsKey(fake.identity()));

        List<KeyMutation> keys = List.of(
                new KeyMutation("harmless", "1", 1, EntryStatus.SET),
                new KeyMutation("\u00e9", "crashes chitchat", 2, EntryStatus.SET),
                new KeyMutation("\ud83d\ude00", "this one too", 3, EntryStatus.DELETE_AFTER_TTL));
        fake.socket().ack(java.address(), new NodeDelta(fake.identity(), 0, 0, keys, 3));

        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(java.view().valueOf(fake.identity(), "\u00e9")).isNotNull());
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(rust.view().valueOf(fake.identity(), "harmless"))
                        .isEqualTo("1"));
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(java.stats().count(EngineCounter.HARMFUL_KEYS_HELD))
                        .isGreaterThanOrEqualTo(2));
        long later = java.stats().rounds() + 10;
        Waiting.untilPasses(TIMEOUT, () -> assertThat(java.stats().rounds()).isGreaterThan(later));
        assertThat(rust.isAlive()).isTrue();
        assertThat(rust.view().of(fake.identity()).entries()).containsOnlyKeys("harmless");
        assertKeysStillFlow(java, rust);
    }

    @ParameterizedTest
    @EnumSource
    void aHundredThousandInventedMembersDoNotReachRustMembers(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(steady("java", variant));
        RustPeer rust = cluster.rust(steady("rust", variant).seedNode(java));
        InteropCluster.awaitAllLive(java, rust);
        RawGossipSocket outsider = new RawGossipSocket(variant);
        cluster.onClose(outsider::close);

        for (int first = 0; first < INVENTIONS; first += INVENTIONS_PER_SYN) {
            outsider.synAnswered(java.address(), inventions(first, variant));
        }

        assertThat(java.stats().hearsay()).isEqualTo(10_000);
        InteropCluster.assertAllLive(java, rust);
        assertKeysStillFlow(java, rust);
        for (RunningMember peer : List.of(java, rust)) {
            assertThat(peer.view().members()).containsOnlyKeys(java.identity(), rust.identity());
        }
    }

    /** Returns options with which a machine stall causes no false positive. */
    private static PeerOptions steady(String nodeId, NetworkVariant variant) {
        return new PeerOptions(nodeId, variant).phiThreshold(1_000);
    }

    private static List<NodeDigest> inventions(int first, NetworkVariant variant) {
        return IntStream.range(first, first + INVENTIONS_PER_SYN)
                .mapToObj(i -> {
                    // No test socket gets these ports. A member whose address is that of the sender would not count as
                    // invented.
                    GossipAddress address = GossipAddress.parse(variant.host + ":" + (1 + i % 1_000));
                    return new NodeDigest(new NodeIdentity("invented" + i, 1, address), 7, 0, 5);
                })
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void rejectsDecompressionBombs(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(steady("java", variant));
        RustPeer rust = cluster.rust(steady("rust", variant).seedNode(java));
        InteropCluster.awaitAllLive(java, rust);
        RawGossipSocket outsider = new RawGossipSocket(variant);
        cluster.onClose(outsider::close);

        for (int i = 0; i < BOMBS; i++) {
            int type = i % 3;
            outsider.send(bomb(type), java.address());
            long sent = i + 1L;
            Waiting.untilPasses(
                    TIMEOUT,
                    () -> assertThat(java.stats().refused()).isEqualTo(Map.of(DecodeError.STREAM_TOO_LARGE, sent)));
        }

        InteropCluster.assertAllLive(java, rust);
        assertKeysStillFlow(java, rust);
    }

    // Builds a V1 SYN, SYN-ACK or ACK of at most 65,507 bytes whose stream decompresses to almost 200 MB.
    private static byte[] bomb(int type) {
        byte[] block = Zstd.compress(new byte[65_535]);
        ByteBuffer datagram = ByteBuffer.allocate(65_507).order(ByteOrder.LITTLE_ENDIAN);
        datagram.put(new byte[] {0x53, (byte) 0xb0, 1, (byte) type});
        while (datagram.remaining() > block.length + 3) {
            datagram.put((byte) 1).putShort((short) block.length).put(block);
        }
        datagram.put((byte) 0);
        return Arrays.copyOf(datagram.array(), datagram.position());
    }

    @ParameterizedTest
    @EnumSource
    void rustMemberJoinsWhileUnverifiedSenderExhaustsReplyLimit(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(steady("java", variant).replyLimitBytes(65_536));
        RustPeer rust = cluster.rust(steady("rust", variant).seedNode(java));
        InteropCluster.awaitAllLive(java, rust);
        java.fill("k", 100, 2_000);
        floodWithEmptySyns(java, variant, cluster);
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(java.stats().count(EngineCounter.REPLIES_LIMITED))
                        .isGreaterThan(100));

        RustPeer joiner = cluster.rust(steady("joiner", variant).seedNode(java));
        InteropCluster.awaitAllLive(java, rust, joiner);
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(joiner.fingerprintOf(java.identity())).isEqualTo(java.fingerprintOf(java.identity())));
    }

    private static void floodWithEmptySyns(RunningMember target, NetworkVariant variant, InteropCluster cluster) {
        RawGossipSocket outsider = new RawGossipSocket(variant);
        ScheduledExecutorService flood = Executors.newSingleThreadScheduledExecutor();
        Future<?> flooding =
                flood.scheduleAtFixedRate(() -> outsider.syn(target.address(), List.of()), 0, 1, TimeUnit.MILLISECONDS);
        cluster.onClose(() -> {
            flooding.cancel(false);
            flood.shutdownNow();
            outsider.close();
        });
    }

    private static void assertKeysStillFlow(JavaPeer java, RustPeer rust) {
        java.set("after", "Java");
        rust.set("after", "Rust");
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(rust.view().valueOf(java.identity(), "after")).isEqualTo("Java"));
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(java.view().valueOf(rust.identity(), "after")).isEqualTo("Rust"));
        assertThat(rust.isAlive()).isTrue();
    }
}

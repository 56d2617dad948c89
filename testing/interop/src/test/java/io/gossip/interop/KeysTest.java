/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.state.EntryStatus;
import io.gossip.testkit.Waiting;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@WithRust
@Timeout(600)
@SuppressWarnings("ReferenceEquality") // each member has one instance
class KeysTest {
    private static final Map<String, String> TEXTS = texts();

    @ParameterizedTest
    @EnumSource
    void replicatesWritesAndDeletesInBothDirections(NetworkVariant variant, InteropCluster cluster) {
        RunningMember java = cluster.java(new PeerOptions("java", variant));
        RunningMember rust = cluster.rust(new PeerOptions("rust", variant).seedNode(java));

        for (RunningMember writer : List.of(java, rust)) {
            RunningMember reader = writer == java ? rust : java;
            writer.set("key", "first");
            Waiting.untilPasses(TIMEOUT, () -> assertValue(reader, writer, "key", "first"));
            writer.set("key", "second");
            Waiting.untilPasses(TIMEOUT, () -> assertValue(reader, writer, "key", "second"));
            writer.delete("key");
            Waiting.untilPasses(TIMEOUT, () -> assertStatus(reader, writer, "key", EntryStatus.TOMBSTONE));
            writer.set("key", "third");
            Waiting.untilPasses(TIMEOUT, () -> assertValue(reader, writer, "key", "third"));

            assertThat(reader.view().of(writer.identity()).entries())
                    .isEqualTo(writer.view().of(writer.identity()).entries());
            assertThat(reader.view().of(writer.identity()).maxVersion()).isEqualTo(4);
        }
    }

    @ParameterizedTest
    @EnumSource
    void keysWithTtlAreVisibleUntilTheyExpire(NetworkVariant variant, InteropCluster cluster) {
        Duration grace = Duration.ofSeconds(5);
        VirtualNetwork network = new VirtualNetwork(cluster, Duration.ofMillis(100));
        List<VirtualMember> members = List.of(
                network.java(new PeerOptions("java", variant).tombstoneGrace(grace)),
                network.rust(new PeerOptions("rust", variant).tombstoneGrace(grace)));
        network.run(10);
        network.assertAllLive();

        for (VirtualMember writer : members) {
            writer.set("marked", "later");
            writer.setWithTtl("short", "lived");
            writer.deleteAfterTtl("marked");
            writer.set("plain", "stays");
        }
        network.run(45);

        for (VirtualMember writer : members) {
            for (VirtualMember reader : members) {
                assertStatus(reader, writer, "short", EntryStatus.DELETE_AFTER_TTL);
                assertStatus(reader, writer, "marked", EntryStatus.DELETE_AFTER_TTL);
                assertValue(reader, writer, "short", "lived");
                assertValue(reader, writer, "marked", "later");
            }
        }
        network.run(15);
        for (VirtualMember writer : members) {
            for (VirtualMember reader : members) {
                assertThat(reader.view().of(writer.identity()).entries())
                        .as("%s at %s", writer, reader)
                        .containsOnlyKeys("plain");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void anyTextArrivesUnchanged(NetworkVariant variant, InteropCluster cluster) {
        RunningMember java = cluster.java(new PeerOptions("java", variant));
        RunningMember rust = cluster.rust(new PeerOptions("rust", variant).seedNode(java));

        for (RunningMember writer : List.of(java, rust)) {
            RunningMember reader = writer == java ? rust : java;
            TEXTS.forEach(writer::set);

            Waiting.untilPasses(
                    TIMEOUT,
                    () -> assertThat(reader.fingerprintOf(writer.identity()))
                            .isEqualTo(writer.fingerprintOf(writer.identity())));
            ObservedCluster view = reader.view();
            TEXTS.forEach((key, value) ->
                    assertThat(view.valueOf(writer.identity(), key)).isEqualTo(value));
        }
    }

    @ParameterizedTest
    @EnumSource
    void twoMegabytesOfKeysGoBothWays(NetworkVariant variant, InteropCluster cluster) {
        RunningMember java = cluster.java(new PeerOptions("java", variant));
        // Seed nodes that do not know each other stay separate if both late members reach the same one first.
        RunningMember rust = cluster.rust(new PeerOptions("rust", variant).seedNode(java));
        java.fill("k", 1_000, 2_000);
        rust.fill("k", 1_000, 2_000);
        RunningMember lateJava = cluster.java(
                new PeerOptions("late-java", variant).seedNode(java).seedNode(rust));
        RunningMember lateRust = cluster.rust(
                new PeerOptions("late-rust", variant).seedNode(java).seedNode(rust));

        for (RunningMember writer : List.of(java, rust)) {
            StateFingerprint written = writer.fingerprintOf(writer.identity());
            assertThat(written.keys())
                    .as("including the capability keys of a Java member")
                    .isEqualTo(writer == java ? 1_002 : 1_000);
            for (RunningMember reader : List.of(java, rust, lateJava, lateRust)) {
                Waiting.untilPasses(
                        TIMEOUT,
                        () -> assertThat(reader.fingerprintOf(writer.identity()))
                                .as("%s at %s", writer, reader)
                                .isEqualTo(written));
            }
        }
    }

    private static Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put("", "empty key");
        texts.put("empty value", "");
        texts.put("a=b\n\t\"\\", "line\r\nbreaks, \"quotes\" and \\ and \0 and \u007f");
        texts.put("price-€", "Füße, ключ, 日本語, العربية, עברית");
        texts.put("z-\u00e9", "e\u0301 is not \u00e9");
        texts.put("z-\uff5e", "sorts before the next in UTF-8, after it in UTF-16");
        texts.put("z-\ud83d\ude00", "\ud83d\ude00\ud83d\udc69\u200d\ud83d\udcbb\udbff\udfff\ufeff");
        texts.put("z-long", "0123456789abcdef\u20ac".repeat(1_600));
        texts.put("long-" + "k".repeat(10_000), "long key");
        return texts;
    }

    private static void assertValue(InteropMember reader, InteropMember writer, String key, String value) {
        assertThat(reader.view().valueOf(writer.identity(), key))
                .as("%s of %s at %s", key, writer, reader)
                .isEqualTo(value);
    }

    private static void assertStatus(InteropMember reader, InteropMember writer, String key, EntryStatus status) {
        assertThat(Objects.requireNonNull(reader.view().entryOf(writer.identity(), key), key)
                        .status())
                .as("%s of %s at %s", key, writer, reader)
                .isEqualTo(status);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.EngineCounter;
import io.gossip.testkit.Waiting;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that tombstones are collected after the grace period, and that a member that missed one is reset. */
@WithRust
@Timeout(600)
class TombstoneCollectionTest {
    private static final Duration GRACE = Duration.ofSeconds(1);

    @ParameterizedTest
    @EnumSource
    void tombstonesAreCollectedOnAllMembersIncludingLateJoiners(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(member("java", variant));
        RustPeer rust = cluster.rust(member("rust", variant).seedNode(java));
        InteropCluster.awaitAllLive(java, rust);
        for (RunningMember writer : List.of(java, rust)) {
            writer.set("stays", "1");
            writer.set("goes", "2");
            writer.delete("goes");
        }
        for (RunningMember writer : List.of(java, rust)) {
            for (RunningMember reader : List.of(java, rust)) {
                Waiting.untilPasses(TIMEOUT, () -> assertCollected(writer, reader));
            }
        }

        JavaPeer lateJava = cluster.java(member("late-java", variant).seedNode(rust));
        RustPeer lateRust = cluster.rust(member("late-rust", variant).seedNode(java));

        for (RunningMember writer : List.of(java, rust)) {
            for (RunningMember reader : List.of(lateJava, lateRust)) {
                Waiting.untilPasses(TIMEOUT, () -> assertCollected(writer, reader));
            }
        }
    }

    private static void assertCollected(RunningMember writer, RunningMember reader) {
        ObservedCluster.NodeState known = reader.view().of(writer.identity());
        assertThat(known.entries()).as("%s at %s", writer, reader).containsOnlyKeys("stays");
        assertThat(known.maxVersion()).isEqualTo(3);
        assertThat(known.lastGcVersion()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void aRustMemberThatMissedADeletionIsReset(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(member("java", variant));
        RustPeer rust = cluster.rust(member("rust", variant).seedNode(java));

        assertResetAfterPause(java, rust);
    }

    @ParameterizedTest
    @EnumSource
    void aJavaMemberThatMissedADeletionIsReset(NetworkVariant variant, InteropCluster cluster) {
        RustPeer rust = cluster.rust(member("rust", variant));
        JavaPeer java = cluster.java(member("java", variant).seedNode(rust));

        assertResetAfterPause(rust, java);
        assertThat(java.stats().count(EngineCounter.RESETS)).isPositive();
    }

    private static void assertResetAfterPause(RunningMember writer, RunningMember paused) {
        InteropCluster.awaitAllLive(writer, paused);
        writer.set("stays", "1");
        writer.set("goes", "2");
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(paused.view().of(writer.identity()).entries()).containsOnlyKeys("stays", "goes"));

        paused.pause();
        // Wait first, because the response to the paused member's last datagram could carry the tombstone.
        long beat = writer.view().of(writer.identity()).heartbeat();
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(writer.view().of(writer.identity()).heartbeat())
                        .isGreaterThan(beat + 5));
        writer.delete("goes");
        writer.set("comes", "4");
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(writer.view().of(writer.identity()).lastGcVersion())
                        .isEqualTo(3));
        paused.resume();

        Waiting.untilPasses(TIMEOUT, () -> {
            ObservedCluster.NodeState known = paused.view().of(writer.identity());
            assertThat(known.entries()).containsOnlyKeys("stays", "comes");
            assertThat(known.lastGcVersion()).isEqualTo(3);
            assertThat(known.maxVersion()).isEqualTo(4);
        });
        InteropCluster.awaitAllLive(writer, paused);
    }

    private static PeerOptions member(String nodeId, NetworkVariant variant) {
        return new PeerOptions(nodeId, variant).tombstoneGrace(GRACE);
    }
}

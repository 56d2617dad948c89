/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.EngineCounter;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.testkit.Waiting;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@WithRust
@Timeout(600)
class ConvergenceTest {
    @ParameterizedTest
    @EnumSource
    void threeRustAndThreeJavaMembersConverge(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer first = cluster.java(slow("j1", variant));
        List<RunningMember> peers = List.of(
                first,
                cluster.rust(slow("r1", variant).seedNode(first)),
                cluster.java(slow("j2", variant).seedNode(first)),
                cluster.rust(slow("r2", variant).seedNode(first)),
                cluster.java(slow("j3", variant).seedNode(first)),
                cluster.rust(slow("r3", variant).seedNode(first)));

        Waiting.untilPasses(TIMEOUT, () -> {
            InteropCluster.assertAllLive(peers.toArray(RunningMember[]::new));
            for (RunningMember reader : peers) {
                ObservedCluster view = reader.view();
                for (RunningMember writer : peers) {
                    assertThat(view.valueOf(writer.identity(), "name"))
                            .as("%s of %s", "name", writer)
                            .isEqualTo(writer.nodeId());
                }
            }
        });
    }

    private static PeerOptions slow(String nodeId, NetworkVariant variant) {
        return new PeerOptions(nodeId, variant)
                .interval(Duration.ofMillis(400))
                .initialInterval(Duration.ofSeconds(1))
                .keyValue("name", nodeId);
    }

    @ParameterizedTest
    @CsvSource({"V0, V1", "V1, V0"})
    void membersWithDifferentProtocolVersionsConverge(
            ProtocolVersion java, ProtocolVersion rust, InteropCluster cluster) {
        RustPeer asked = cluster.rust(
                new PeerOptions("asked", NetworkVariant.V0_IPV4).protocol(rust).keyValue("from", "Rust"));
        JavaPeer opener = cluster.java(new PeerOptions("opener", NetworkVariant.V0_IPV4)
                .protocol(java)
                .keyValue("from", "Java")
                .seedNode(asked));
        RustPeer late = cluster.rust(
                new PeerOptions("late", NetworkVariant.V0_IPV4).protocol(rust).seedNode(opener));

        InteropCluster.awaitAllLive(asked, opener, late);

        Waiting.untilPasses(TIMEOUT, () -> {
            for (RunningMember peer : List.of(asked, opener, late)) {
                assertThat(peer.view().valueOf(asked.identity(), "from")).isEqualTo("Rust");
                assertThat(peer.view().valueOf(opener.identity(), "from")).isEqualTo("Java");
            }
        });
        assertThat(opener.stats().refused()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void rejectsMembersOfAnotherCluster(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(new PeerOptions("java", variant));
        RustPeer rust = cluster.rust(new PeerOptions("rust", variant).seedNode(java));
        InteropCluster.awaitAllLive(java, rust);

        RustPeer foreignRust = cluster.rust(
                new PeerOptions("foreign-rust", variant).clusterId("other").seedNode(java));
        JavaPeer foreignJava = cluster.java(
                new PeerOptions("foreign-java", variant).clusterId("other").seedNode(rust));

        // The Java member rejects the foreign Rust member, and the Rust member rejects the foreign Java member.
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(java.stats().count(EngineCounter.BAD_CLUSTERS)).isGreaterThan(5));
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(foreignJava.stats().count(EngineCounter.BAD_CLUSTERS))
                        .isGreaterThan(5));
        for (RunningMember alone : List.of(foreignRust, foreignJava)) {
            assertThat(alone.view().members()).containsOnlyKeys(alone.identity());
        }
        for (RunningMember together : List.of(java, rust)) {
            assertThat(together.view().members()).containsOnlyKeys(java.identity(), rust.identity());
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Pause;
import io.gossip.testkit.Waiting;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@WithRust
@Timeout(600)
class FailureTest {
    @ParameterizedTest
    @EnumSource
    void everyMemberSeesARustProcessKilled(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer first = cluster.java(new PeerOptions("j1", variant));
        JavaPeer second = cluster.java(new PeerOptions("j2", variant).seedNode(first));
        RustPeer survivor = cluster.rust(new PeerOptions("r1", variant).seedNode(first));
        RustPeer victim = cluster.rust(new PeerOptions("r2", variant).seedNode(first));
        InteropCluster.awaitAllLive(first, second, survivor, victim);

        victim.kill();

        assertSeenDead(victim.identity(), first, second, survivor);
        InteropCluster.awaitAllLive(first, second, survivor);
    }

    @ParameterizedTest
    @EnumSource
    void everyMemberSeesAJavaProcessKilled(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(new PeerOptions("j1", variant));
        RustPeer first = cluster.rust(new PeerOptions("r1", variant).seedNode(java));
        RustPeer second = cluster.rust(new PeerOptions("r2", variant).seedNode(java));
        JavaMemberProcess.Running victim = JavaMemberProcess.start("victim", variant, java);
        cluster.onClose(victim.process()::close);
        for (RunningMember peer : List.of(java, first, second)) {
            Waiting.untilPasses(TIMEOUT, () -> assertThat(peer.view().live()).contains(victim.identity()));
        }

        victim.process().kill();

        assertSeenDead(victim.identity(), java, first, second);
        assertThat(java.left()).isEmpty();
        InteropCluster.awaitAllLive(java, first, second);
    }

    @ParameterizedTest
    @EnumSource
    void restartedRustMemberReplacesPreviousGeneration(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(new PeerOptions("java", variant));
        RustPeer witness = cluster.rust(new PeerOptions("witness", variant).seedNode(java));
        RustPeer former =
                cluster.rust(new PeerOptions("rust", variant).seedNode(java).keyValue("life", "first"));
        InteropCluster.awaitAllLive(java, witness, former);
        former.set("old", "forgotten");

        former.kill();
        RustPeer successor = cluster.rust(new PeerOptions("rust", variant)
                .inPlaceOf(former)
                .generation(2)
                .seedNode(java)
                .keyValue("life", "second"));

        assertSucceeded(former, successor, java, witness);
    }

    @Test
    void aPausedJavaMemberStaysLiveForJavaAndReturnsForRust(InteropCluster cluster) {
        JavaPeer java = cluster.java(tolerant("java"));
        JavaPeer paused = cluster.java(tolerant("paused").seedNode(java));
        RustPeer rust = cluster.rust(tolerant("rust").seedNode(java));
        InteropCluster.awaitAllLive(java, paused, rust);
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(java.sees(paused, row -> row.announces(ReservedKeys.LIFE_LINE)))
                        .isTrue());

        paused.pause();
        assertSeenDead(paused.identity(), rust);
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(java.sees(paused, row -> row.pause() == Pause.LONG))
                        .isTrue());
        assertThat(java.view().live()).contains(paused.identity());
        paused.resume();
        InteropCluster.awaitAllLive(java, paused, rust);

        // Without a life line, a pause cannot be told from a loss.
        rust.pause();
        assertSeenDead(rust.identity(), java, paused);
        rust.resume();
        InteropCluster.awaitAllLive(java, paused, rust);
    }

    private static PeerOptions tolerant(String nodeId) {
        return new PeerOptions(nodeId, NetworkVariant.V0_IPV4)
                .interval(Duration.ofSeconds(1))
                .initialInterval(Duration.ofSeconds(1))
                .pauseTimeout(Duration.ofMinutes(10));
    }

    /** The Rust member has no seed node and is nobody's seed node, so only a probe can find it. */
    @Test
    void restartedRustMemberIsFoundByItsNodeId(InteropCluster cluster) {
        NetworkVariant variant = NetworkVariant.V0_IPV4;
        JavaPeer java = cluster.java(new PeerOptions("java", variant));
        RustPeer former = cluster.rust(new PeerOptions("rust", variant).seedNode(java));
        InteropCluster.awaitAllLive(java, former);
        former.kill();
        assertSeenDead(former.identity(), java);

        RustPeer successor = cluster.rust(
                new PeerOptions("rust", variant).inPlaceOf(former).generation(2).keyValue("life", "second"));

        assertSucceeded(former, successor, java);
        InteropCluster.awaitAllLive(java, successor);
    }

    @ParameterizedTest
    @EnumSource
    void restartedJavaMemberReplacesPreviousGeneration(NetworkVariant variant, InteropCluster cluster) {
        RustPeer rust = cluster.rust(new PeerOptions("rust", variant));
        JavaPeer witness = cluster.java(new PeerOptions("witness", variant).seedNode(rust));
        JavaPeer former =
                cluster.java(new PeerOptions("java", variant).seedNode(rust).keyValue("life", "first"));
        InteropCluster.awaitAllLive(rust, witness, former);
        former.set("old", "forgotten");

        former.kill();
        JavaPeer successor = cluster.java(new PeerOptions("java", variant)
                .inPlaceOf(former)
                .generation(2)
                .seedNode(rust)
                .keyValue("life", "second"));

        assertSucceeded(former, successor, rust, witness);
    }

    @ParameterizedTest
    @EnumSource
    void gracefulLeaveOfJavaMemberReachesAllMembers(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer stays = cluster.java(new PeerOptions("stays", variant));
        RustPeer rust = cluster.rust(new PeerOptions("rust", variant).seedNode(stays));
        JavaPeer leaves = cluster.java(new PeerOptions("leaves", variant).seedNode(stays));
        InteropCluster.awaitAllLive(stays, rust, leaves);
        rust.subscribe("gossip:");

        leaves.leave();

        Waiting.untilPasses(TIMEOUT, () -> assertThat(stays.left()).containsExactly(leaves.identity()));
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(rust.view().valueOf(leaves.identity(), "gossip:state"))
                        .isEqualTo("leaving"));
        assertThat(rust.events()).containsExactly(List.of("leaves", "state", "leaving"));
        assertSeenDead(leaves.identity(), stays, rust);
        InteropCluster.awaitAllLive(stays, rust);
    }

    private static void assertSeenDead(NodeIdentity victim, RunningMember... survivors) {
        for (RunningMember survivor : survivors) {
            Waiting.untilPasses(
                    TIMEOUT,
                    () -> assertThat(survivor.view().dead())
                            .as("dead to %s", survivor)
                            .contains(victim));
        }
    }

    private static void assertSucceeded(RunningMember former, RunningMember successor, RunningMember... witnesses) {
        for (RunningMember witness : witnesses) {
            Waiting.untilPasses(TIMEOUT, () -> {
                ObservedCluster view = witness.view();
                assertThat(view.live())
                        .as("live to %s", witness)
                        .contains(successor.identity())
                        .doesNotContain(former.identity());
                assertThat(view.valueOf(successor.identity(), "life")).isEqualTo("second");
                assertThat(view.valueOf(successor.identity(), "old")).isNull();
            });
        }
    }
}

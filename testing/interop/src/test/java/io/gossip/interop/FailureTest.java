/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@WithRust
@Timeout(600)
class FailureTest {
    @ParameterizedTest
    @EnumSource
    void everyMemberSeesARustProcessKilled(Setting variant, Cluster cluster) {
        JavaPeer first = cluster.java(new PeerOptions("j1", variant));
        JavaPeer second = cluster.java(new PeerOptions("j2", variant).seedNode(first));
        RustPeer survivor = cluster.rust(new PeerOptions("r1", variant).seedNode(first));
        RustPeer victim = cluster.rust(new PeerOptions("r2", variant).seedNode(first));
        Cluster.awaitAllLive(first, second, survivor, victim);

        victim.kill();

        assertSeenDead(victim.identity(), first, second, survivor);
        Cluster.awaitAllLive(first, second, survivor);
    }

    @ParameterizedTest
    @EnumSource
    void everyMemberSeesAJavaProcessKilled(Setting variant, Cluster cluster) {
        JavaPeer java = cluster.java(new PeerOptions("j1", variant));
        RustPeer first = cluster.rust(new PeerOptions("r1", variant).seedNode(java));
        RustPeer second = cluster.rust(new PeerOptions("r2", variant).seedNode(java));
        LoneMember.Running victim = LoneMember.start("victim", variant, java);
        cluster.onClose(victim.process()::close);
        for (Peer peer : List.of(java, first, second)) {
            Await.until(() -> assertThat(peer.view().live()).contains(victim.identity()));
        }

        victim.process().kill();

        assertSeenDead(victim.identity(), java, first, second);
        assertThat(java.left()).isEmpty();
        Cluster.awaitAllLive(java, first, second);
    }

    @ParameterizedTest
    @EnumSource
    void restartedRustMemberReplacesPreviousGeneration(Setting variant, Cluster cluster) {
        JavaPeer java = cluster.java(new PeerOptions("java", variant));
        RustPeer witness = cluster.rust(new PeerOptions("witness", variant).seedNode(java));
        RustPeer former =
                cluster.rust(new PeerOptions("rust", variant).seedNode(java).keyValue("life", "first"));
        Cluster.awaitAllLive(java, witness, former);
        former.set("old", "forgotten");

        former.kill();
        RustPeer successor = cluster.rust(new PeerOptions("rust", variant)
                .inPlaceOf(former)
                .generation(2)
                .seedNode(java)
                .keyValue("life", "second"));

        assertSucceeded(former, successor, java, witness);
    }

    @ParameterizedTest
    @EnumSource
    void restartedJavaMemberReplacesPreviousGeneration(Setting variant, Cluster cluster) {
        RustPeer rust = cluster.rust(new PeerOptions("rust", variant));
        JavaPeer witness = cluster.java(new PeerOptions("witness", variant).seedNode(rust));
        JavaPeer former =
                cluster.java(new PeerOptions("java", variant).seedNode(rust).keyValue("life", "first"));
        Cluster.awaitAllLive(rust, witness, former);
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
    void gracefulLeaveOfJavaMemberReachesAllMembers(Setting variant, Cluster cluster) {
        JavaPeer stays = cluster.java(new PeerOptions("stays", variant));
        RustPeer rust = cluster.rust(new PeerOptions("rust", variant).seedNode(stays));
        JavaPeer leaves = cluster.java(new PeerOptions("leaves", variant).seedNode(stays));
        Cluster.awaitAllLive(stays, rust, leaves);
        rust.subscribe("gossip:");

        leaves.leave();

        Await.until(() -> assertThat(stays.left()).containsExactly(leaves.identity()));
        Await.until(() -> assertThat(rust.view().valueOf(leaves.identity(), "gossip:state"))
                .isEqualTo("leaving"));
        assertThat(rust.events()).containsExactly(List.of("leaves", "state", "leaving"));
        assertSeenDead(leaves.identity(), stays, rust);
        Cluster.awaitAllLive(stays, rust);
    }

    private static void assertSeenDead(NodeIdentity victim, Peer... survivors) {
        for (Peer survivor : survivors) {
            Await.until(() -> assertThat(survivor.view().dead())
                    .as("dead to %s", survivor)
                    .contains(victim));
        }
    }

    private static void assertSucceeded(Peer former, Peer successor, Peer... witnesses) {
        for (Peer witness : witnesses) {
            Await.until(() -> {
                View view = witness.view();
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

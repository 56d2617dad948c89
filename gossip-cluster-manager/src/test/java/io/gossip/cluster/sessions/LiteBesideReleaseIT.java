/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.cluster.Release;
import io.gossip.consistent.ConsistentData;
import io.gossip.transport.GossipNode;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A lite member meets the previous release. It needs that release's jars, so {@code testing/system/sessions} runs it. */
class LiteBesideReleaseIT {
    private static final int EXPECTED_MEMBERS = 3;

    /** No member is declared dead on a busy machine. */
    private static final int PHI_THRESHOLD = 1_000;

    private final SessionClient sessions = new SessionClient();

    /** The group has room for a third voter all along, and the released member ends as its last voter. */
    @Test
    void thePreviousReleaseTakesItForNoHeirOrVoter() {
        try (ProcessCluster cluster = new ProcessCluster("lite", 256)) {
            MemberHandle old = startDataMember(cluster, Release.PREVIOUS);
            GossipClusterManager manager = new GossipClusterManager(cluster.options()
                    .setLiteMember(true)
                    .setExpectedMembers(EXPECTED_MEMBERS)
                    .setPhiThreshold(PHI_THRESHOLD));
            Vertx lite =
                    Vertx.builder().withClusterManager(manager).buildClustered().await();
            try {
                GossipNode node = Objects.requireNonNull(manager.node());
                awaitKeysKnown(node);
                Await.until(() -> assertThat(old.groupTrouble()).contains("1 of 3 expected members"));
                assertThat(old.voters()).isEmpty();

                MemberHandle current = startDataMember(cluster, Release.CURRENT);
                Await.until(() -> assertThat(old.voters()).containsExactlyInAnyOrder(old.name(), current.name()));
                Await.until(() -> assertThat(
                                ConsistentData.of(lite).status().await().voters())
                        .containsExactlyInAnyOrder(old.name(), current.name()));
                awaitKeysKnown(node); // which now name the group

                cluster.terminate(current);
                Await.until(() -> assertThat(old.voters()).containsExactly(old.name()));
                Await.until(() -> assertThat(old.nodes()).hasSize(2).contains(manager.getNodeId()));
                Await.until(() -> assertThat(manager.getNodes()).containsExactlyElementsOf(old.nodes()));
                // Only a member with an entry looks for an heir.
                Await.until(() ->
                        assertThat(sessions.putOne(old, 0, 100_000).failures()).containsExactly(""));

                old.closeVertx();
                // A wait for the lite member to take the vote or the maps would end with "did not confirm".
                assertThat(old.log())
                        .content()
                        .contains("map entries may be lost: it knows no reachable member that stays")
                        .doesNotContain("did not confirm", "SEVERE");
            } finally {
                lite.close().await();
            }
        }
    }

    private static MemberHandle startDataMember(ProcessCluster cluster, Release release) {
        return cluster.awaitReady(cluster.launch(
                release, "-Dgossip.expected-members=" + EXPECTED_MEMBERS, "-Dgossip.phi-threshold=" + PHI_THRESHOLD));
    }

    /** Waits until the live members have all keys of this one, so that they would act on them. */
    private static void awaitKeysKnown(GossipNode node) {
        long version = node.withState(
                        access -> access.node(access.self()).orElseThrow().maxVersion())
                .await();
        assertThat(node.awaitKnown(version, Set.of(), Await.TIMEOUT).await()).isEmpty();
    }
}

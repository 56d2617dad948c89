/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.consistent.ConsistentData;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A lite member meets the released cluster managers. It needs their jars, so {@code testing/system/sessions} runs it. */
class LiteBesideReleaseIT {
    private static final int EXPECTED_MEMBERS = 3;

    private final SessionClient sessions = new SessionClient();

    private static Vertx startLite(GossipNodeOptions options) {
        GossipClusterManager manager =
                new GossipClusterManager(options.setLiteMember(true).setPhiThreshold(1_000));
        return Vertx.builder().withClusterManager(manager).buildClustered().await();
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_2_0", "V0_3_0", "V0_4_0"})
    void refusesToStartAndHarmsNothing(Release release) {
        try (ProcessCluster cluster = new ProcessCluster("lite-" + release, 256)) {
            MemberHandle old = cluster.start(release);
            sessions.store(List.of(old), SessionClient.range(0, 10));

            assertThatThrownBy(() -> startLite(cluster.options()).close().await())
                    .hasMessageContainingAll("lite-member", old.name(), "Upgrade");

            sessions.store(List.of(old), SessionClient.range(10, 10));
            sessions.assertSuccessfulWritesAt(List.of(old), sessions.model().sessions());
            cluster.assertAllReachEachOther();
            assertThat(old.log()).content().doesNotContain("GOSSIP_FALLBACK", "SEVERE");
        }
    }

    /** The group has room for a third voter all along, and the released member ends as its last voter. */
    @ParameterizedTest
    @EnumSource(names = {"V0_2_0", "V0_3_0", "V0_4_0"})
    void aReleaseThatAppearsLaterIsReportedAndTakesItForNoHeirOrVoter(Release release) {
        try (ProcessCluster cluster = new ProcessCluster("lite-rollback-" + release, 256)) {
            Vertx lite = startLite(cluster.options().setExpectedMembers(EXPECTED_MEMBERS));
            try {
                GossipClusterManager manager = GossipClusterManager.of(lite);
                GossipNode node = Objects.requireNonNull(manager.node());
                String seed = node.self().gossipAddress().toString();

                MemberHandle old = cluster.startWithConsistentData(release, EXPECTED_MEMBERS, seed);
                Await.until(() -> assertThat(Health.problems(node))
                        .extracting(Problem::kind)
                        .contains(Kind.LITE_UNSUPPORTED));
                awaitKeysKnown(node);
                if (release != Release.V0_2_0) { // which does not say how many it counts
                    Await.until(() -> assertThat(old.groupTrouble()).contains("1 of 3 expected members"));
                }
                assertThat(old.voters()).isEmpty();

                MemberHandle current = cluster.startWithConsistentData(Release.CURRENT, EXPECTED_MEMBERS, seed);
                Await.until(() -> assertThat(old.voters()).containsExactlyInAnyOrder(old.name(), current.name()));
                Await.until(() -> assertThat(
                                ConsistentData.of(lite).status().await().voters())
                        .containsExactlyInAnyOrder(old.name(), current.name()));
                awaitKeysKnown(node); // which now name the group

                cluster.terminate(current);
                Await.until(() -> assertThat(old.voters()).containsExactly(old.name()));
                Await.until(() -> assertThat(manager.getNodes()).containsExactly(manager.getNodeId()));
                // Every release chooses the heir of its maps among these.
                Await.until(() -> assertThat(old.nodes()).hasSize(1).doesNotContain(manager.getNodeId()));
                if (release != Release.V0_2_0) { // which has only the gossip fallback
                    // The fallback would reject a value of this size.
                    Await.until(
                            () -> assertThat(sessions.putOne(old, 0, 100_000).failures())
                                    .containsExactly(""));
                }

                old.closeVertx();
                // From 0.3.0 on, a wait for the lite member to take the vote or the maps would end with these warnings.
                assertThat(old.log()).content().doesNotContain("did not confirm", "SEVERE");
                if (release == Release.V0_4_0) {
                    assertThat(old.log()).content().contains("map entries may be lost");
                }
            } finally {
                lite.close().await();
            }
        }
    }

    /** Waits until the live members have all keys of this one, so that they would act on them. */
    private static void awaitKeysKnown(GossipNode node) {
        long version = node.withState(
                        access -> access.node(access.self()).orElseThrow().maxVersion())
                .await();
        assertThat(node.awaitKnown(version, Set.of(), Await.TIMEOUT).await()).isEmpty();
    }
}

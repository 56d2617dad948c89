/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A lite member meets the released cluster managers. It needs their jars, so {@code .ci/sessions} runs it. */
class LiteBesideReleaseIT {
    private final SessionClient sessions = new SessionClient();

    private static Vertx startLite(ProcessCluster cluster) {
        GossipClusterManager manager =
                new GossipClusterManager(cluster.options().setLiteMember(true).setPhiThreshold(1_000));
        return Vertx.builder().withClusterManager(manager).buildClustered().await();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CURRENT")
    void refusesToStartAndHarmsNothing(Release release) {
        try (ProcessCluster cluster = new ProcessCluster("lite-" + release, 256)) {
            MemberHandle old = cluster.start(release);
            sessions.store(List.of(old), SessionClient.range(0, 10));

            assertThatThrownBy(() -> startLite(cluster).close().await())
                    .hasMessageContainingAll("lite-member", old.name(), "Upgrade");

            sessions.store(List.of(old), SessionClient.range(10, 10));
            sessions.assertSuccessfulWritesAt(List.of(old), sessions.model().sessions());
            cluster.assertAllReachEachOther();
            assertThat(old.log()).content().doesNotContain("GOSSIP_FALLBACK", "SEVERE");
        }
    }

    @Test
    void aReleaseThatAppearsLaterIsReportedAndTakesItForNoHeir() {
        try (ProcessCluster cluster = new ProcessCluster("lite-rollback", 256)) {
            MemberHandle current = cluster.start(Release.CURRENT);
            Vertx lite = startLite(cluster);
            try {
                GossipClusterManager manager = GossipClusterManager.of(lite);
                MemberHandle old = cluster.start(Release.V0_4_0);
                cluster.terminate(current);

                Await.until(() -> assertThat(Health.problems(Objects.requireNonNull(manager.node())))
                        .extracting(Problem::kind)
                        .contains(Kind.LITE_UNSUPPORTED));
                Await.until(() -> assertThat(manager.getNodes()).containsExactly(manager.getNodeId()));
                // The gossip fallback would reject a value of this size.
                Await.until(() ->
                        assertThat(sessions.putOne(old, 0, 100_000).failures()).containsExactly(""));
                cluster.terminate(old);
                assertThat(old.log()).content().contains("map entries may be lost");
            } finally {
                lite.close().await();
            }
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.junit.ClusterTest;
import io.gossip.junit.RandomFaultTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Tests the members of {@code gossip-junit} that have no cluster manager. That module cannot, because it lacks the verticles. */
@Tag("slow")
class WithoutManagerTest {
    @ClusterTest(clusterManager = false, failOnUnhandled = true)
    void theOptionsOfTheClusterReachOptionsOfTheProcessAtEveryStart(TestCluster cluster) {
        cluster.options()
                .setZone("east")
                .setGossipIntervalMillis(250)
                .setMaxStateBytes(50_000_001L)
                .setPhiThreshold(9.5);
        List<TestMember> members = cluster.start();
        List<GossipVerticle> verticles = new ArrayList<>();
        cluster.deploy(member -> {
            verticles.add(new GossipVerticle(GossipOptions.ofProcess().setJsonPublications(true)));
            return verticles.getLast();
        });

        assertAllSeeEachOther(cluster);
        assertThat(verticles.getLast().options().getNode())
                .extracting(
                        node -> node.getZone(),
                        node -> node.getGossipIntervalMillis(),
                        node -> node.getMaxStateBytes(),
                        node -> node.getPhiThreshold())
                .containsExactly("east", 250L, 50_000_001L, 9.5);

        cluster.options().setZone(null);
        cluster.await(members.getFirst().restart());

        assertThat(verticles.getLast().options().getNode().getZone()).isNull();
        assertThat(verticles.getLast().node().self().nodeId()).isEqualTo("member-1");
        assertThat(cluster.timeline()).doesNotContain("ignores");
    }

    @ClusterTest(clusterManager = false, failOnUnhandled = true)
    void aMemberThatStartsInAPartitionRunsButIsNotReady(TestCluster cluster) {
        TestMember first = cluster.start().getFirst();
        assertThat(first.isReady()).isFalse();
        cluster.deploy(member -> new GossipVerticle());
        cluster.await(first::isReady);

        cluster.partition(first);
        cluster.await(first.restart());
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(first.isRunning()).isTrue();
        assertThat(first.isReady()).isFalse();

        cluster.addMember();
        cluster.heal();
        assertAllSeeEachOther(cluster);
        cluster.await(first::isReady);
    }

    @ClusterTest(clusterManager = false, members = 1)
    void whatNeedsAClusterManagerFails(TestCluster cluster) {
        TestMember only = cluster.start().getFirst();
        cluster.deploy(member -> new GossipVerticle());
        cluster.await(only::isReady);

        assertThat(only.vertx().isClustered()).isFalse();
        assertThatIllegalStateException().isThrownBy(only::manager);
        assertThatIllegalStateException().isThrownBy(cluster::addLiteMember);
        assertThatIllegalStateException().isThrownBy(() -> cluster.setEventualMaps(Set.of("carts")));
    }

    @RandomFaultTest(clusterManager = false, runs = 3, failOnUnhandled = true)
    void theMembersSeeEachOtherAfterRandomFaults(TestCluster cluster) {
        cluster.start();
        cluster.deploy(member -> new GossipVerticle());

        cluster.runFor(Duration.ofMinutes(1));
        cluster.heal();

        assertAllSeeEachOther(cluster);
    }

    private static void assertAllSeeEachOther(TestCluster cluster) {
        for (TestMember member : cluster.members()) {
            assertThat(cluster.await(GossipService.create(member.vertx(), "gossip")
                                    .snapshot())
                            .liveMembers())
                    .hasSameSizeAs(cluster.members());
        }
    }
}

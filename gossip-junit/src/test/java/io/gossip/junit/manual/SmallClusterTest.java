/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.vertx.core.shareddata.Counter;
import java.time.Duration;

/** Checks that a test cluster has consistent data if it begins with fewer than three members. */
class SmallClusterTest {
    private static long increment(TestCluster cluster, TestMember member) {
        return cluster.await(member.vertx().sharedData().getCounter("c").compose(Counter::incrementAndGet));
    }

    @ClusterTest(members = 1)
    void oneMemberBootstrapsAGroupThatAnotherJoins(TestCluster cluster) {
        assertThat(increment(cluster, cluster.start().get(0))).isEqualTo(1);
        assertThat(increment(cluster, cluster.addMember())).isEqualTo(2);
    }

    @ClusterTest(members = 2)
    void twoMembersKeepTheirDataOverAKill(TestCluster cluster) {
        TestMember member = cluster.start().get(0);
        increment(cluster, member);

        member.kill();
        cluster.await(member.restart());
        cluster.runFor(Duration.ofSeconds(15));

        assertThat(increment(cluster, member)).isEqualTo(2);
    }
}

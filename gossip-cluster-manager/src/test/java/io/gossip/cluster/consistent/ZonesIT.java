/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Six members in three zones lose each zone in turn, alternately by kills and by a partition. */
class ZonesIT {
    private static final int ZONES = 3;
    private static final int LOSSES = Scale.of("zoneLosses", 3, 6);

    @Test
    void survivesTheLossOfAnyZone() {
        try (ProcessCluster cluster =
                new ProcessCluster("zones", 2 * ZONES, host -> List.of("-Dgossip.zone=zone-" + zone(host)))) {
            String group = cluster.bootstrap().group();
            Workload workload = new Workload(cluster, 0);
            for (int loss = 0; loss < LOSSES; loss++) {
                long beginNanos = System.nanoTime();
                cluster.awaitGroup(roles -> assertThat(roles.voters())
                        .as("the zones of the voters")
                        .extracting(voter -> zone(voter.host()))
                        .doesNotHaveDuplicates());
                cluster.reportTime("the voters are in three zones", beginNanos);
                loseZone(cluster, workload, loss % ZONES, loss % 2 == 0);
            }
            assertThat(cluster.awaitGroup().group()).isEqualTo(group);
            workload.stopAndCheck();
        }
    }

    private static void loseZone(ProcessCluster cluster, Workload workload, int zone, boolean kills) {
        List<MemberHandle> lost = cluster.running().stream()
                .filter(member -> zone(member.host()) == zone)
                .toList();
        List<MemberHandle> others = cluster.running().stream()
                .filter(member -> !lost.contains(member))
                .toList();
        long lossNanos = System.nanoTime();
        if (kills) {
            lost.forEach(MemberHandle::kill);
        } else {
            cluster.network().setPartitions(List.of(new Partition(hosts(lost), hosts(others), false, false)));
        }

        others.forEach(member -> Await.until(() -> member.call(Operation.Kind.ADD, "probe", 1)));
        others.forEach(member -> member.release("probe", member.acquire("probe")));
        cluster.reportTime(
                "zone " + zone + (kills ? " was killed" : " is partitioned") + ", and the others work", lossNanos);
        List<String> survivingIds = others.stream().map(MemberHandle::nodeId).toList();
        Await.until(() -> assertThat(others.get(0).status().voters()).hasSize(3).isSubsetOf(survivingIds));
        cluster.reportTime("its voter is replaced", lossNanos);

        if (kills) {
            cluster.start(hosts(lost)).forEach(workload::add);
        } else {
            assertThat(lost.get(0).perform(Operation.Kind.ADD, "probe", 1, 0).failure())
                    .as("the failure in the lost zone")
                    .isNotNull();
            cluster.network().setPartitions(List.of());
        }
    }

    /** Neighboring addresses share a zone, so that choosing voters by address does not spread them by accident. */
    private static int zone(int host) {
        return (host - 1) / 2;
    }

    private static List<Integer> hosts(List<MemberHandle> members) {
        return members.stream().map(MemberHandle::host).toList();
    }
}

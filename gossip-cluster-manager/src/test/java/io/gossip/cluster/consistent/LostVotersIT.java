/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The machines of two voters in memory vanish, so that nothing confirms their crashes. */
class LostVotersIT {
    @Test
    void aNewMemberStartsAndCreatesNoSecondGroup() {
        try (ProcessCluster cluster = new ProcessCluster("lost-voters", 3)) {
            ProcessCluster.Roles roles = cluster.bootstrap();
            MemberHandle survivor = roles.leader();
            roles.followers().forEach(voter -> cluster.network().disconnect(voter.host()));
            roles.followers().forEach(MemberHandle::kill);
            Await.until(() -> assertThat(survivor.status().trouble()).contains("no quorum"));

            long startNanos = System.nanoTime();
            MemberHandle added = cluster.start(4);
            added.nodeId();
            cluster.reportTime(added + " is ready", startNanos);

            assertThat(added.log()).content(StandardCharsets.ISO_8859_1).contains("START_HELD");
            assertThat(added.status().group()).isEqualTo(roles.group());
            assertThat(added.status().trouble()).contains("no quorum");
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.Release;
import io.gossip.testkit.Network;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A firewall blocks the peer port of a running cluster. The test needs root, so {@code testing/system/sessions} runs it. */
class BlockedPortIT {
    private static final int SESSIONS = Scale.of("count", 5_000, 5_000);

    private final SessionClient sessions = new SessionClient();

    @Test
    void oneMemberServesAndNoneStartsUntilThePortIsOpen() {
        try (Network network = ProcessCluster.createNetwork();
                ProcessCluster cluster = new ProcessCluster("blocked-port", network, 256)) {
            cluster.start(3, Release.CURRENT);
            Users users = new Users(sessions, cluster.members(), SESSIONS, 10);

            network.drop("tcp dport " + ProcessCluster.PEER_PORT);
            cluster.assertStartFailsAtThePeerPort();
            Await.until(() -> assertThat(serving(cluster)).hasSize(1));
            users.actAt(serving(cluster));
            assertThat(serving(cluster)).hasSize(1);

            network.heal();
            Await.until(() -> assertThat(serving(cluster)).hasSize(3));
            sessions.awaitAllAt(cluster.members());
            assertThat(cluster.start(Release.CURRENT).sessionsWhenReady())
                    .isEqualTo(sessions.model().size());
        }
    }

    private static List<MemberHandle> serving(ProcessCluster cluster) {
        return cluster.members().stream().filter(MemberHandle::isUp).toList();
    }
}

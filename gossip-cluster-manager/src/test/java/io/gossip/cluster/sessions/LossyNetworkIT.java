/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.Release;
import io.gossip.testkit.Network;
import io.gossip.testkit.Programs;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A member joins and sessions are written in a network that drops packets. It needs root, so {@code testing/system/sessions} runs it. */
class LossyNetworkIT {
    private static final int WRITES = Scale.of("writes", 30, 300);

    /** More than one packet, and more than one gossip datagram. */
    private static final int LARGE_BYTES = 70_000;

    @AutoClose
    private final Network network = ProcessCluster.createNetwork();

    private final SessionClient sessions = new SessionClient();

    @Test
    void worksWhenTwoPercentOfPacketsAreLost() {
        run("loss-2", Scale.of("count", 10_000, 10_000), () -> network.losePackets(2));
    }

    @Test
    void worksWhenTenPercentOfPacketsAreLost() {
        run("loss-10", Scale.of("count", 2_000, 10_000), () -> network.losePackets(10));
    }

    @Test
    void worksWhenIpFragmentsAreDropped() {
        run("no-fragments", Scale.of("count", 10_000, 10_000), () -> {
            network.dropFragments();
            // A datagram to an unused port shows that the rule works, even if the members need no fragments.
            Programs.run(network.at(0, List.of("bash", "-c", "dd if=/dev/zero bs=3000 count=1 >/dev/udp/127.0.0.1/9")));
        });
    }

    private void run(String name, int count, Runnable fault) {
        try (ProcessCluster cluster = new ProcessCluster(name, network, 256)) {
            cluster.start(2, Release.CURRENT);
            sessions.store(cluster.members(), SessionClient.range(0, count));
            sessions.awaitAllAt(cluster.members());
            fault.run();

            assertNewMemberHasAllSessions(cluster, count);
            assertAcknowledgedWritesAreReadEverywhere(cluster);
            assertConsumersAreReachedAfterLargeSessions(cluster, count);
            sessions.awaitAllAt(cluster.members());

            cluster.report(network.droppedPackets() + " packets were dropped");
            assertThat(network.droppedPackets()).as("dropped packets").isPositive();
            assertThat(network.oversizedPackets())
                    .as("packets larger than the MTU")
                    .isZero();
        }
    }

    private void assertNewMemberHasAllSessions(ProcessCluster cluster, int count) {
        MemberHandle added = cluster.start(Release.CURRENT);
        cluster.report("ready with " + added.sessionsWhenReady() + " of " + count + " sessions after "
                + added.timeToReady().toMillis() + " ms");
        assertThat(added.sessionsWhenReady())
                .as("sessions at %s when it was ready", added)
                .isEqualTo(count);
        sessions.assertAcknowledgedWritesAt(added, SessionClient.range(0, count));
        cluster.assertAllReachEachOther();
    }

    private void assertAcknowledgedWritesAreReadEverywhere(ProcessCluster cluster) {
        List<MemberHandle> members = cluster.members();
        int acknowledged = 0;
        for (int session = 0; session < WRITES; session++) {
            MemberHandle writer = members.get(session % members.size());
            if (sessions.putOne(writer, session, SessionClient.BYTES).succeeded()) {
                acknowledged++;
                sessions.assertSuccessfulWritesAt(members, List.of(session));
            }
        }
        cluster.report(acknowledged + " of " + WRITES + " writes were acknowledged and read everywhere");
        assertThat(acknowledged).as("acknowledged writes").isGreaterThan(WRITES / 2);
    }

    private void assertConsumersAreReachedAfterLargeSessions(ProcessCluster cluster, int firstSession) {
        MemberHandle writer = cluster.oldest();
        int session = firstSession;
        for (int bytes : List.of(2_000, LARGE_BYTES)) {
            int large = session++;
            // A write may fail with a timeout while TCP retransmits.
            Await.until(() ->
                    assertThat(sessions.putOne(writer, large, bytes).failures()).containsExactly(""));
            String address = "after-" + bytes + "-bytes";
            writer.consume(address);
            cluster.assertAllReach(address);
        }
    }
}

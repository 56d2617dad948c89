/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Sessions travel in gossip keys where the peer port cannot be used. The tests need the jars of 0.2.0 or root, so
 * {@code .ci/sessions} runs them.
 */
class FallbackIT {
    private static final int MEMBERS = 3;
    private static final int SESSIONS = Scale.of("count", 5_000, 5_000);
    private static final int CHANGES_PER_MEMBER = Math.max(1, SESSIONS / 500);

    /** Too large for a gossip datagram. */
    private static final int LARGE_BYTES = 100_000;

    private final SessionClient sessions = new SessionClient();
    private int nextExisting;
    private int nextNew = SESSIONS;

    @Test
    void keepsSessionsDuringAnUpgradeAndARollback() {
        try (ProcessCluster cluster = new ProcessCluster("upgrade", MemberNetwork.LOOPBACK, 256)) {
            startWithSessions(cluster, Release.V0_2_0);

            for (int i = 0; i < MEMBERS; i++) {
                replaceOldest(cluster, Release.CURRENT);
            }
            int large = assertLargeValueIsReplicated(cluster);

            // The large value is still in the map when the first old member joins. It must not hold up the others.
            sessions.model().forget(large);
            for (int i = 0; i < MEMBERS; i++) {
                replaceOldest(cluster, Release.V0_2_0);
            }
        }
    }

    @Test
    void keepsSessionsWhileThePeerPortIsBlocked() {
        try (NetworkNamespace network = NetworkNamespace.create();
                ProcessCluster cluster = new ProcessCluster("blocked-port", network, 256)) {
            network.blockPeerPort();
            startWithSessions(cluster, Release.CURRENT);

            for (int i = 0; i < MEMBERS; i++) {
                replaceOldest(cluster, Release.CURRENT);
            }
            assertThat(network.droppedPackets()).as("packets to the peer port").isPositive();

            network.removeRules();
            assertLargeValueIsReplicated(cluster);
        }
    }

    private void startWithSessions(ProcessCluster cluster, Release release) {
        cluster.start(MEMBERS, release);
        sessions.store(cluster.members(), SessionClient.range(0, SESSIONS));
        sessions.awaitAllAt(cluster.members());
    }

    private void replaceOldest(ProcessCluster cluster, Release release) {
        MemberHandle added = cluster.start(release);
        if (release == Release.CURRENT) { // 0.2.0 does not promise this.
            assertThat(added.sessionsWhenReady())
                    .as("sessions at %s when it was ready", added)
                    .isEqualTo(sessions.model().size());
            cluster.assertAllReachEachOther();
        }
        sessions.awaitAllAt(List.of(added));
        changeSessionsAtEachMember(cluster);
        cluster.members().forEach(this::assertLargeValueIsRejected);

        MemberHandle replaced = cluster.oldest();
        cluster.terminate(replaced);
        changeSessionsAtEachMember(cluster);
        cluster.report(
                added + " (" + release + ", ready after " + added.timeToReady().toMillis() + " ms) replaced " + replaced
                        + "; all members have " + sessions.model().size() + " sessions");
    }

    /** Overwrites, removes and creates sessions, and then checks all sessions at all members, including the removed ones. */
    private void changeSessionsAtEachMember(ProcessCluster cluster) {
        for (MemberHandle writer : cluster.members()) {
            sessions.store(List.of(writer), existingSessions());
            sessions.remove(writer, existingSessions());
            sessions.store(List.of(writer), SessionClient.range(nextNew, CHANGES_PER_MEMBER));
            nextNew += CHANGES_PER_MEMBER;
        }
        sessions.awaitAllAt(cluster.members());
    }

    /** Returns sessions that have not been changed yet. The stride spreads them over the members that wrote them. */
    private List<Integer> existingSessions() {
        List<Integer> numbers = SessionClient.range(nextExisting, CHANGES_PER_MEMBER);
        nextExisting += CHANGES_PER_MEMBER;
        return numbers.stream().map(number -> number * 211 % SESSIONS).toList();
    }

    private void assertLargeValueIsRejected(MemberHandle writer) {
        int session = nextNew++;
        assertThat(sessions.putOne(writer, session, LARGE_BYTES).succeeded())
                .as("a put of 100 kB at %s succeeded", writer)
                .isFalse();
        sessions.model().expectAbsent(session);
    }

    private int assertLargeValueIsReplicated(ProcessCluster cluster) {
        int session = nextNew++;
        MemberHandle writer = cluster.oldest();
        // The writer may not have noticed yet that the fallback is no longer needed.
        Await.until(
                () -> assertThat(sessions.putOne(writer, session, LARGE_BYTES).failures())
                        .containsExactly(""));
        sessions.awaitAllAt(cluster.members());
        return session;
    }
}

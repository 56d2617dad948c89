/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.cluster.Release;
import io.gossip.testkit.Network;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades and rollbacks keep all sessions. The tests need the jars of the previous release, so {@code testing/system/sessions} runs them. */
class RollingUpgradeIT {
    private static final int MEMBERS = 3;
    private static final int SESSIONS = Scale.of("count", 5_000, 5_000);
    private static final int CHANGES_PER_MEMBER = Math.max(1, SESSIONS / 500);

    /** Too large for a gossip datagram. */
    private static final int LARGE_BYTES = 100_000;

    /** The problem of a member of the previous release that replicates its maps by gossip. */
    private static final String FALLBACK = "gossip_fallback";

    private final SessionClient sessions = new SessionClient();

    @ParameterizedTest
    @MethodSource(Release.BOTH_PREVIOUS)
    void keepsSessionsDuringAnUpgradeAndARollback(Release previous) {
        try (ProcessCluster cluster = new ProcessCluster("upgrade-" + previous, 256)) {
            cluster.start(MEMBERS, previous);

            upgradeAndRollBack(cluster, new Users(sessions, cluster.members(), SESSIONS, CHANGES_PER_MEMBER), previous);
        }
    }

    /** Follows the upgrade page, after an attempt that ignores it. */
    @ParameterizedTest
    @MethodSource(Release.BOTH_PREVIOUS)
    void upgradesAClusterWithABlockedPeerPortOnceThatIsOpen(Release previous) {
        try (Network network = ProcessCluster.createNetwork();
                ProcessCluster cluster = new ProcessCluster("blocked-upgrade-" + previous, network, 256)) {
            network.drop("tcp dport " + ProcessCluster.PEER_PORT);
            for (int i = 0; i < MEMBERS; i++) {
                // A busy machine pauses members, and catching up by gossip can exceed the 8 s of a member without
                // defaults.
                cluster.awaitReady(cluster.launch(previous, "-Dgossip.operation-timeout=1m"));
            }
            Users users = new Users(sessions, cluster.members(), SESSIONS, CHANGES_PER_MEMBER);
            Await.until(() -> assertThat(cluster.members())
                    .allMatch(member -> member.problems().contains(FALLBACK)));

            cluster.assertStartFailsAtThePeerPort();
            users.actAt(cluster.members());
            sessions.awaitAllAt(cluster.members());

            network.heal();
            Await.until(() -> assertThat(cluster.members())
                    .noneMatch(member -> member.problems().contains(FALLBACK)));
            upgradeAndRollBack(cluster, users, previous);
        }
    }

    /** The new members have a majority without the old one, which stays ready whatever happens. */
    @ParameterizedTest(name = "{0} old members")
    @ValueSource(ints = {1, 2})
    void onlyTheOldMembersServeWhileOneOfThemHasABlockedPeerPort(int count) {
        assumeTrue(Network.hasFirewall(), "Network namespaces need Linux, root and nftables");
        try (Network network = Network.switched(); // on a loopback, all connections have the same source address
                ProcessCluster cluster = new ProcessCluster("blocked-in-upgrade-" + count, network, 256)) {
            cluster.start(count, Release.PREVIOUS);
            cluster.start(2, Release.CURRENT);
            List<MemberHandle> old = cluster.members(Release.PREVIOUS);
            List<MemberHandle> upgraded = cluster.members(Release.CURRENT);
            sessions.store(cluster.members(), SessionClient.range(0, 100));
            sessions.awaitAllAt(cluster.members());

            String blocked = network.address(0) + " tcp dport " + ProcessCluster.PEER_PORT;
            network.drop("ip daddr " + blocked, "ip saddr " + blocked);
            CompletableFuture<?> atUpgraded = sessions.put(upgraded.get(0), SessionClient.range(0, 20), 100);
            sessions.store(old, SessionClient.range(20, 40));

            Await.until(() -> assertThat(upgraded).noneMatch(MemberHandle::isUp));
            assertThat(old).allMatch(MemberHandle::isUp);
            sessions.store(old, SessionClient.range(60, 40));
            sessions.awaitAllAt(old);
            assertThat(upgraded.get(0).log()).content().contains("is unreachable at TCP port");

            network.heal();
            Await.result("put at " + upgraded.get(0), atUpgraded);
            Await.until(() -> assertThat(cluster.members()).allMatch(MemberHandle::isUp));
            sessions.awaitAllAt(cluster.members());
        }
    }

    private void upgradeAndRollBack(ProcessCluster cluster, Users users, Release previous) {
        for (Release release : List.of(Release.CURRENT, previous)) {
            for (int i = 0; i < MEMBERS; i++) {
                replaceOldest(cluster, users, cluster.start(release));
            }
        }
    }

    private void replaceOldest(ProcessCluster cluster, Users users, MemberHandle added) {
        assertThat(added.sessionsWhenReady())
                .as("sessions at %s when it was ready", added)
                .isEqualTo(sessions.model().size());
        cluster.assertAllReachEachOther();
        sessions.awaitAllAt(List.of(added));
        users.actAt(cluster.members());
        sessions.awaitAllAt(cluster.members());
        for (MemberHandle writer : cluster.members()) {
            assertThat(sessions.putOne(writer, users.unused(1).get(0), LARGE_BYTES)
                            .failures())
                    .containsExactly("");
            sessions.awaitAllAt(cluster.members());
        }

        MemberHandle replaced = cluster.oldest();
        cluster.terminate(replaced);
        users.actAt(cluster.members());
        sessions.awaitAllAt(cluster.members());
        cluster.report(added + " (ready after " + added.timeToReady().toMillis() + " ms) replaced " + replaced
                + "; all members have " + sessions.model().size() + " sessions");
    }
}

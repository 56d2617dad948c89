/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.Release;
import io.gossip.testkit.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A ready member is paused while a new one downloads the sessions over a slow link. The test prints how long operations take after each
 * pause, and asserts only that they do not wait for the download. It needs root, so {@code testing/system/sessions} runs it.
 */
class SlowJoinIT {
    private static final int SESSIONS = Scale.of("count", 30_000, 100_000);
    private static final int PAUSES = Scale.of("pauses", 1, 3);
    private static final int MEGABITS_PER_SECOND = 10;

    private final SessionClient sessions = new SessionClient();

    @Test
    void servesAfterAPauseWhileAnotherMemberJoins() {
        try (Network network = ProcessCluster.createNetwork();
                ProcessCluster cluster = new ProcessCluster("slow-join", network, 768)) {
            MemberHandle serving = cluster.start(Release.CURRENT);
            Users users = new Users(sessions, cluster.members(), SESSIONS, 1);
            cluster.report("without a joining member, operations ended " + millisAfterPause(serving, users)
                    + " ms after a pause of 1 s");

            network.throttle(ProcessCluster.PEER_PORT, MEGABITS_PER_SECOND);
            MemberHandle joining = cluster.launch(Release.CURRENT);
            List<Long> delays = new ArrayList<>();
            for (int pause = 1; pause <= PAUSES; pause++) {
                long bytes = (long) SESSIONS * SessionClient.BYTES * pause / 8;
                Await.until(() -> assertThat(network.throttledBytes())
                        .as("downloaded bytes")
                        .isGreaterThan(bytes));
                delays.add(millisAfterPause(serving, users));
                assertThat(joining.isReady()).as("the download had ended").isFalse();
            }
            cluster.report("during the download, operations ended " + delays + " ms after a pause of 1 s");

            cluster.awaitReady(joining);
            sessions.assertSuccessfulWritesAt(
                    cluster.members(), sessions.model().sessions());
            cluster.report("ready with " + sessions.model() + " after "
                    + joining.timeToReady().toMillis() + " ms");
        }
    }

    /** Returns the time from the end of the pause until a read, two writes and a removal have succeeded, one after the other. */
    private long millisAfterPause(MemberHandle member, Users users) {
        member.freeze();
        Await.throughout(Duration.ofSeconds(1), () -> {});
        long start = System.nanoTime();
        member.resume();
        sessions.assertSuccessfulWritesAt(List.of(member), users.unchanged());
        users.actAt(List.of(member));
        return Duration.ofNanos(System.nanoTime() - start).toMillis();
    }
}

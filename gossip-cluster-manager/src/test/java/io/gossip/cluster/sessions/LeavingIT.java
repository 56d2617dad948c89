/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.cluster.Release;
import io.gossip.testkit.FreePorts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Members stop gracefully while they hold the only copies of sessions. {@code testing/system/sessions} runs the tests, in continuous
 * integration too, because they are its check of the handover with real processes. Cases that come close to a time limit belong in
 * virtual time, in the explorer's {@code LeaveTest}, {@code MapTimingTest} and {@code SessionScenarioTest}.
 */
class LeavingIT {
    private static final int RESTARTS = Scale.of("restarts", 2, 25);
    private static final int SCALE_DOWNS = Scale.of("scaleDowns", 1, 10);
    private static final int LEAVING = Scale.of("leaving", 2, 4);
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** On a slow machine, the writes use up the pause. It then lasts this much longer, so that the handover still begins in it. */
    private static final Duration MIN_PAUSE_AFTER_SIGTERM = Duration.ofSeconds(2);

    /** More than the socket buffers of a paused member take. */
    private static final int SESSIONS = Scale.of("count", 10_000, 10_000);

    private final SessionClient sessions = new SessionClient();

    /** A member that is its own only seed node is ready at once, possibly with empty maps. The other member is stopped at that moment. */
    @Test
    void keepsSessionsInRollingRestartsWithOneSeed() {
        String seedAddress = "127.0.0.1:" + FreePorts.next();
        String otherAddress = "127.0.0.1:" + FreePorts.next();
        try (ProcessCluster cluster = new ProcessCluster("restart", 256)) {
            MemberHandle seed = cluster.startAt(seedAddress, seedAddress);
            MemberHandle other = cluster.startAt(otherAddress, seedAddress);
            Users users = new Users(sessions, cluster.members(), 2_000, 5);
            int emptyStarts = 0;
            for (int round = 1; round <= RESTARTS; round++) {
                cluster.terminate(seed);
                users.actAt(List.of(other));
                seed = cluster.startAt(seedAddress, seedAddress);
                emptyStarts += seed.sessionsWhenReady() == 0 ? 1 : 0;
                if (round % 2 == 0) {
                    users.logInAt(seed); // Now each has sessions that the other lacks.
                }

                cluster.terminate(other);
                users.actAt(List.of(seed));
                other = cluster.startAt(otherAddress, seedAddress);
                sessions.assertSuccessfulWritesAt(
                        cluster.members(), sessions.model().sessions());
                cluster.report(round + " rolling restarts kept " + sessions.model() + "; the seed started empty in "
                        + emptyStarts);
            }
        }
    }

    @Test
    void keepsSessionsWhenAllMembersLeaveButOneThatIsPaused() {
        try (ProcessCluster cluster = new ProcessCluster("scale-down", 256)) {
            MemberHandle survivor = cluster.start(Release.CURRENT);
            List<Integer> all = SessionClient.range(0, SESSIONS);
            for (int round = 1; round <= SCALE_DOWNS; round++) {
                List<MemberHandle> leaving = Stream.generate(() -> cluster.launch(Release.CURRENT))
                        .limit(LEAVING)
                        .toList();
                leaving.forEach(cluster::awaitReady);
                sessions.store(cluster.members(), all.subList(0, 100));
                sessions.awaitAllAt(cluster.members());

                survivor.freeze();
                long frozenAt = System.nanoTime();
                sessions.store(leaving, all);
                sessions.remove(leaving.get(0), SessionClient.range(round * 100 % SESSIONS, 100));
                leaving.forEach(cluster::beginToTerminate);
                Duration rest = PAUSE.minusNanos(System.nanoTime() - frozenAt);
                Await.throughout(Collections.max(List.of(rest, MIN_PAUSE_AFTER_SIGTERM)), () -> {});
                survivor.resume();
                long pausedMillis =
                        Duration.ofNanos(System.nanoTime() - frozenAt).toMillis();
                leaving.forEach(MemberHandle::awaitEnd);

                sessions.awaitAllAt(List.of(survivor));
                cluster.report(round + " scale-downs kept " + sessions.model() + "; the last pause took " + pausedMillis
                        + " ms");
            }
        }
    }
}

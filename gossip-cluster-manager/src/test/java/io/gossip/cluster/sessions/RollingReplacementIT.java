/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossip.cluster.Release;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces pods one at a time under load, with a surge of one, while one member stays up throughout. */
@Tag("long")
class RollingReplacementIT {
    private static final int REPLACEMENTS = Scale.of("replacements", 6, 50);
    private static final int SESSIONS = Scale.of("count", 10_000, 100_000);
    private static final int HEAP_MIB = Scale.of("heapMiB", 256, 1_024);
    private static final int KILL_EVERY = 5;

    /** Each step reads this many sessions in rotation, and those written since the previous step. The last check reads all. */
    private static final int SAMPLE = Math.min(SESSIONS, 10_000);

    private final SessionClient sessions = new SessionClient();

    @Test
    void keepsSessionsHandlersAndHeapWhilePodsAreReplaced() {
        try (ProcessCluster cluster = new ProcessCluster("replacement", HEAP_MIB)) {
            cluster.start(3, Release.CURRENT);
            MemberHandle permanent = cluster.oldest();
            sessions.store(cluster.members(), SessionClient.range(0, SESSIONS));
            sessions.awaitAllAt(cluster.members());
            sessions.model().takeRecentlyWritten(); // These have just been checked.
            cluster.assertAllReachEachOther();

            long startNanos = System.nanoTime();
            List<Long> millisToReady = new ArrayList<>();
            long heapBefore;
            try (SteadyLoad load = new SteadyLoad(cluster, sessions, SESSIONS)) {
                load.awaitProgress();
                heapBefore = permanent.heapBytesAfterGc();
                for (int step = 1; step <= REPLACEMENTS; step++) {
                    millisToReady.add(replace(cluster, step).timeToReady().toMillis());
                    load.awaitProgress();
                    if (step % 10 == 0) {
                        cluster.report(step + " replacements after " + secondsSince(startNanos) + " s");
                    }
                }
                load.finish();
            }
            sessions.awaitAllAt(cluster.members());
            long heapAfter = permanent.heapBytesAfterGc();

            millisToReady.sort(null);
            cluster.report(REPLACEMENTS + " replacements with " + SESSIONS + " sessions took "
                    + secondsSince(startNanos) + " s");
            cluster.report("ready after " + millisToReady.get(REPLACEMENTS / 2) + " ms (median), "
                    + millisToReady.get(REPLACEMENTS - 1) + " ms (maximum), JVM start included");
            cluster.report("heap after GC: " + heapBefore / 1_024 + " KiB before, " + heapAfter / 1_024 + " KiB after");
            assertThat(heapAfter).as("heap after GC").isCloseTo(heapBefore, withinPercentage(20));
        }
    }

    private MemberHandle replace(ProcessCluster cluster, int step) {
        MemberHandle added = cluster.start(Release.CURRENT);
        assertThat(added.sessionsWhenReady())
                .as("sessions at %s when it was ready", added)
                .isEqualTo(SESSIONS);
        List<Integer> writtenBefore = sessions.model().takeRecentlyWritten();
        sessions.assertAcknowledgedWritesAt(added, writtenBefore);
        cluster.assertAllReachEachOther();
        sessions.assertAcknowledgedWritesAt(added, sample(step));

        MemberHandle replaced = cluster.members().get(1);
        if (step % KILL_EVERY == 0) {
            cluster.kill(replaced);
        } else {
            cluster.terminate(replaced);
        }
        List<Integer> written = Stream.concat(writtenBefore.stream(), sessions.model().takeRecentlyWritten().stream())
                .toList();
        cluster.members().forEach(member -> sessions.awaitSuccessfulWritesAt(member, written));
        return added;
    }

    private static List<Integer> sample(int step) {
        return SessionClient.range(step * SAMPLE, SAMPLE).stream()
                .map(session -> session % SESSIONS)
                .toList();
    }

    private static long secondsSince(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    }
}

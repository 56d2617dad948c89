/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Compares the idle CPU time of an empty cluster with that of one with many maps, sessions and consumers. Both run at once. */
final class IdleComparison {
    private static final int MAPS_PER_CONSUMER = 10;

    private IdleComparison() {}

    /** Returns a Markdown table. */
    static String run(RunSettings settings) throws IOException {
        Side side = settings.sides().get(0);
        Deadline deadline = new Deadline(settings.timeLimitSeconds());
        int maps = settings.idleMaps();
        int consumers = maps / MAPS_PER_CONSUMER;
        try (SessionCluster empty = new SessionCluster(side, 0, settings, deadline);
                SessionCluster full = new SessionCluster(side, settings.members(), settings, deadline)) {
            empty.start();
            full.start();
            full.share(consumers, SessionServerProcess::registerConsumers);
            full.share(maps, SessionServerProcess::createMaps);
            full.share(maps, SessionServerProcess::fill);
            full.awaitStable();
            empty.awaitStable();
            List<Double> percents = IdleCpu.measure(List.of(empty, full), settings, deadline);
            if (!full.members().stream().allMatch(member -> member.entries() == maps)) {
                throw new IllegalStateException("A member does not have all " + maps + " sessions");
            }
            return String.format(
                    Locale.ROOT,
                    """
                    | a cluster of %1$d members with | CPU time of an idle member, share of one core | ratio |
                    | --- | --- | --- |
                    | no data | %4$.2f %% | 1.00 |
                    | %2$,d maps, %2$,d sessions with a time to live and %3$,d consumers | %5$.2f %% | %6$.2f |
                    """,
                    settings.members(),
                    maps,
                    consumers,
                    percents.get(0),
                    percents.get(1),
                    percents.get(1) / percents.get(0));
        }
    }
}

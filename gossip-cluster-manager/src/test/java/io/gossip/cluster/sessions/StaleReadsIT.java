/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.Release;
import io.gossip.testkit.Network;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each user writes a session at one member and reads it at the next, while TCP's retransmissions keep some member from its writes for
 * seconds. The test needs root, so {@code testing/system/sessions} runs it.
 */
class StaleReadsIT {
    private static final int MEMBERS = 3;
    private static final int USERS = 12;
    private static final Duration LOSS = Duration.ofSeconds(Scale.of("lossSeconds", 10, 15));

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newFixedThreadPool(USERS);

    private final SessionClient sessions = new SessionClient();

    static IntStream runs() {
        return IntStream.rangeClosed(1, Scale.of("runs", 1, 10));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void noReadIsStaleWhenTenPercentOfPacketsAreLost(int run) {
        try (Network network = ProcessCluster.createNetwork();
                ProcessCluster cluster = new ProcessCluster("stale-" + run, network, 256)) {
            cluster.start(MEMBERS, Release.CURRENT);
            network.losePackets(10);

            long endNanos = System.nanoTime() + LOSS.toNanos();
            List<Future<Integer>> users = IntStream.range(0, USERS)
                    .mapToObj(user -> threads.submit(() -> browse(cluster.members(), user, endNanos)))
                    .toList();
            int reads = users.stream()
                    .mapToInt(user -> Await.result("a user's requests", user))
                    .sum();

            cluster.report("none of " + reads + " reads was stale; " + network.droppedPackets() + " dropped packets");
            assertThat(network.droppedPackets()).as("dropped packets").isPositive();
        }
    }

    /** Returns the number of reads. */
    private int browse(List<MemberHandle> members, int user, long endNanos) {
        int reads = 0;
        do {
            int turn = user + reads++;
            sessions.store(List.of(members.get(turn % MEMBERS)), List.of(user));
            sessions.assertSuccessfulWritesAt(List.of(members.get((turn + 1) % MEMBERS)), List.of(user));
        } while (endNanos - System.nanoTime() > 0);
        return reads;
    }
}

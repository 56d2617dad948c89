/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An initial voter counts towards the quorum before it has applied any entry, so it must hand its vote over like any other. */
@Tag("slow")
class EarlyLeaveTest {
    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "0, true", "1, true"})
    void aVoterThatStopsDuringTheFirstElectionWaitsForAPausedOne(int leaving, boolean hasLeader) {
        DurableCluster.runWithBothDefaults(cluster -> {
            cluster.options.setConsistentDataDir(null);
            cluster.start(0, 1);
            cluster.simulation.network().delay(cluster.host(0), ofMillis(150));
            cluster.await(() -> hasLeader
                    ? knowsLeader(cluster, 0) || knowsLeader(cluster, 1)
                    : cluster.status(leaving).voters().contains("m" + leaving));
            int staying = 1 - leaving;

            cluster.member(staying).pause().endAfter(ofSeconds(6));
            cluster.stop(leaving);

            cluster.awaitVoters(staying, 1);
            assertThat(cluster.add(staying, 1)).isOne();
        });
    }

    private static boolean knowsLeader(DurableCluster cluster, int host) {
        return cluster.status(host).leader() != null;
    }
}

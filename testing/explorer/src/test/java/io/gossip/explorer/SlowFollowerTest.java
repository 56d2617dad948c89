/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader copes with a follower that has a slow disk or a slow link. */
@Tag("slow")
class SlowFollowerTest {
    @ParameterizedTest
    @CsvSource({"1600, true", "4000, false"})
    void aLeaderOutwaitsTheFlushOfItsOnlyFollowerUnlessItHangs(int flushMillis, boolean keepsLeading) {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            int leader = cluster.leader(0);
            cluster.host(1 - leader).disk().slow(ofMillis(flushMillis)).endAfter(ofMillis(100));

            Future<Long> write =
                    cluster.submit(leader, data -> data.counter("counter").incrementAndGet());
            cluster.simulation.sleep(ofMillis(flushMillis - 100));

            assertThat(write.isComplete()).as("a response before the flush").isFalse();
            assertThat(cluster.status(leader).leader()).isEqualTo(keepsLeading ? "m" + leader : null);
            assertThat(cluster.simulation.await(write)).isEqualTo(6);
        });
    }

    /** The distant follower responds to the leader, but gets its votes too late to win an election. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "1, true", "2, true"})
    void aStoppingLeaderTriesAnotherSuccessorAfterOneThatFailed(int offset, boolean keepsVote) {
        DurableCluster.run(cluster -> {
            cluster.options.setKeepVote(keepsVote).setConsistentDataDir(keepsVote ? DurableCluster.DIRECTORY : null);
            cluster.form(3);
            int leader = cluster.leader(0);
            int distant = (leader + offset) % 3;
            cluster.simulation.network().delay(cluster.host(distant), ofMillis(750));
            int near = 3 - leader - distant;
            for (int millis = 0; millis < 30_000; millis += 100) {
                cluster.simulation.after(
                        ofMillis(millis),
                        () -> cluster.submit(near, data -> data.counter("load").incrementAndGet()));
            }
            cluster.sleep(5);

            Future<?> stop = cluster.member(leader).stop();

            assertThat(cluster.simulation.runUntil(stop::succeeded, ofSeconds(25)))
                    .isTrue();
            assertThat(cluster.simulation.timeline().toString()).doesNotContain("confirm in time", "confirmed in time");
        });
    }
}

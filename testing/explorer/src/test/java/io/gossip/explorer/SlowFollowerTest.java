/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.vertx.core.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader copes with a slow disk, whether its own or a follower's, and with a slow link. */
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

    /** The heartbeats reveal the commit of the write, so they wait for its flush, and no follower responds. */
    @ParameterizedTest
    @CsvSource({"2, 2000, true", "2, 6000, false", "3, 2000, false"})
    void aLeaderOutwaitsItsOwnFlushUnlessItHangsOrOthersCanElect(int voters, int flushMillis, boolean keepsLeading) {
        DurableCluster.run(cluster -> {
            cluster.form(voters);
            int leader = cluster.leader(0);
            cluster.host(leader).disk().slow(ofMillis(flushMillis)).endAfter(ofMillis(100));

            Future<Long> write =
                    cluster.submit(leader, data -> data.counter("counter").incrementAndGet());
            cluster.simulation.sleep(ofMillis(flushMillis - 100));

            assertThat(("m" + leader).equals(cluster.status(leader).leader())).isEqualTo(keepsLeading);
            if (keepsLeading) {
                assertThat(cluster.simulation.await(write)).isEqualTo(6);
                cluster.sleep(1);
                assertThat(cluster.leader(1 - leader)).isEqualTo(leader);
            }
        });
    }

    /** The checkpoint and the appends share the disk, so the heartbeats wait for several flushes in a row. */
    @Test
    void aLeaderThatTheQuorumNeedsOutwaitsItsCheckpointOnASlowDisk() {
        Scenario scenario = Scenario.of(1, 2, Seeds.ALL)
                .with(Trait.DISKS)
                .with(Trait.FULL_WORKLOAD)
                .startAll()
                .sleep(8_000)
                .slowDisk(Scenario.LEADER, 600, 6_000)
                .checkpoint(Scenario.LEADER)
                .sleep(7_000);

        assertThat(Runner.run(scenario).history().groups.values())
                .singleElement()
                .satisfies(group ->
                        assertThat(group.votersDuring(8_000, 15_000)).allMatch(voters -> voters.leader() != null));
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

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.explorer.run.Tolerance;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that must not bootstrap, because a group exists. One that uses another directory is like one whose volume is not mounted. */
class ExistingGroupTest {
    private static void restartWithoutVolumes(DurableCluster cluster) {
        cluster.powerOff(0, 1, 2);
        cluster.options
                .setExistingGroup(true)
                .setBootstrapTimeout(Duration.ZERO)
                .setConsistentDataDir("/empty");
        cluster.start(0, 1, 2);
        cluster.sleep(10);
        IntStream.of(0, 1, 2).forEach(host -> assertWaits(cluster, host));
    }

    private static void assertWaits(DurableCluster cluster, int host) {
        assertThat(cluster.status(host).group()).isNull();
        assertThat(cluster.status(host).trouble()).contains("existing-group");
    }

    @ParameterizedTest
    @CsvSource({"FULL, 180", "NONE, 25"})
    void membersWithoutTheirVolumesWaitAndResumeWithThem(Tolerance tolerance, int limitSeconds) {
        DurableCluster.run(cluster -> {
            tolerance.applyTo(cluster.options);
            cluster.form(3);
            restartWithoutVolumes(cluster);
            Future<Long> invoice =
                    cluster.submit(0, data -> data.counter("counter").incrementAndGet());
            cluster.simulation.runUntil(invoice::isComplete, Duration.ofSeconds(limitSeconds));
            assertThat(invoice.cause()).hasMessageContaining("existing-group").hasMessageNotContaining("--allow-empty");

            cluster.stop(0, 1);
            cluster.options.setConsistentDataDir(DurableCluster.DIRECTORY);
            cluster.start(0, 1);

            assertThat(cluster.counter(2)).isEqualTo(5);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hearingOfEndedVotersForbidsABootstrapOnlyIfTheyKeepTheirVotes(boolean keepsVote) {
        DurableCluster.run(cluster -> {
            cluster.options.setKeepVote(keepsVote).setBootstrapTimeout(Duration.ofSeconds(5));
            cluster.form(3);
            cluster.host(5).start(new GossipNodeOptions().addSeedNode("members.test:7280")); // it only relays gossip
            cluster.sleep(3);
            cluster.options.addSeedNode(cluster.host(5).address() + ":7280");

            cluster.powerOff(0, 1, 2);
            cluster.options.setConsistentDataDir("/empty");
            cluster.start(0, 1, 2);
            cluster.sleep(15);

            if (keepsVote) {
                assertThat(cluster.status(0).group()).isNull();
                assertThat(cluster.status(0).trouble()).contains("keep-vote");
                cluster.stop(0, 1);
                cluster.options.setConsistentDataDir(DurableCluster.DIRECTORY);
                cluster.start(0, 1);
            }
            assertThat(cluster.counter(2)).isEqualTo(keepsVote ? 5 : 0);
        });
    }

    @Test
    void aBackupCanBeRestored() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            Path backup = cluster.call(0, ConsistentData::backup);
            restartWithoutVolumes(cluster);

            cluster.call(0, data -> data.restore(backup));

            cluster.awaitVoters(1, 3);
            assertThat(cluster.counter(1)).isEqualTo(5);
        });
    }

    @Test
    void aSingleMemberWaitsForAnOperatorsRestart() {
        DurableCluster.run(cluster -> {
            cluster.options.setExpectedMembers(1).setSeedNodes(List.of()).setExistingGroup(true);
            cluster.start(0);
            cluster.sleep(70);
            assertWaits(cluster, 0);

            cluster.call(0, data -> data.restart(true));

            assertThat(cluster.add(0, 1)).isOne();
        });
    }

    @Test
    void aMemberDoesNotCompleteTheMajorityOfOneWithoutTheSetting() {
        DurableCluster.run(cluster -> {
            cluster.options.setBootstrapTimeout(Duration.ZERO);
            cluster.start(0);
            cluster.options.setExistingGroup(true);
            cluster.start(1, 2);
            cluster.sleep(10);

            assertThat(cluster.status(0).group()).isNull();
            assertWaits(cluster, 1);
        });
    }
}

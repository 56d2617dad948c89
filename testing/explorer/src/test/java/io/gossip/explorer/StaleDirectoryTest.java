/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what happens to a {@code consistent-data-dir} that is outdated or was copied. */
@Tag("slow")
class StaleDirectoryTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void besideARivalTheOperatorChoosesEitherGroup(boolean keepsStored) {
        DurableCluster.run(cluster -> {
            parkTwo(cluster);
            assertThat(cluster.counter(2)).isEqualTo(50);

            cluster.restartGroup(keepsStored ? 0 : 2);
            cluster.sleep(3);
            cluster.awaitVoters(1, 3);
            assertThat(cluster.counter(1)).isEqualTo(keepsStored ? 5 : 50);
            assertThat(cluster.host(1).disk().files()).anyMatch(file -> file.contains("retired"));
        });
    }

    @Test
    void aReplicaStaysParkedWhenItsRivalIsGone() {
        DurableCluster.run(cluster -> {
            parkTwo(cluster);
            cluster.powerOff(0, 1, 2);
            cluster.start(0, 1, 2);
            cluster.sleep(8);

            assertThat(cluster.status(0).trouble()).contains("does not vote");
            assertThat(cluster.status(2).leader()).isNull();
            cluster.restartGroup(0);
            assertThat(cluster.counter(2)).isEqualTo(5);
        });
    }

    @Test
    void theOnlyVoterDoesNotLeadBesideAnEmptyGroupThatStartedFirst() {
        DurableCluster.runWithBothDefaults(cluster -> {
            cluster.form(3);
            cluster.stop(0, 1, 2);
            cluster.start(3, 4);
            assertThat(cluster.counter(3)).isZero();
            cluster.start(2);

            assertThatThrownBy(() ->
                            cluster.call(2, data -> data.counter("counter").get()))
                    .cause()
                    .isInstanceOf(IllegalStateException.class);
            assertThat(cluster.counter(3)).isZero();
            cluster.restartGroup(2);
            cluster.awaitVoters(2, 3);
            assertThat(cluster.counter(3)).isEqualTo(5);
        });
    }

    @Test
    void aMajorityThatReturnsAfterARestartJoinsTheSuccessor() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.powerOff(1, 2);
            cluster.sleep(8);
            cluster.restartGroup(0);
            cluster.add(0, 1);

            cluster.start(1, 2);
            assertThat(cluster.counter(1)).isEqualTo(6);
        });
    }

    @Test
    void tokensExceedThoseOfAGroupThatRanMeanwhile() {
        DurableCluster.run(cluster -> {
            runWithoutDirectories(cluster);
            long token =
                    cluster.call(0, data -> data.lock("lock", ofSeconds(10))).token();
            cluster.powerOff(0, 1, 2);
            cluster.start(0, 1, 2);

            assertThat(cluster.call(0, data -> data.lock("lock", ofSeconds(10))).token())
                    .isGreaterThan(token);
        });
    }

    @Test
    void tokensGrowInARestartFromALogThatMissedAResume() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.powerOff(0, 1, 2);
            cluster.sleep(60);
            cluster.start(0, 1);
            long token =
                    cluster.call(0, data -> data.lock("lock", ofSeconds(10))).token();
            cluster.powerOff(0, 1);
            cluster.start(2);
            cluster.sleep(6);
            cluster.restartGroup(2);

            assertThat(cluster.call(2, data -> data.lock("lock", ofSeconds(10))).token())
                    .isGreaterThan(token);
        });
    }

    @Test
    void theLogOfADisplacedSoleVoterOutlastsItsNextPromotion() {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            cluster.stop(1);
            cluster.host(0).disk().copyTo(cluster.host(2));
            cluster.add(0, 20);
            cluster.launch(2, 0);
            cluster.sleep(38); // the copy is held for 30 s, because its only seed node is its twin
            cluster.powerOff(0);
            cluster.start(1);
            cluster.awaitVoters(1, 2);
            cluster.stop(2);
            cluster.start(0);
            cluster.awaitVoters(0, 2);
            cluster.stop(1); // only the leader restores
            cluster.awaitVoters(0, 1);
            String kept = DurableCluster.LOG + ".retired-displaced-"
                    + cluster.status(0).group() + "-1";

            cluster.call(0, data -> data.restore(Path.of(kept)).map(true));
            assertThat(cluster.counter(0)).isEqualTo(25);
        });
    }

    @Test
    void aMemberWithARetiredLogSaysSoWhenItJoinsARival() {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            cluster.stop(0, 1);
            cluster.start(2, 3);
            assertThat(cluster.counter(2)).isZero();
            cluster.start(0);
            cluster.awaitVoters(0, 3);

            assertThat(cluster.simulation.timeline().toString()).contains("has a retired log");
            assertThat(cluster.host(0).disk().files()).anyMatch(file -> file.contains("retired"));
        });
    }

    @Test
    void aCopyDisplacesTheOriginalAndIsReplacedIfItLacksEntries() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            int leader = cluster.leader(0);
            int original = (leader + 1) % 3;
            cluster.host(original).disk().copyTo(cluster.host(3));
            cluster.add(leader, 20);
            cluster.simulation.await(cluster.launch(3, original).ready());
            cluster.sleep(10);
            assertThat(cluster.status(original).isVoter()).isFalse();

            cluster.powerOff(original, (leader + 2) % 3);
            assertThat(cluster.counter(3)).isEqualTo(25);
        });
    }

    /** Leaves a counter of 5 in the directories, and one of 50 in the running group. */
    private static void runWithoutDirectories(DurableCluster cluster) {
        cluster.form(3);
        cluster.powerOff(0, 1, 2);
        cluster.options.setConsistentDataDir(null);
        cluster.form(3);
        cluster.add(0, 45);
        cluster.options.setConsistentDataDir(DurableCluster.DIRECTORY);
    }

    private static void parkTwo(DurableCluster cluster) {
        runWithoutDirectories(cluster);
        for (int host = 0; host < 2; host++) {
            cluster.stop(host);
            cluster.start(host);
            cluster.sleep(5);
            assertThat(cluster.status(host).trouble()).contains("does not vote");
        }
    }
}

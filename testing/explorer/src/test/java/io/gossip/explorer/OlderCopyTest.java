/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.internal.simulation.Port;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that an older copy of a {@code consistent-data-dir}, in which the counter is 5, does not erase later writes. */
@Tag("slow")
class OlderCopyTest {
    private static final int ARCHIVE = 5;
    private static final long LATEST = 25;

    @Test
    void twoStartsFromOneCopyGetDifferentIdentitiesWhileItsGenerationIsAheadOfTheClock() {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .with(Trait.DISKS)
                .with(Trait.NO_WAITS)
                .jumpClock(2, 600_000, 5_000)
                .startAll()
                .sleep(6_000)
                .kill(2)
                .copyDisk(2)
                .start(2)
                .sleep(5_000)
                .kill(2)
                .restoreDisk(2)
                .start(2)
                .sleep(10_000);

        assertThat(Expect.passes(scenario, Checker.NODE_LEFT).history().lives)
                .extracting(life -> life.vertxId)
                .hasSize(5)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSoleVoterIsParkedByAMemberThatHasCommittedMore(boolean hasRunAlone) {
        DurableCluster.run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            writeAfterACopyOfTheLastVoter(cluster);
            cluster.stop(2, 1, 0);
            putCopyBack(cluster);
            if (hasRunAlone) {
                cluster.start(0);
                write(cluster, 0, 60); // its log is now the longest
            }
            cluster.start(1, 2);
            if (!hasRunAlone) {
                cluster.start(0);
            }
            cluster.sleep(20);

            assertThat(cluster.problems(0)).contains(Kind.LOG_PARKED);
            assertThat(cluster.status(0).trouble()).contains("older copy");
            assertThat(cluster.status(1).leader()).isNull();
            assertThatThrownBy(() -> cluster.restartGroup(0)).cause().hasMessageContaining("m1 has stored a later log");
            assertThat(cluster.restartGroup(1)).isTrue();
            cluster.awaitVoters(0, 3);
            assertThat(cluster.counter(0)).isEqualTo(LATEST);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5}) // longer than a start waits for a silent member
    void aSoleVoterThatReturnsAtOnceIsParkedByAVoterThatHasKeptRunning(int pauseSeconds) {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            cluster.stop(1, 0);
            cluster.host(0).disk().copyTo(cluster.host(ARCHIVE));
            cluster.start(0, 1);
            cluster.awaitVoters(0, 2);
            cluster.options.setConsistentDataDir(null).setLiteMember(true);
            cluster.start(2); // it relays the keys of the paused voter
            cluster.options.setConsistentDataDir(DurableCluster.DIRECTORY).setLiteMember(false);
            write(cluster, 0, LATEST - 5);
            cluster.sleep(1);
            cluster.powerOff(0);
            putCopyBack(cluster);
            cluster.simulation.nameServer().put("members.test", () -> List.of(cluster.host(2)));
            var pause = cluster.member(1).pause();
            cluster.launch(0, 0);
            var read = cluster.submit(2, data -> data.counter("counter").addAndGet(0));
            cluster.sleep(pauseSeconds);
            pause.end();
            cluster.sleep(3);

            assertThat(read.succeeded()).isFalse();
            assertThat(cluster.simulation.timeline().toString()).containsOnlyOnce("Resumed this member's replica");
            assertThat(cluster.status(0).trouble()).contains("older copy");
        });
    }

    @Test
    void aCopyStaysParkedWithoutThatMemberUntilAnOperatorChoosesIt() {
        DurableCluster.run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            writeAfterACopyOfTheLastVoter(cluster);
            cluster.stop(2, 1, 0);
            putCopyBack(cluster);
            cluster.start(1, 0);
            cluster.sleep(3);
            cluster.powerOff(0, 1);
            cluster.start(0);
            cluster.sleep(8);
            assertThat(cluster.status(0).trouble()).contains("older copy");

            cluster.restartGroup(0);
            assertThat(cluster.counter(0)).isEqualTo(5);
        });
    }

    @Test
    void aParkedCopyGetsANewReplicaFromVotersThatHaveAQuorum() {
        DurableCluster.run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            writeAfterACopyOfTheLastVoter(cluster);
            cluster.powerOff(0, 1, 2);
            putCopyBack(cluster);
            cluster.start(1, 0);
            cluster.await(() -> cluster.problems(0).contains(Kind.LOG_PARKED));

            var read = cluster.submit(0, data -> data.counter("counter").addAndGet(0));
            cluster.start(2);
            assertThat(cluster.simulation.await(read))
                    .as("an operation that has waited for the election")
                    .isEqualTo(LATEST);
            cluster.await(
                    () -> cluster.problems(0).isEmpty() && cluster.status(0).isVoter());
            cluster.awaitVoters(0, 3);
            cluster.powerOff(1);
            assertThat(cluster.counter(0)).isEqualTo(LATEST);
        });
    }

    @Test
    void twoCopiesDoNotElectEachOtherBesideAVoterThatHasCommittedMore() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.host(0).disk().copyTo(cluster.host(ARCHIVE));
            cluster.host(1).disk().copyTo(cluster.host(ARCHIVE - 1));
            write(cluster, 2, LATEST - 5);
            cluster.sleep(1);
            cluster.powerOff(0, 1);
            cluster.sleep(8);
            putCopyBack(cluster);
            cluster.host(ARCHIVE - 1).disk().copyTo(cluster.host(1));
            var blocked = cluster.host(2).block(Port.PEER);
            cluster.start(0, 1);
            cluster.sleep(10);
            assertThat(cluster.status(0).leader()).isNull();

            blocked.end();
            assertThat(cluster.counter(0)).isEqualTo(LATEST);
        });
    }

    @Test
    void copiesOfSeveralVotersSayWhyTheyElectNoLeader() {
        DurableCluster.run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            cluster.form(3);
            cluster.host(0).disk().copyTo(cluster.host(ARCHIVE));
            cluster.host(1).disk().copyTo(cluster.host(ARCHIVE - 1));
            write(cluster, 2, LATEST - 5);
            cluster.sleep(1);
            cluster.stop(2, 1, 0);
            putCopyBack(cluster);
            cluster.host(ARCHIVE - 1).disk().copyTo(cluster.host(1));
            cluster.start(2, 1, 0);
            cluster.sleep(20);

            assertThat(cluster.status(0).trouble()).contains("is an older copy").doesNotContain("missing voters");
            assertThatThrownBy(() -> cluster.restartGroup(0)).cause().hasMessageContaining("m2 has stored a later log");
            cluster.restartGroup(2);
            assertThat(cluster.counter(0)).isEqualTo(LATEST);
        });
    }

    @Test
    void aLaterLogIsKeptBesideAGroupThatHasContinuedFromACopy() {
        DurableCluster.run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            writeAfterACopyOfTheLastVoter(cluster);
            cluster.stop(2, 1, 0);
            putCopyBack(cluster);
            cluster.start(0, 3);
            cluster.awaitVoters(0, 2);
            write(cluster, 0, 60);
            cluster.start(1);
            cluster.awaitVoters(1, 3);
            String kept = DurableCluster.LOG + ".retired-displaced-"
                    + cluster.status(1).group() + "-1";
            cluster.await(() -> cluster.host(1).disk().files().contains(kept));
            cluster.sleep(1);
            assertThat(cluster.simulation.timeline().toString()).contains("Kept a retired Raft log as " + kept);

            cluster.stop(0, 3);
            cluster.awaitVoters(1, 1);
            cluster.call(1, data -> data.restore(Path.of(kept)).map(true));
            assertThat(cluster.counter(1)).isEqualTo(LATEST);
        });
    }

    @Test
    void aVoterThatWasOnlyDownCatchesUpAndLeadsAgain() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.powerOff(0);
            cluster.await(() -> !List.of("m0", "null")
                    .contains(String.valueOf(cluster.status(1).leader())));
            write(cluster, 1, LATEST - 5);
            cluster.powerOff(2);
            cluster.sleep(8);

            cluster.start(0);
            assertThat(cluster.counter(0)).isEqualTo(LATEST);
            cluster.powerOff(1);
            cluster.start(2);
            assertThat(cluster.counter(2)).isEqualTo(LATEST);
            assertThat(cluster.simulation.timeline().toString()).doesNotContain("older copy");
        });
    }

    private static void writeAfterACopyOfTheLastVoter(DurableCluster cluster) {
        cluster.form(3);
        cluster.stop(2, 1, 0);
        cluster.host(0).disk().copyTo(cluster.host(ARCHIVE));
        cluster.start(0, 1, 2);
        cluster.awaitVoters(0, 3);
        write(cluster, 0, LATEST - 5);
        cluster.sleep(1);
    }

    private static void putCopyBack(DurableCluster cluster) {
        cluster.host(ARCHIVE).disk().copyTo(cluster.host(0));
    }

    private static void write(DurableCluster cluster, int host, long entries) {
        for (long i = 0; i < entries; i++) {
            cluster.add(host, 1);
        }
    }
}

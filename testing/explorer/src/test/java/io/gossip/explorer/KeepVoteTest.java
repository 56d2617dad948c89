/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Port;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what routine work does to three durable voters, with {@code keep-vote} and without it. */
@Tag("slow")
class KeepVoteTest {
    private long acknowledged;

    private static void run(boolean keepsVote, Consumer<DurableCluster> body) {
        DurableCluster.run(cluster -> {
            cluster.options.setKeepVote(keepsVote);
            cluster.form(3);
            body.accept(cluster);
        });
    }

    @ParameterizedTest(name = "at an exit: {0}")
    @ValueSource(booleans = {false, true})
    void aLeaderPassesTheLeadershipOnAndResumesItsLog(boolean exits) {
        run(true, cluster -> {
            int leader = cluster.leader(0);
            int other = (leader + 1) % 3;
            if (exits) {
                cluster.simulation.await(cluster.drain(leader)::isDone);
                cluster.member(leader).kill();
            } else {
                cluster.stop(leader);
            }
            assertThat(cluster.status(other).leader()).isNotNull().doesNotStartWith("m" + leader);
            cluster.sleep(10);
            assertThat(cluster.status(other).voters()).hasSize(3);
            assertThat(cluster.host(leader).disk().files()).noneMatch(file -> file.contains("retired"));

            cluster.start(leader);
            cluster.powerOff(other);
            assertThat(cluster.counter(leader)).isEqualTo(5);
            assertThat(log(cluster)).contains("Resumed this member's replica").doesNotContain("may be lost");
        });
    }

    @ParameterizedTest(name = "at an exit: {0}")
    @ValueSource(booleans = {false, true})
    void aStopWaitsForAVoterThatLacksWrites(boolean exits) {
        run(true, cluster -> {
            int leader = cluster.leader(0);
            int stopping = (leader + 1) % 3;
            Fault cut = cluster.host((leader + 2) % 3).block(Port.PEER);
            cluster.add(leader, 1);
            CompletableFuture<?> end = exits
                    ? cluster.drain(stopping)
                    : cluster.member(stopping).stop().toCompletionStage().toCompletableFuture();
            assertThat(cluster.simulation.runUntil(end::isDone, ofSeconds(6))).isFalse();

            cut.end();
            cluster.await(end::isDone);
            assertThat(log(cluster)).doesNotContain("have confirmed in time");
        });
    }

    @Test
    void aStopThatGetsNoConfirmationEndsWithAWarning() {
        run(true, cluster -> {
            cluster.host(2).block(Port.PEER);
            cluster.sleep(3);
            cluster.stop(0);

            assertThat(log(cluster)).containsOnlyOnce("have confirmed in time");
        });
    }

    @Test
    void aDurableMemberReplacesAVoterUnlessItStopsToo() {
        run(true, cluster -> {
            cluster.start(3, 4);
            cluster.stop(0);
            int spare = cluster.status(3).isVoter() ? 4 : 3;
            cluster.awaitVoters(1, 3);
            assertThat(cluster.status(1).voters()).containsExactly("m1", "m2", "m" + (7 - spare));

            cluster.simulation.await(cluster.drain(spare)::isDone);
            cluster.stop(1);
            assertThat(cluster.status(2).voters()).containsExactly("m1", "m2", "m" + (7 - spare));
            assertThat(log(cluster)).doesNotContain("delays its stop");
        });
    }

    @Test
    void aWorkerWithoutADirectoryGetsNoVoteAndAdvisesStartingTheVoters() {
        run(true, cluster -> {
            startInMemory(cluster, 3);
            cluster.member(0).kill();
            cluster.sleep(10);
            cluster.stop(1, 2);
            cluster.sleep(6);
            assertThat(cluster.status(3).isVoter()).isFalse();
            assertThat(cluster.status(3).trouble()).contains("Start the missing voters with their directories");

            cluster.start(0, 1);
            assertThat(cluster.counter(3)).isEqualTo(5);
            cluster.sleep(5);
            assertThat(cluster.status(0).voters()).hasSize(3).doesNotContain("m3");
        });
    }

    @Test
    void aWorkerThatWasAmongTheFirstVotersGivesWayToADurableMember() {
        DurableCluster.run(cluster -> {
            startInMemory(cluster, 3);
            cluster.start(0, 1);
            cluster.awaitVoters(0, 3);
            cluster.add(3, 5);

            cluster.start(2);
            cluster.await(() -> cluster.status(0).voters().equals(List.of("m0", "m1", "m2")));
            cluster.stop(0, 1, 2);
            cluster.member(3).kill();
            cluster.start(0, 1);
            assertThat(cluster.counter(0)).isEqualTo(5);
        });
    }

    @Test
    void aWorkerDoesNotTakeTheVoteOfAFollowerThatHasLostEntries() {
        run(true, cluster -> {
            startInMemory(cluster, 3);
            int follower = (cluster.leader(0) + 1) % 3;
            cluster.host(follower).disk().copyTo(cluster.host(5));
            cluster.add(0, 1);
            cluster.sleep(1);
            cluster.stop(follower);
            cluster.host(5).disk().copyTo(cluster.host(follower));
            cluster.start(follower);
            cluster.sleep(10);

            assertThat(cluster.status(3).voters()).containsExactly("m0", "m1", "m2");
            assertThat(cluster.counter(follower)).isEqualTo(6);
        });
    }

    @Test
    void noWriteIsAcknowledgedOnOneDiskBesideAFailedOne() {
        run(true, cluster -> {
            cluster.host(0).disk().fail();
            cluster.add(1, 1);
            cluster.sleep(3);
            cluster.stop(1);

            assertThatThrownBy(
                            () -> cluster.call(2, data -> data.counter("other").incrementAndGet()))
                    .hasMessageContaining("no quorum");
            cluster.start(1);
            assertThat(cluster.counter(1)).isEqualTo(6);
        });
    }

    @ParameterizedTest(name = "keep-vote={0}")
    @ValueSource(booleans = {false, true})
    void twoEvictionsThatDeleteTheDirectoriesLoseNoWrite(boolean keepsVote) {
        run(keepsVote, cluster -> {
            int survivor = stopTwoUnderWrites(cluster);
            int[] evicted = others(survivor);
            IntStream.of(evicted).forEach(host -> cluster.host(host).disk().wipe());
            IntStream.of(evicted).forEach(host -> cluster.launch(host, host));
            if (keepsVote) {
                expectStall(cluster, evicted[0]);
                cluster.await(() -> cluster.problems(evicted[0]).contains(Kind.START_HELD));
                String group = cluster.status(survivor).group();
                cluster.stop(survivor);
                cluster.sleep(70); // beyond bootstrap-timeout
                assertThat(cluster.status(evicted[0]).group()).isEqualTo(group);
                cluster.start(survivor);
                expectStall(cluster, survivor);
                cluster.restartGroup(survivor);
            }

            cluster.awaitVoters(survivor, 3);
            cluster.await(() -> cluster.isReady(evicted[0]));
            assertThat(cluster.counter(evicted[0])).isGreaterThanOrEqualTo(acknowledged);
        });
    }

    /** A leader that has not stepped down yet gives the new member a log. */
    @ParameterizedTest(name = "replaced after {0} s")
    @ValueSource(ints = {0, 1, 2, 10})
    void anUpdateAfterScalingToTwoStallsBeforeItDeletesTheLastDirectory(int seconds) {
        run(true, cluster -> {
            cluster.stop(2);
            cluster.sleep(60);
            cluster.stop(0);
            cluster.sleep(seconds);
            cluster.launch(3, 3);
            cluster.sleep(330);
            assertThat(cluster.isReady(3)).isFalse();
            cluster.member(3).kill();
            cluster.launch(3, 3);
            cluster.sleep(60);
            assertThat(cluster.isReady(3))
                    .as("after a restart on the same directory")
                    .isFalse();

            cluster.restartGroup(1);

            cluster.await(() -> cluster.isReady(3));
            cluster.stop(1);
            cluster.start(4);
            assertThat(cluster.counter(4)).isEqualTo(5);
        });
    }

    @ParameterizedTest(name = "keep-vote={0}")
    @ValueSource(booleans = {false, true})
    void scalingToOneLosesNoWrite(boolean keepsVote) {
        run(keepsVote, cluster -> {
            int survivor = stopTwoUnderWrites(cluster);
            if (keepsVote) {
                expectStall(cluster, survivor);
                cluster.restartGroup(survivor);
            }

            cluster.awaitVoters(survivor, 1);
            assertThat(cluster.counter(survivor)).isGreaterThanOrEqualTo(acknowledged);
        });
    }

    @ParameterizedTest(name = "keep-vote={0}")
    @ValueSource(booleans = {false, true})
    void aRolloutOfTwoAtATimeLosesNoWriteAndNeedsNoOperator(boolean keepsVote) {
        run(keepsVote, cluster -> {
            int survivor = stopTwoUnderWrites(cluster);
            if (keepsVote) {
                expectStall(cluster, survivor);
            } else {
                cluster.awaitVoters(survivor, 1);
            }

            cluster.start(others(survivor));
            cluster.awaitVoters(survivor, 3);
            assertThat(cluster.counter(survivor)).isGreaterThanOrEqualTo(acknowledged);
        });
    }

    @Test
    void oneDataMemberWithoutTheSettingTurnsItOff() {
        run(true, cluster -> {
            cluster.stop(0);
            cluster.options.setKeepVote(false);
            cluster.start(0);
            cluster.stop(1, 2);

            cluster.awaitVoters(0, 1);
            assertThat(cluster.counter(0)).isEqualTo(5);
        });
    }

    @Test
    void aReturnToMemoryStallsWhileTheSettingIsOn() {
        run(true, cluster -> {
            cluster.stop(0);
            launchInMemory(cluster, 0);
            cluster.sleep(20);
            assertThat(cluster.isReady(0)).as("so a rolling update waits").isFalse();
            assertThat(cluster.add(2, 1)).isEqualTo(6);

            cluster.stop(1);
            launchInMemory(cluster, 1);
            expectStall(cluster, 1);
            cluster.stop(1);
            cluster.start(1);
            assertThat(cluster.counter(2)).isEqualTo(6);
        });
    }

    /** {@return the third member, which is a follower with a slow disk, and so lacks the latest writes when the stops begin} */
    private int stopTwoUnderWrites(DurableCluster cluster) {
        int leader = cluster.leader(0);
        int survivor = (leader + 1) % 3;
        Fault slow = cluster.host(survivor).disk().slow(ofMillis(200));
        Fault cut = cluster.host(survivor).block(Port.PEER);
        write(cluster, leader);
        cluster.await(() -> acknowledged > 10);
        cut.endAfter(ofMillis(300));
        cluster.simulation.await(Future.all(IntStream.of(others(survivor))
                .mapToObj(host -> cluster.member(host).stop())
                .toList()));
        slow.end();
        return survivor;
    }

    private void write(DurableCluster cluster, int host) {
        cluster.submit(host, data -> data.counter("counter").incrementAndGet()).onSuccess(value -> {
            acknowledged = value;
            write(cluster, host);
        });
    }

    private static void expectStall(DurableCluster cluster, int host) {
        cluster.sleep(8);
        assertThat(cluster.status(host).trouble())
                .containsSubsequence(
                        "keep-vote", "Start the missing voters with their directories", "gossip group restart");
        assertThat(cluster.simulation
                        .timeline()
                        .toString()
                        .lines()
                        .filter(line -> line.contains("Start the missing voters")))
                .isNotEmpty()
                .noneMatch(line -> line.contains("gossip group restart"));
    }

    private static void startInMemory(DurableCluster cluster, int host) {
        launchInMemory(cluster, host);
        cluster.simulation.await(cluster.member(host).ready());
    }

    private static void launchInMemory(DurableCluster cluster, int host) {
        cluster.options.setConsistentDataDir(null);
        cluster.launch(host, host);
        cluster.options.setConsistentDataDir(DurableCluster.DIRECTORY);
    }

    private static int[] others(int host) {
        return new int[] {(host + 1) % 3, (host + 2) % 3};
    }

    private static String log(DurableCluster cluster) {
        return cluster.simulation.timeline().toString();
    }
}

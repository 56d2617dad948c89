/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.consistent.internal.member.LocalState;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.explorer.run.Fields;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.HostDisk;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what a member does while it cannot write to its {@code consistent-data-dir}, and afterwards. */
@Tag("slow")
class FailedDiskTest {
    private static final List<String> ORDINARY_FILES = List.of("/data/lock", "/data/member.log", DurableCluster.LOG);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachVoterResumesWhenItsDiskWorksAgain(boolean isFull) {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            String group = cluster.status(0).group();
            for (int host : List.of(0, 1, 2)) {
                HostDisk disk = cluster.host(host).disk();
                Fault fault = isFull ? disk.fill() : disk.fail();
                awaitWithdrawal(cluster, host);
                cluster.sleep(5);
                assertThat(cluster.add(host, 1)).isEqualTo(6 + host);
                assertThat(cluster.status(host).isVoter()).isFalse();
                assertThat(disk.files()).isEqualTo(ORDINARY_FILES);

                fault.end();
                awaitVote(cluster, host);
                cluster.await(() -> cluster.problems(host).isEmpty());
                assertThat(disk.files()).isEqualTo(ORDINARY_FILES);
            }
            cluster.sleep(2);
            cluster.powerOff(0, 1, 2);
            cluster.start(0, 2);
            assertThat(cluster.counter(2)).isEqualTo(8);
            assertThat(cluster.status(2).group()).isEqualTo(group);
        });
    }

    @Test
    void aGroupWhoseDisksWereAllFullResumesWithoutAnOperator() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            List<Fault> faults = IntStream.range(0, 3)
                    .mapToObj(host -> cluster.host(host).disk().fill())
                    .toList();
            awaitWithdrawal(cluster, cluster.leader(0));
            cluster.sleep(60);
            assertThat(cluster.status(0).leader()).isNull();

            faults.forEach(Fault::end);
            IntStream.range(0, 3).forEach(host -> awaitVote(cluster, host));
            assertThat(cluster.counter(0)).isEqualTo(5);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneOfTwoInitialVotersMayStopBeforeItHasStoredItsReplica(boolean restartsBoth) {
        DurableCluster.run(cluster -> {
            cluster.start(0);
            Fault fault = cluster.host(0).disk().fill();
            cluster.start(1);
            cluster.await(() -> cluster.status(1).isVoter());
            String group = cluster.status(1).group();
            cluster.stop(0);
            fault.end();
            if (restartsBoth) {
                cluster.stop(1);
                cluster.start(1);
            }

            cluster.start(0);

            assertThat(cluster.add(0, 5)).isEqualTo(5);
            cluster.powerOff(0, 1);
            cluster.start(0, 1);
            assertThat(cluster.counter(0)).isEqualTo(5);
            assertThat(cluster.status(0).group()).isEqualTo(group);
        });
    }

    @ParameterizedTest(name = "{0} members, restarted: {1}")
    @CsvSource({"1, false", "1, true", "2, false", "3, false"})
    void aBootstrapThatNoDiskHasStoredCompletesWithoutAnOperator(int size, boolean restarts) {
        DurableCluster.run(cluster -> {
            int[] hosts = IntStream.range(0, size).toArray();
            cluster.options.setExpectedMembers(size);
            if (size == 1) {
                cluster.options.setSeedNodes(List.of()).setListenAddress("0.0.0.0:7280");
            }
            cluster.start(hosts);
            List<Fault> faults = IntStream.of(hosts)
                    .mapToObj(host -> cluster.host(host).disk().fill())
                    .toList();
            cluster.await(() ->
                    IntStream.of(hosts).allMatch(host -> cluster.problems(host).contains(Kind.DISK_FAILED)));
            assertThat(cluster.status(0).leader()).isNull();
            if (restarts) {
                cluster.options.addSeedNode("members.test:7280");
                cluster.start(1); // it would remember a group that it has heard of
                cluster.sleep(2);
                cluster.options.setSeedNodes(List.of());
                cluster.powerOff(0);
            }

            faults.forEach(Fault::end);
            if (restarts) {
                cluster.start(0);
            }

            assertThat(cluster.add(0, 5)).isEqualTo(5);
            cluster.options.addSeedNode("members.test:7280");
            cluster.start(4);
            assertThat(cluster.counter(4)).isEqualTo(5);
        });
    }

    @Test
    void aVoterThatWasReplacedMeanwhileCanBecomeOneAgain() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.start(3);
            Fault full = cluster.host(0).disk().fill();
            awaitWithdrawal(cluster, 0);
            cluster.await(() -> cluster.status(3).voters().equals(List.of("m1", "m2", "m3")));
            full.end();
            cluster.await(() -> cluster.problems(0).isEmpty());

            cluster.stop(3);
            cluster.await(() -> cluster.status(1).voters().equals(List.of("m0", "m1", "m2")));
            cluster.powerOff(1);
            assertThat(cluster.counter(0)).isEqualTo(5);
        });
    }

    @Test
    void aFirstVoterThatWasNeverStoredStartsWhenItCanBe() {
        DurableCluster.run(cluster -> {
            cluster.options.setExpectedMembers(2);
            cluster.launch(0, 0);
            cluster.sleep(3);
            Fault full = cluster.host(0).disk().fill();
            cluster.launch(1, 1);
            cluster.await(() -> cluster.problems(0).contains(Kind.DISK_FAILED));
            cluster.sleep(3);
            full.end();

            awaitVote(cluster, 0);
            assertThat(cluster.add(0, 1)).isOne();
        });
    }

    @Test
    void aLogOfAGroupThatWasReplacedMeanwhileIsRetired() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            Fault full = cluster.host(0).disk().fill();
            awaitWithdrawal(cluster, 0);
            cluster.powerOff(2);
            cluster.sleep(8);
            cluster.restartGroup(1);
            cluster.add(1, 1);

            full.end();
            awaitVote(cluster, 0);
            cluster.awaitVoters(0, 2);
            assertThat(cluster.counter(0)).isEqualTo(6);
            assertThat(cluster.host(0).disk().files()).anyMatch(file -> file.contains("retired-0-"));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membersWhoseLogsAreGoneDoNotVoteAndKeepTheirDataForAnExport(boolean isUnmounted) {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            int leader = cluster.leader(0);
            for (int host = 0; host < 3; host++) {
                cluster.host(host).disk().delete(isUnmounted ? DurableCluster.DIRECTORY : DurableCluster.LOG);
            }
            awaitWithdrawal(cluster, leader);
            cluster.sleep(60);

            for (int host = 0; host < 3; host++) {
                assertThat(cluster.status(host).isVoter()).isFalse();
                assertThat(cluster.host(host).disk().files()).noneMatch(file -> file.contains("raft.log"));
                assertThat(exportedCounter(cluster, host)).isEqualTo(5);
            }
            assertThat(cluster.simulation.timeline().toString()).contains("has lost the Raft log");
        });
    }

    @Test
    void resumedAndRetiredLogsAreExportedWithoutAQuorum() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.stop(0);
            cluster.add(1, 1);
            cluster.powerOff(1, 2);
            cluster.start(0, 1);

            assertThat(exportedCounter(cluster, 0)).isEqualTo(5);
            assertThat(exportedCounter(cluster, 1)).isEqualTo(6);
            cluster.start(2);
            assertThat(cluster.counter(1)).isEqualTo(6);
        });
    }

    @Test
    void aLogStaysBelowTwiceTheStateAndOneSnapshotInterval() {
        DurableCluster.run(cluster -> {
            int stateBytes = 1 << 20;
            int valueBytes = 100_000;
            cluster.options.setMaxConsistentBytes(stateBytes);
            cluster.form(2);
            long longest = 0;
            for (int i = 0; i < 200; i++) {
                int key = i % 8;
                cluster.call(
                        0,
                        data -> data.map("map").put(key, "x".repeat(valueBytes)).map(true));
                longest = Math.max(longest, cluster.host(0).disk().read(DurableCluster.LOG).length);
            }

            assertThat(longest).isLessThan(2 * stateBytes + (8 << 20));
        });
    }

    /** Only a write finds out that the disk has failed. */
    private static void awaitWithdrawal(DurableCluster cluster, int host) {
        cluster.submit(
                host, data -> data.map("map").put("key", "x".repeat(20_000)).map(true));
        cluster.await(() -> cluster.problems(host).contains(Kind.DISK_FAILED));
    }

    private static void awaitVote(DurableCluster cluster, int host) {
        cluster.await(() -> !cluster.problems(host).contains(Kind.DISK_FAILED)
                && cluster.status(host).isVoter()
                && cluster.status(host).trouble() == null);
    }

    private static long exportedCounter(DurableCluster cluster, int host) {
        Object data =
                Objects.requireNonNull(cluster.member(host).node()).group().orElseThrow();
        LocalState local = cluster.simulation.await(
                Future.fromCompletionStage(((RaftGroupMember) Fields.get(data, "member")).exportLocalState()));
        return local.state().stream()
                .flatMap(List::stream)
                .mapToLong(item -> item instanceof Counter counter ? counter.value() : 0)
                .sum();
    }
}

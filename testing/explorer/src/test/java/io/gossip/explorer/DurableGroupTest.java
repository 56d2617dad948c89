/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.common.internal.status.Durability;
import io.gossip.common.internal.status.StorageAdmin;
import io.gossip.consistent.ConsistentData;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that a group with {@code consistent-data-dir} resumes with all that it has acknowledged. */
@Tag("slow")
class DurableGroupTest {
    @Test
    void aMajorityResumesAtNewAddresses() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            String group = cluster.status(0).group();
            cluster.powerOff(0, 1, 2);
            cluster.host(0).disk().moveTo(cluster.host(3));
            cluster.host(1).disk().moveTo(cluster.host(4));
            cluster.simulation.await(Future.all(
                    cluster.launch(3, 0).ready(), cluster.launch(4, 1).ready()));

            assertThat(cluster.counter(3)).isEqualTo(5);
            assertThat(cluster.status(4).group()).isEqualTo(group);
            cluster.start(2);
            cluster.awaitVoters(2, 3);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstStatusWithVotersTellsWhetherTheGroupIsDurable(boolean hasDirectory) {
        DurableCluster.run(cluster -> {
            cluster.options.setExpectedMembers(2).setConsistentDataDir(hasDirectory ? DurableCluster.DIRECTORY : null);
            cluster.start(0);
            cluster.sleep(1);
            StorageAdmin storage = storage(cluster.member(0));
            cluster.launch(1, 1);

            GroupStatus status = cluster.status(0);
            for (int millis = 0; status.voters().isEmpty() && millis < 25_000; millis++) {
                assertThat(storage.latest().isDurable()).isFalse();
                cluster.simulation.sleep(ofMillis(1));
                status = cluster.status(0);
            }

            Durability facts = storage.latest();
            assertThat(status.voters()).isNotEmpty();
            assertThat(facts.isDurable()).isEqualTo(hasDirectory);
            assertThat(facts.memoryVoters()).isEqualTo(hasDirectory ? List.of() : status.voters());
        });
    }

    @Test
    void theOnlyVoterAwaitsNobodyAfterItHasLeft() {
        DurableCluster.run(cluster -> {
            cluster.options.setSeedNodes(List.of());
            cluster.form(1);
            StorageAdmin storage = storage(cluster.member(0));
            cluster.call(0, ConsistentData::leave);

            assertThat(cluster.status(0).voters()).isEmpty();
            assertThat(storage.latest().awaitedVoters()).isEmpty();
            assertThat(storage.latest().isDurable()).isFalse();
        });
    }

    private static StorageAdmin storage(Member member) {
        return StorageAdmin.of(Objects.requireNonNull(member.node())).orElseThrow();
    }

    @Test
    void aPlainNodeResumesWithItsGeneratedIdButWithoutItsKeys() {
        DurableCluster.run(cluster -> {
            GossipNodeOptions alone = new GossipNodeOptions()
                    .setExpectedMembers(1)
                    .setConsistentDataDir(DurableCluster.DIRECTORY)
                    .setListenAddress(cluster.host(0).gossipAddress());
            Set<String> ids = new HashSet<>();
            for (long start = 1; start <= 2; start++) {
                Member member = cluster.host(0).startNode(alone);
                cluster.simulation.await(member.ready());
                var node = Objects.requireNonNull(member.node());
                ids.add(node.self().nodeId());

                Optional<String> key =
                        cluster.simulation.await(member.call(vertx -> node.withState(access -> access.get("key"))));
                assertThat(key).isEmpty();
                Future<Long> counted = member.call(vertx -> node.withState(access -> access.set("key", "value"))
                        .compose(set -> ConsistentData.join(node))
                        .compose(data -> data.counter("counter").incrementAndGet()));
                assertThat(cluster.simulation.await(counted)).isEqualTo(start);
                cluster.powerOff(0);
            }
            assertThat(ids).hasSize(1);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriteIsAcknowledgedOnlyWhenTwoDisksHaveIt(boolean isLeaderSlow) {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            int leader = cluster.leader(0);
            int follower = (leader + 1) % 3;
            int absent = (leader + 2) % 3;
            int slow = isLeaderSlow ? leader : follower;
            cluster.powerOff(absent);
            Fault delay = cluster.host(slow).disk().slow(ofMillis(300));
            cluster.submit(leader, data -> data.counter("other").incrementAndGet()); // keeps the disk busy
            cluster.simulation.sleep(ofMillis(50));
            assertThat(cluster.add(leader, 1)).isEqualTo(6);
            cluster.powerOff(leader, follower);
            delay.end();

            cluster.start(slow, absent);
            assertThat(cluster.counter(absent)).isEqualTo(6);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 1_200})
    void aGroupResumesOnSlowDisks(int flushMillis) {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.powerOff(0, 1, 2);
            for (int host = 0; host < 3; host++) {
                cluster.host(host).disk().slow(ofMillis(flushMillis));
            }
            cluster.start(0, 1, 2);
            cluster.awaitVoters(0, 3);
            assertThat(cluster.add(0, 1)).isEqualTo(6);
        });
    }

    @Test
    void aCrashedVoterStaysInTheGroup() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.member(0).kill();
            cluster.sleep(15);
            cluster.add(1, 1);
            cluster.powerOff(1, 2);

            cluster.start(0, 1);
            assertThat(cluster.counter(0)).isEqualTo(6);
        });
    }

    @Test
    void aRestartedVoterOfAPairCausesNoRecovery() {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            String group = cluster.status(0).group();
            cluster.member(1).kill();
            cluster.sleep(3);
            cluster.start(1);

            assertThat(cluster.counter(1)).isEqualTo(5);
            assertThat(cluster.status(1).group()).isEqualTo(group);
        });
    }

    @Test
    void aMemberThatHasLostItsDiskNamesTheVoterThatKnowsTheMissingOnes() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.powerOff(1, 2);
            cluster.host(1).disk().wipe();
            cluster.launch(1, 1);
            cluster.sleep(16);

            assertThat(cluster.status(1).voters()).containsExactly("m0");
            assertThat(cluster.status(1).trouble()).contains("lists only the live voters", "ask m0.");
            assertThat(cluster.status(0).trouble()).contains("consistent-data-dir of m1, m2.");
        });
    }

    @Test
    void aPairWaitsForADirectoryAlthoughItsAddressWasTaken() {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            cluster.host(1).disk().moveTo(cluster.host(2));
            cluster.launch(1, 1);
            cluster.sleep(8);
            assertThat(cluster.status(0).trouble()).contains("consistent-data-dir of m1.");

            cluster.restartGroup(0);
            cluster.await(() -> cluster.isReady(1));
            assertThat(cluster.counter(1)).isEqualTo(5);
        });
    }

    @Test
    void resumedVotersAreRenewedBesideAMemberWithoutADirectory() {
        DurableCluster.run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            cluster.form(3);
            cluster.powerOff(0, 1, 2);
            cluster.start(0, 1);
            String group = cluster.status(cluster.leader(0)).group();
            cluster.options.setConsistentDataDir(null);
            cluster.launch(2, 2);
            Set<Integer> renewed = new HashSet<>();
            cluster.simulation.await(() -> {
                IntStream.of(0, 1)
                        .filter(host ->
                                cluster.host(host).disk().files().toString().contains("retired"))
                        .forEach(renewed::add);
                return renewed.size() == 2;
            });
            cluster.simulation.await(cluster.member(2).ready());
            cluster.await(() -> cluster.status(2).isVoter());
            cluster.awaitVoters(2, 3);

            assertThat(cluster.counter(2)).isEqualTo(5);
            assertThat(cluster.status(2).group()).isEqualTo(group);
        });
    }

    @Test
    void aSoleResumedVoterThatGetsNoResponseStartsASuccessorOnce() {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            cluster.stop(1, 0);
            cluster.start(0);
            assertThat(cluster.add(0, 1)).isEqualTo(6);
            cluster.options.setConsistentDataDir(null);
            cluster.host(0).block(Port.PEER).endAfter(ofSeconds(15));
            cluster.start(1);
            cluster.awaitVoters(0, 2);

            assertThat(cluster.status(0).group()).startsWith("1-");
            assertThat(cluster.counter(1)).isEqualTo(6);
        });
    }

    @Test
    void aRetiredLogIsFoundAgainInALaterOutage() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.start(3);
            cluster.stop(0);
            cluster.start(0);
            cluster.add(0, 1);
            cluster.powerOff(1, 2, 3);
            cluster.sleep(20);

            assertThat(cluster.restartGroup(0)).isTrue();
            assertThat(cluster.counter(0)).isEqualTo(5);
        });
    }

    @Test
    void anEmptyRestartIsRefusedBesideFullDisks() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.start(3);
            IntStream.range(0, 3).forEach(host -> cluster.host(host).disk().fill());
            cluster.submit(
                    3, data -> data.map("map").put("key", "x".repeat(400_000)).map(true));
            cluster.sleep(10);

            assertThatThrownBy(() -> cluster.call(3, data -> data.restart(true)))
                    .cause()
                    .hasMessageContaining("Repair their disks");
        });
    }

    @Test
    void membersThatLeftWaitForTheLastVoterAndNameIt() {
        DurableCluster.run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            cluster.form(3);
            cluster.stop(0, 1);
            cluster.add(2, 1);
            cluster.stop(2);
            cluster.start(0, 1);
            cluster.sleep(10);
            assertThat(cluster.status(0).trouble()).contains("consistent-data-dir of m2.");

            cluster.start(2);
            assertThat(cluster.counter(0)).isEqualTo(6);
            cluster.awaitVoters(0, 3);
            cluster.await(() -> cluster.host(0).disk().files().stream().noneMatch(file -> file.contains("retired")));
        });
    }

    @Test
    void anOperatorRestartsFromTheLatestRetiredLog() {
        DurableCluster.run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            cluster.form(3);
            cluster.stop(0);
            cluster.add(1, 1);
            cluster.stop(1, 2);
            cluster.host(2).disk().wipe();
            cluster.start(0, 1, 2);
            cluster.sleep(6);

            assertThatThrownBy(() -> cluster.restartGroup(0)).cause().hasMessageContaining("m1 has stored a later log");
            assertThatThrownBy(() -> cluster.call(2, data -> data.restart(true)))
                    .cause()
                    .hasMessageContaining("m1 has stored a later log");
            assertThat(cluster.restartGroup(1)).isTrue();
            cluster.powerOff(0, 1, 2);
            cluster.start(0, 1, 2);
            assertThat(cluster.counter(2)).isEqualTo(6);
        });
    }

    @Test
    void aRestartThatCannotBeStoredCostsNoReplica() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.powerOff(1, 2);
            cluster.sleep(8);
            cluster.host(0).disk().fill();

            assertThatThrownBy(() -> cluster.restartGroup(0)).cause().hasMessageContaining("may not have been stored");
            cluster.start(1, 2);
            assertThat(cluster.counter(0)).isEqualTo(5);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedOrWipedReplicaIsReplaced(boolean isWiped) {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.powerOff(0, 1, 2);
            if (isWiped) {
                cluster.host(0).disk().wipe();
            } else {
                damage(cluster, 0);
            }
            cluster.start(0, 1);
            cluster.sleep(6);
            assertThat(cluster.status(0).isVoter()).isFalse();
            assertThat(cluster.status(1).trouble()).contains("consistent-data-dir of m0, m2.");

            cluster.start(2);
            cluster.awaitVoters(0, 3);
            cluster.await(() -> cluster.status(0).isVoter());
            assertThat(cluster.counter(0)).isEqualTo(5);
        });
    }

    @Test
    void membersWithDamagedLogsBootstrapNoGroup() {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            cluster.powerOff(0, 1);
            damage(cluster, 0);
            damage(cluster, 1);
            for (int start = 0; start < 2; start++) {
                cluster.powerOff(0, 1);
                cluster.start(0, 1);
                cluster.sleep(6);
                assertThat(cluster.status(0).trouble()).contains("--allow-empty");
            }

            cluster.call(0, data -> data.restart(true));
            assertThat(cluster.counter(1)).isZero();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderWhoseDiskFailsStaysAClientAndResumesLater(boolean isFull) {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            int leader = cluster.leader(0);
            Fault fault = isFull
                    ? cluster.host(leader).disk().fill()
                    : cluster.host(leader).disk().fail();
            cluster.call(
                    leader,
                    data -> data.map("map").put("key", "x".repeat(400_000)).map(true));
            assertThat(cluster.add(leader, 1)).isEqualTo(6);
            cluster.sleep(10);
            assertThat(cluster.status(leader).isVoter()).isFalse();

            cluster.powerOff(0, 1, 2);
            fault.end();
            cluster.start(leader, (leader + 1) % 3);
            assertThat(cluster.counter(leader)).isEqualTo(6);
        });
    }

    @Test
    void aMemberThatCannotUseItsDirectoryDoesNotStart() {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            cluster.powerOff(0, 1);
            cluster.host(1).disk().fail();

            assertThatThrownBy(
                            () -> cluster.simulation.await(cluster.launch(0, 4).ready()))
                    .cause()
                    .hasMessageContaining("belongs to node 'm0'")
                    .hasMessageNotContaining("empty");
            assertThatThrownBy(() -> cluster.start(1)).cause().hasMessageContaining(DurableCluster.DIRECTORY);
        });
    }

    @Test
    void aTimeToLiveStandsStillDuringEveryOutage() {
        DurableCluster.run(cluster -> {
            cluster.form(2);
            cluster.call(0, data -> data.map("map").put("key", "value", 30_000).map(true));
            for (int outage = 0; outage < 3; outage++) {
                cluster.powerOff(0, 1);
                cluster.sleep(60);
                cluster.start(0, 1);

                assertThat(cluster.<Integer>call(0, data -> data.map("map").size()))
                        .isOne();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSettingIsAddedAndRemovedInRollingUpdates(boolean kills) {
        DurableCluster.run(cluster -> {
            cluster.options.setConsistentDataDir(null).setKeepVote(false); // as the manual says for a return to memory
            cluster.form(3);
            long expected = 5;
            for (int pass = 0; pass < 3; pass++) {
                cluster.options.setConsistentDataDir(pass == 1 ? null : DurableCluster.DIRECTORY);
                for (int host = 0; host < 3; host++) {
                    if (kills) {
                        cluster.member(host).kill();
                    } else {
                        cluster.stop(host);
                    }
                    cluster.start(host);
                    cluster.sleep(2);
                    cluster.awaitVoters(host, 3);
                    assertThat(cluster.add(host, 1)).isEqualTo(++expected);
                }
            }

            cluster.powerOff(0, 1, 2);
            cluster.start(1, 2);
            assertThat(cluster.counter(1)).isEqualTo(expected);
        });
    }

    @ParameterizedTest
    @EnumSource(StartHold.class)
    void orderedStartsThatWaitForReadinessResumeTheGroup(StartHold level) {
        for (int size : new int[] {3, 5}) {
            DurableCluster.runWithBothDefaults(cluster -> {
                int[] descending =
                        IntStream.range(0, size).map(host -> size - 1 - host).toArray();
                cluster.options.setStartHold(level);
                cluster.form(size);

                cluster.powerOff(descending);
                startInOrder(cluster, size);
                cluster.stop(IntStream.range(0, size).toArray());
                startInOrder(cluster, size);
                cluster.stop(descending);
                startInOrder(cluster, size);
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartedMemberIsReadyOnlyWhenItVotesAgain(boolean crashes) {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            if (crashes) {
                cluster.member(2).kill();
            } else {
                cluster.stop(2);
            }
            cluster.sleep(3);
            var blocked = cluster.host(2).block(Port.PEER);
            cluster.launch(2, 2);
            cluster.sleep(40);
            assertThat(cluster.isReady(2)).isFalse();

            blocked.end();
            cluster.await(() -> cluster.isReady(2));
            assertThat(cluster.status(2).isVoter()).isTrue();
            assertThat(cluster.status(0).voters()).containsExactly("m0", "m1", "m2");
        });
    }

    @Test
    void aMemberThatReturnsDuringAnElectionIsReadyOnlyWhenItVotes() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.stop(2);
            var election = cluster.host(1).block(Port.PEER);
            cluster.sleep(5);
            assertThat(cluster.status(0).leader()).isNull();
            var blocked = cluster.host(2).block(Port.PEER);
            cluster.launch(2, 2);
            cluster.sleep(5);
            election.end();
            cluster.sleep(30);
            assertThat(cluster.isReady(2)).isFalse();

            blocked.end();
            cluster.await(() -> cluster.isReady(2));
            assertThat(cluster.status(2).isVoter()).isTrue();
        });
    }

    @Test
    void replacedVotersThatCannotElectALeaderDoNotStopAnOrderedStart() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.start(3, 4);
            for (int host = 0; host < 2; host++) {
                String crashed = "m" + host;
                cluster.member(host).kill();
                cluster.await(() -> cluster.status(2).voters().stream().noneMatch(voter -> voter.startsWith(crashed)));
                cluster.awaitVoters(2, 3);
            }
            cluster.powerOff(2, 3, 4);
            startInOrder(cluster, 5);
        });
    }

    private static void startInOrder(DurableCluster cluster, int size) {
        IntStream.range(0, size).forEach(host -> {
            cluster.launch(host, host);
            cluster.await(() -> cluster.isReady(host));
        });
        assertThat(cluster.counter(0)).isEqualTo(5);
        cluster.awaitVoters(0, 3);
    }

    private static void damage(DurableCluster cluster, int host) {
        cluster.host(host).disk().write(DurableCluster.LOG, new byte[100]);
    }
}

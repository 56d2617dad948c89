/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group in memory that has certainly ended blocks no new group, and one that may be running does. */
@Tag("slow")
class EndedGroupTest {
    private static final int SEED = Integer.getInteger("gossip.seed", 1);

    /** The member that runs throughout, beside the data members. */
    enum Bystander {
        NONE,
        PLAIN_SEED,
        LITE
    }

    enum Restart {
        STOP,
        KILL,
        /** A graceful stop, whose successor has a new address. */
        MOVE
    }

    enum Obstacle {
        REJECTING_FIREWALL,
        PARTITION,
        FREEZE,
        POWER_OFF
    }

    @ParameterizedTest
    @CsvSource({
        "PLAIN_SEED, MOVE, 3, 1, false",
        "PLAIN_SEED, KILL, 3, 1, false",
        "PLAIN_SEED, MOVE, 3, 2, true",
        "PLAIN_SEED, KILL, 5, 4, true",
        "LITE, MOVE, 3, 1, false",
        "LITE, KILL, 3, 2, true"
    })
    void earlierCrashesDoNotBlockTheGroupAfterAFullRestart(
            Bystander bystander, Restart restart, int size, int crashes, boolean vanish) {
        Fleet.run(SEED, fleet -> {
            form(fleet, bystander, size);
            for (int i = 0; i < crashes; i++) {
                Member crashed = fleet.data.remove(0);
                if (vanish) {
                    crashed.host().powerOff();
                } else {
                    crashed.kill();
                }
                fleet.start(1, 0);
                fleet.simulation.sleep(ofSeconds(20));
            }
            GossipLock held = hold(fleet);

            restartTogether(fleet, restart);

            assertNewGroupWorks(fleet, held);
        });
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "NONE, STOP, 021",
        "NONE, STOP, 102",
        "NONE, STOP, 120",
        "NONE, STOP, 201",
        "NONE, STOP, 210",
        "NONE, KILL, 012",
        "NONE, KILL, 021",
        "NONE, MOVE, 012",
        "PLAIN_SEED, MOVE, 201",
        "PLAIN_SEED, KILL, 021",
        "LITE, STOP, 012",
        "LITE, KILL, 201"
    })
    void theOrderOfARollingRestartDoesNotMatter(Bystander bystander, Restart restart, String order) {
        aRollingRestartRepairsAGroupThatHasLostTwoVoters(bystander, restart, order);
    }

    /** The third member has the last log. */
    @ParameterizedTest
    @CsvSource({"NONE, STOP, 012", "NONE, KILL, 201", "PLAIN_SEED, MOVE, 012", "LITE, MOVE, 021"})
    void aRollingRestartRepairsAGroupThatHasLostTwoVoters(Bystander bystander, Restart restart, String order) {
        Fleet.run(SEED, fleet -> {
            GossipLock held = loseTwoVoters(fleet, bystander);

            restartInTurn(fleet, restart, order);

            assertNewGroupWorks(fleet, held);
        });
    }

    /** The fourth member may have become a voter. When it returns, no process is left that has seen the voters end. */
    @Test
    void theLateReturnOfAnotherCrashedMemberRepairsTheGroup() {
        Fleet.run(SEED, fleet -> {
            form(fleet, Bystander.NONE, 3);
            fleet.start(1, 0);
            fleet.simulation.sleep(ofSeconds(5));
            GossipLock held = hold(fleet);
            Stream.of(0, 1, 3).map(fleet.data::get).forEach(Member::kill);
            startAgain(fleet, 0, Restart.KILL);
            startAgain(fleet, 1, Restart.KILL);
            fleet.simulation.sleep(ofSeconds(5));
            restartInTurn(fleet, Restart.STOP, "201201");

            startAgain(fleet, 3, Restart.KILL);

            assertNewGroupWorks(fleet, held);
        });
    }

    @ParameterizedTest
    @CsvSource({"PLAIN_SEED, STOP", "PLAIN_SEED, KILL", "PLAIN_SEED, MOVE", "LITE, STOP", "LITE, KILL", "LITE, MOVE"})
    void aFullRestartRepairsAGroupThatHasLostTwoVoters(Bystander bystander, Restart restart) {
        Fleet.run(SEED, fleet -> {
            GossipLock held = loseTwoVoters(fleet, bystander);

            restartTogether(fleet, restart);

            assertNewGroupWorks(fleet, held);
        });
    }

    /** The operator reacts to the crash by giving the members directories, either at once or with a later update. */
    @ParameterizedTest
    @CsvSource({
        "NONE, STOP, true, 2",
        "NONE, KILL, true, 012",
        "NONE, STOP, false, 012",
        "NONE, STOP, true, together",
        "PLAIN_SEED, MOVE, false, 201",
        "PLAIN_SEED, KILL, true, together",
        "LITE, STOP, false, 021"
    })
    void directoriesThatAreAddedAfterTheCrashGetANewGroup(
            Bystander bystander, Restart restart, boolean isAtOnce, String order) {
        Fleet.run(SEED, fleet -> {
            form(fleet, bystander, 3);
            GossipLock held = hold(fleet);
            fleet.data.subList(0, 2).forEach(Member::kill);
            fleet.options.setConsistentDataDir(isAtOnce ? DurableCluster.DIRECTORY : null);
            for (int i = 0; i < 2; i++) {
                startAgain(fleet, i, Restart.KILL);
                fleet.simulation.sleep(ofSeconds(15));
            }
            fleet.data.forEach(member -> fleet.simulation.await(member.ready()));
            fleet.options.setConsistentDataDir(DurableCluster.DIRECTORY);

            if (order.equals("together")) {
                restartTogether(fleet, restart);
            } else {
                restartInTurn(fleet, restart, order);
            }

            assertNewGroupWorks(fleet, held);
            long count = fleet.increment(fleet.data.get(0));
            restartTogether(fleet, Restart.KILL);
            fleet.data.forEach(member -> fleet.simulation.await(member.ready()));
            assertThat(fleet.increment(fleet.data.get(0))).isEqualTo(count + 1);
        });
    }

    /** The first new member arrives while the survivor still announces that it leads. */
    @Test
    void aLeaderThatSurvivesItsFollowersDoesNotMakeItsGroupDurable() {
        Fleet.run(SEED, fleet -> {
            form(fleet, Bystander.NONE, 3);
            String leader = fleet.group(fleet.data.get(0)).leader();
            fleet.data.sort(
                    Comparator.comparing(member -> member.host().toString().equals(leader)));
            assertThat(fleet.data.getLast().host()).hasToString(leader);
            GossipLock held = hold(fleet);
            fleet.data.subList(0, 2).forEach(Member::kill);
            fleet.options.setConsistentDataDir(DurableCluster.DIRECTORY);

            startAgain(fleet, 0, Restart.KILL);
            fleet.simulation.sleep(ofSeconds(15));
            startAgain(fleet, 1, Restart.KILL);
            fleet.data.forEach(member -> fleet.simulation.await(member.ready()));
            restartInTurn(fleet, Restart.STOP, "2");

            assertNewGroupWorks(fleet, held);
        });
    }

    /** Gossip passes a silent member on for half the grace period, so only the member with the directory can tell of the group. */
    @Test
    void aMemberThatHasNotStoredItsGroupPreventsASecondOne() {
        Fleet.run(SEED, fleet -> {
            fleet.options.setDeadNodeGraceMillis(ofMinutes(10).toMillis());
            form(fleet, Bystander.NONE, 3);
            Member minority = fleet.data.get(0);
            String group = fleet.group(minority).group();
            List<Member> majority = fleet.data.subList(1, 3);
            fleet.simulation
                    .network()
                    .partition(majority.stream().map(Member::host).toList());
            majority.clear();
            fleet.simulation.sleep(ofSeconds(20));
            fleet.options.setConsistentDataDir(DurableCluster.DIRECTORY);
            fleet.start(1, 0);
            fleet.data.removeFirst().host().powerOff();
            fleet.simulation.sleep(ofMinutes(6));

            fleet.start(2, 0);
            fleet.simulation.sleep(ofMinutes(1));

            assertThat(fleet.data).map(member -> fleet.group(member).group()).containsOnly(group);
        });
    }

    @Test
    void aDirectoryThatIsAddedAfterTheCrashKeepsWhatTheLastVoterRestarts() {
        Fleet.run(SEED, fleet -> {
            loseTwoVoters(fleet, Bystander.NONE);
            fleet.options.setConsistentDataDir(DurableCluster.DIRECTORY);
            restartInTurn(fleet, Restart.STOP, "01");
            fleet.simulation.sleep(ofSeconds(30));
            assertThat(fleet.group(fleet.data.get(0)).trouble()).contains(RaftFailureMessages.REMEDY);

            fleet.at(fleet.data.get(2), vertx -> ConsistentData.of(vertx).restart(false));
            fleet.simulation.sleep(ofSeconds(10));
            restartTogether(fleet, Restart.KILL);

            fleet.data.forEach(member -> fleet.simulation.await(member.ready()));
            assertThat(fleet.increment(fleet.data.get(0))).isEqualTo(2);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_SEED", "LITE"})
    void oneVoterOfUnknownFateBlocksNoNewGroup(Bystander bystander) {
        Fleet.run(SEED, fleet -> {
            form(fleet, bystander, 3);
            GossipLock held = hold(fleet);
            fleet.data.remove(2).host().powerOff();

            restartTogether(fleet, Restart.KILL);

            assertNewGroupWorks(fleet, held);
        });
    }

    /** The crashed members still announce the first group when no process is left that proves its end. */
    @Test
    void theMembersOfAnEndedGroupBlockNoLaterGroupEither() {
        Fleet.run(SEED, fleet -> {
            form(fleet, Bystander.PLAIN_SEED, 3);
            fleet.start(0, 1);
            fleet.workers.remove(0).kill();
            fleet.data.remove(2).host().powerOff();

            for (int i = 0; i < 3; i++) {
                GossipLock held = fleet.simulation.await(lock(fleet.data.get(0)));
                fleet.simulation.sleep(ofSeconds(3));
                restartTogether(fleet, i == 1 ? Restart.MOVE : Restart.KILL);
                assertNewGroupWorks(fleet, held).release();
            }
        });
    }

    /** Gossip relays only 16 departed members, and the voters are the oldest ones. */
    @Test
    void theEvidenceOutlastsManyLaterMembers() {
        Fleet.run(SEED, fleet -> {
            form(fleet, Bystander.PLAIN_SEED, 3);
            fleet.data.remove(0).kill();
            fleet.start(1, 0);
            for (int i = 0; i < 17; i++) {
                Member job = fleet.newHost("job").startNode(plain(fleet));
                fleet.simulation.await(job.ready());
                fleet.simulation.sleep(ofSeconds(2));
                fleet.simulation.await(job.stop());
            }
            GossipLock held = hold(fleet);
            fleet.data.stream().map(Member::stop).toList().forEach(fleet.simulation::await);
            fleet.simulation.sleep(ofSeconds(20));

            fleet.data.replaceAll(old -> fleet.launch(fleet.newHost("data")));

            assertNewGroupWorks(fleet, held);
        });
    }

    /** Four of seven members have accepted the first bootstrap, and the next one needs those of them that do not vote. */
    @Test
    void sparesThatHaveChosenTheFirstVotersChooseNewOnes() {
        Fleet.run(SEED, fleet -> {
            fleet.options.setExpectedMembers(7);
            form(fleet, Bystander.NONE, 4);
            GossipLock held = hold(fleet);
            List<Member> voters = voters(fleet);

            voters.forEach(Member::kill);
            fleet.data.replaceAll(member -> member.hasEnded() ? fleet.launch(member.host()) : member);

            assertNewGroupWorks(fleet, held);
        });
    }

    /** The lease of the data members is too short for this lock. */
    @Test
    void theLockOfALiteMemberThatIsCutOffEndsFirst() {
        Fleet.run(SEED, fleet -> {
            form(fleet, Bystander.PLAIN_SEED, 3);
            Duration lease = fleet.options.getLockLease();
            fleet.options.setLockLease(ofSeconds(20));
            fleet.start(0, 1);
            fleet.options.setLockLease(lease);
            GossipLock held = hold(fleet);
            fleet.simulation.network().partition(List.of(fleet.workers.get(0).host()));

            restartTogether(fleet, Restart.KILL);
            fleet.simulation.await(fleet.data.get(0).ready());

            assertThat(fleet.simulation.await(lock(fleet.data.get(0))).token()).isGreaterThan(held.token());
            assertThat(held.lost().isComplete()).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoterThatStaysKeepsItsDataForTheOperator(boolean isFrozenMeanwhile) {
        Fleet.run(SEED, fleet -> {
            loseTwoVoters(fleet, Bystander.PLAIN_SEED);
            Member survivor = fleet.data.get(2);
            String group = fleet.group(survivor).group();

            if (isFrozenMeanwhile) {
                survivor.pause().endAfter(ofSeconds(50));
            }
            fleet.simulation.sleep(ofMinutes(1));

            assertThat(fleet.data)
                    .allMatch(member -> Objects.equals(fleet.group(member).group(), group));
            fleet.at(survivor, vertx -> ConsistentData.of(vertx).restart(false));
            assertThat(fleet.increment(fleet.data.get(0))).isEqualTo(2);
        });
    }

    /** The seed node answers, and the hold is off, so only what gossip says about the group prevents a second one. */
    @ParameterizedTest
    @EnumSource
    void aMajorityOfUnknownFateBlocksANewGroup(Obstacle obstacle) {
        Fleet.run(SEED, fleet -> {
            fleet.options.setStartHold(StartHold.OFF);
            Host seed = Objects.requireNonNull(form(fleet, Bystander.PLAIN_SEED, 3));
            Member restarted = fleet.data.remove(0);
            List<Host> outside = List.of(restarted.host(), fleet.newHost("data"), fleet.newHost("data"));
            List<Fault> faults = hide(fleet, fleet.data, obstacle, seed, outside);

            restarted.kill();

            assertNoNewGroup(fleet, outside);
            if (obstacle != Obstacle.POWER_OFF) {
                faults.forEach(Fault::end);
                assertThat(fleet.increment(fleet.data.get(0))).isEqualTo(2);
            }
        });
    }

    /** The seed node still takes the first three members for the voters when two of them have restarted. */
    @ParameterizedTest
    @EnumSource(names = {"REJECTING_FIREWALL", "PARTITION"})
    void votersThatWereAddedOutOfSightBlockANewGroup(Obstacle obstacle) {
        Fleet.run(SEED, fleet -> {
            fleet.options.setStartHold(StartHold.OFF).setExpectedMembers(5);
            Host seed = Objects.requireNonNull(form(fleet, Bystander.PLAIN_SEED, 4));
            List<Member> replaced = voters(fleet).subList(0, 2);
            List<Host> outside = List.of(replaced.get(0).host(), replaced.get(1).host(), fleet.newHost("data"));
            Fault unseen = fleet.simulation.network().partition(List.of(seed));
            for (Member voter : replaced) {
                voter.kill();
                fleet.simulation.sleep(ofSeconds(3));
            }
            fleet.data.removeAll(replaced);
            hide(fleet, fleet.data, obstacle, seed, outside);
            unseen.end();

            assertNoNewGroup(fleet, outside);
            assertThat(fleet.increment(fleet.data.get(0))).isEqualTo(2);
        });
    }

    @Test
    void aSilentSeedNodeDelaysTheGroupThatFollowsAnEndedOne() {
        Fleet.run(SEED, fleet -> {
            Host second = fleet.newHost("seed");
            fleet.options.addSeedNode(second.gossipAddress());
            second.startNode(plain(fleet));
            GossipLock held = loseTwoVoters(fleet, Bystander.NONE);
            Fault silence = fleet.simulation.network().partition(List.of(second));
            fleet.simulation.sleep(ofSeconds(20));

            fleet.simulation.await(fleet.data.remove(2).stop());
            fleet.simulation.sleep(ofMinutes(1));

            assertThat(fleet.group(fleet.data.get(0)).group()).isNull();
            assertThat(fleet.group(fleet.data.get(0)).trouble()).contains(second.gossipAddress());
            silence.end();
            assertNewGroupWorks(fleet, held);
        });
    }

    /** Starts a cluster whose counter is at 1; {@return the host of the plain seed node, or null} */
    private static @Nullable Host form(Fleet fleet, Bystander bystander, int size) {
        Host seed = bystander == Bystander.PLAIN_SEED ? fleet.newHost("seed") : null;
        if (seed != null) {
            fleet.options.setSeedNodes(List.of(seed.gossipAddress()));
            fleet.simulation.await(seed.startNode(plain(fleet)).ready());
        }
        fleet.start(size, bystander == Bystander.LITE ? 1 : 0);
        assertThat(fleet.increment(fleet.data.get(0))).isOne();
        fleet.simulation.sleep(ofSeconds(3));
        return seed;
    }

    private static GossipNodeOptions plain(Fleet fleet) {
        return new GossipNodeOptions().setSeedNodes(fleet.options.getSeedNodes());
    }

    private static List<Member> voters(Fleet fleet) {
        return fleet.data.stream()
                .filter(member -> fleet.group(member).isVoter())
                .toList();
    }

    private static GossipLock loseTwoVoters(Fleet fleet, Bystander bystander) {
        form(fleet, bystander, 3);
        GossipLock held = hold(fleet);
        fleet.data.subList(0, 2).forEach(Member::kill);
        fleet.simulation.sleep(ofSeconds(3));
        startAgain(fleet, 0, Restart.KILL);
        startAgain(fleet, 1, Restart.KILL);
        fleet.simulation.sleep(ofSeconds(25));
        return held;
    }

    /** {@return a lock that a lite member holds, or else a data member} */
    private static GossipLock hold(Fleet fleet) {
        return fleet.simulation.await(lock(fleet.workers.isEmpty() ? fleet.data.getLast() : fleet.workers.get(0)));
    }

    private static Future<GossipLock> lock(Member member) {
        return member.call(vertx -> ConsistentData.of(vertx).lock("job", ofSeconds(60)));
    }

    private static void end(Member member, Restart restart) {
        if (restart == Restart.KILL) {
            member.kill();
        } else {
            member.stop();
        }
    }

    private static void startAgain(Fleet fleet, int index, Restart restart) {
        Host former = fleet.data.get(index).host();
        fleet.data.set(index, fleet.launch(restart == Restart.MOVE ? fleet.newHost("data") : former));
    }

    private static void restartInTurn(Fleet fleet, Restart restart, String order) {
        order.chars().forEach(digit -> {
            int index = digit - '0';
            end(fleet.data.get(index), restart);
            fleet.simulation.await(fleet.data.get(index).ended());
            startAgain(fleet, index, restart);
            fleet.simulation.await(fleet.data.get(index).ready());
            fleet.simulation.sleep(ofSeconds(2));
        });
    }

    private static void restartTogether(Fleet fleet, Restart restart) {
        fleet.data.forEach(member -> end(member, restart));
        fleet.data.forEach(member -> fleet.simulation.await(member.ended()));
        for (int i = 0; i < fleet.data.size(); i++) {
            startAgain(fleet, i, restart);
        }
    }

    private static GossipLock assertNewGroupWorks(Fleet fleet, GossipLock former) {
        fleet.data.forEach(member -> fleet.simulation.await(member.ready()));
        GossipLock next = fleet.simulation.await(lock(fleet.data.get(0)));

        assertThat(next.token()).isGreaterThan(former.token());
        if (!fleet.workers.isEmpty()) {
            assertThat(former.lost().isComplete()).isTrue();
        }
        List<Member> all =
                Stream.concat(fleet.data.stream(), fleet.workers.stream()).toList();
        assertThat(all.stream().map(fleet::increment).toList()).startsWith(1L).endsWith((long) all.size());
        return next;
    }

    private static List<Fault> hide(
            Fleet fleet, List<Member> members, Obstacle obstacle, Host seed, List<Host> others) {
        List<Host> hosts = members.stream().map(Member::host).toList();
        List<Fault> faults = new ArrayList<>();
        switch (obstacle) {
            case REJECTING_FIREWALL ->
                Stream.concat(Stream.of(seed), others.stream()).forEach(other -> {
                    for (Host host : hosts) {
                        for (Port port : Port.values()) {
                            faults.add(host.reject(other, port));
                            faults.add(other.reject(host, port));
                        }
                        fleet.simulation.network().connections(host).stream()
                                .filter(fleet.simulation.network().connections(other)::contains)
                                .forEach(Connection::reset);
                    }
                });
            case PARTITION -> faults.add(fleet.simulation.network().partition(hosts));
            case FREEZE -> members.forEach(member -> faults.add(member.pause()));
            case POWER_OFF -> hosts.forEach(Host::powerOff);
        }
        return faults;
    }

    private static void assertNoNewGroup(Fleet fleet, List<Host> hosts) {
        List<Member> fresh = hosts.stream().map(fleet::launch).toList();
        fresh.forEach(member -> fleet.simulation.await(member.ready()));
        fleet.simulation.sleep(ofMinutes(1));

        assertThat(fresh).allMatch(member -> fleet.group(member).group() == null);
        assertThat(fleet.group(fresh.get(0)).trouble()).contains("gossip reports an existing group");
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.check.Verdict;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs at the edge of a rule, in which the members do all that they can. */
@Tag("slow")
class ExemptionScenarioTest {
    private static Scenario durable(Seeds seeds) {
        return Scenario.of(1, 3, seeds).with(Trait.DISKS).startAll().sleep(9_800);
    }

    private static void assertResumesByItself(Scenario scenario) {
        Outcome outcome = passes(scenario, Checker.RECOVERY);

        assertThat(outcome.toString()).as("they start cut off").contains("START_HELD");
        assertThat(outcome.exemptions()).doesNotContain(Reason.OPERATOR);
        assertThat(outcome.history().groups).hasSize(1);
    }

    private static Outcome excused(Scenario scenario, Checker checker, Reason reason) {
        Outcome outcome = passes(scenario, checker);
        assertThat(outcome.verdict(checker).forgiven().keySet())
                .extracting(Verdict.Pardon::reason)
                .contains(reason);
        return outcome;
    }

    @Test
    void aSenderCannotKnowOfACrashDuringItsOwnPause() {
        excused(
                Scenario.of(6, 3, Seeds.ALL)
                        .with(Trait.FULL_WORKLOAD)
                        .startAll()
                        .sleep(10_000)
                        .pause(1, 55_000)
                        .powerOff(2)
                        .powerOff(3)
                        .sleep(75_000),
                Checker.EVENT_BUS,
                Reason.RESUMED_ALONE);
    }

    @Test
    void aSeedNodeIntroducesNobodyBeforeItsApplicationHasStartedIt() {
        passes(
                Scenario.of(1, 3, Seeds.FIRST)
                        .with(Trait.DISKS)
                        .startAll()
                        .sleep(15_000)
                        .kill(1)
                        .kill(2)
                        .kill(3)
                        .sleep(5_000)
                        .start(1)
                        .stallApplication(1, 70_000)
                        .startElsewhere(2)
                        .startElsewhere(3)
                        .sleep(75_000),
                Checker.AVAILABILITY);
    }

    /** A known limit of suspended machines. */
    @Test
    void aSingletonThatIsStillStoppingASecondAfterItsSuspendOverlapsWithTheNext() {
        List<Hold> late = singletons(passes(suspendedSingleton(3_000), Checker.EXCLUSION));
        long delayMillis = (long) (late.get(0).stopping - late.get(1).from);

        List<Hold> early = singletons(excused(
                suspendedSingleton(3_000 - delayMillis - 50), Checker.EXCLUSION, Reason.STOPPING_AFTER_SUSPEND));

        assertThat(early.get(1).from).isBetween(early.get(0).stopping, early.get(0).released);
        assertThat(early.get(1).token).isGreaterThan(early.get(0).token);
    }

    private static Scenario suspendedSingleton(long millis) {
        return Scenario.of(1, 3, Seeds.ALL)
                .with(Trait.SHORT_LEASE)
                .with(Trait.FULL_WORKLOAD)
                .startAll()
                .sleep(5_000)
                .suspend(Scenario.SINGLETON, millis)
                .isolate(Scenario.SINGLETON, 8_000);
    }

    private static List<Hold> singletons(Outcome outcome) {
        return outcome.history().holds.stream()
                .filter(hold -> hold.name.equals("singleton"))
                .toList();
    }

    /** A known limit of pauses. Without a datagram from member 1, the silence of member 3 may be an outage of member 2's own network. */
    @Test
    void aMemberThatResumesOutOfContactStillSendsRequestsToALostMachine() {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .withoutConsistentData()
                .with(Trait.NO_TOLERANCE)
                .startAll()
                .sleep(6_000)
                .isolate(1, 43_000)
                .pause(2, 40_000)
                .powerOff(3)
                .sleep(50_000);

        excused(scenario, Checker.AVAILABILITY, Reason.RESUMED_ALONE);
    }

    /** A known limit of the default generation. The predecessor looks like the successor until one of the two changes its state. */
    @Test
    void aRestartAfterTheClockWasSetBackIsBrieflyTakenForEnded() {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .startAll()
                .sleep(6_000)
                .jumpClock(2, -600_000, 60_000)
                .powerOff(2)
                .delay(2, 100, 2_000)
                .start(2);

        Outcome outcome = excused(scenario, Checker.CERTAIN_ENDS, Reason.LOWER_GENERATION);

        assertThat(outcome.history().groups).hasSize(1);
    }

    /** The same limit. The gossip port responds, and no newer generation has the address. */
    @Test
    void aRestartAfterTheClockWasSetBackLeavesTheCrashUnconfirmed() {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .startAll()
                .sleep(6_000)
                .jumpClock(2, -600_000, 60_000)
                .kill(2)
                .start(2)
                .sleep(70_000);

        History history = passes(scenario, Checker.NODE_LEFT).history();

        assertThat(history.lives.get(0).nodeEvents)
                .filteredOn(event -> !event.isAdded() && event.vertxId().equals(history.lives.get(1).vertxId))
                .singleElement()
                .matches(event -> event.time() > history.lives.get(1).ended + 2_000);
    }

    /** A known limit of the maps. */
    @ParameterizedTest(name = "{0} members")
    @ValueSource(ints = {2, 3})
    void readsAreStaleOnlyInALongPartition(int members) {
        excused(isolated(members, 60_000), Checker.DURABILITY, Reason.LONG_PARTITION);

        assertThat(passes(isolated(members, 30_000), Checker.DURABILITY).exemptions())
                .doesNotContain(Reason.LONG_PARTITION);
    }

    private static Scenario isolated(int members, long millis) {
        return Scenario.of(1, members, Seeds.ALL)
                .withoutConsistentData()
                .startAll()
                .sleep(5_000)
                .isolate(2, millis);
    }

    /** A known limit of suspended machines. */
    @Test
    void aSuspendProlongsTheWaitForTheFirstBootstrap() {
        Scenario scenario = Scenario.of(1, 3, Seeds.NAME)
                .with(Trait.NO_WAITS)
                .start(1)
                .awaitReady(1)
                .sleep(5_000)
                .suspend(1, 30_000)
                .sleep(160_000);

        excused(scenario, Checker.LATENCY, Reason.SUSPENDED_WAIT);
    }

    /** A known limit of slow disks. The election needs both followers, and several flushes in a row. */
    @Test
    void aLockRequestCanTimeOutInAnElectionOnSlowDisks() {
        Scenario scenario = durable(Seeds.ALL)
                .with(Trait.FULL_WORKLOAD)
                .slowDisk(1, 390, 6_000)
                .slowDisk(2, 390, 6_000)
                .slowDisk(3, 390, 6_000)
                .sleep(300)
                .isolate(Scenario.LEADER, 8_000);

        excused(scenario, Checker.AVAILABILITY, Reason.SLOW_DISK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStalledApplicationBeginsItsHandoverOnlyWhenItResumes(boolean closesNodeFirst) {
        Scenario stalled = Scenario.of(1, 3, Seeds.ALL)
                .startAll()
                .sleep(6_000)
                .stop(3)
                .awaitEnd(3)
                .sleep(2_000)
                .stallApplication(1, 30_000);
        Scenario scenario = (closesNodeFirst ? stalled.closeNode(1) : stalled.stop(1))
                .sleep(29_000)
                .isolate(2, 40_000)
                .awaitEnd(1);

        excused(scenario, Checker.QUORUM, Reason.HEIR_UNREACHABLE);
    }

    /** The member restarts while a partition hides the only seed node, so it meets nobody, and serves after its hold of 30 s. The partition ends some time after its close begins. */
    private static Scenario closedAsStranger(long healMillis) {
        return Scenario.of(1, 3, Seeds.PLAIN_NODE)
                .withoutConsistentData() // with expected-members, it would not serve alone
                .startAll()
                .sleep(6_000)
                .split(3, 50_000 + healMillis)
                .powerOff(1)
                .sleep(12_000)
                .start(1)
                .sleep(38_000)
                .closeNode(1)
                .awaitEnd(1);
    }

    @Test
    void aSeedNodeThatReturnsBetweenTheEndsOfANodeAndItsProcessIntroducesNoHeir() {
        excused(closedAsStranger(25_500), Checker.DURABILITY, Reason.HEIR_UNREACHABLE);
    }

    @Test
    void aSeedNodeThatReturnsWithinTheLimitOfAStopIntroducesAnHeir() {
        Outcome outcome = passes(closedAsStranger(23_000), Checker.DURABILITY);

        assertThat(outcome.history().lives).noneMatch(life -> life.hasReportedLoss);
    }

    /** A known limit of disks. */
    @Test
    void oneLostDirectoryCostsTheQuorumUntilAVoterThatNeverJoinedIsReplaced() {
        excused(withAbsentVoter().kill(1).wipeDisk(1), Checker.RECOVERY, Reason.NEVER_JOINED);

        Scenario replaced = withAbsentVoter().start(3).awaitReady(3).sleep(10_000);
        assertThat(passes(replaced.kill(1).wipeDisk(1), Checker.RECOVERY).history().groups)
                .hasSize(1);
    }

    /** The third member is lost just before the bootstrap, and still counts as live. */
    private static Scenario withAbsentVoter() {
        return Scenario.of(1, 3, Seeds.ALL)
                .with(Trait.DISKS)
                .with(Trait.NO_WAITS)
                .startAll()
                .sleep(4_300)
                .powerOff(3)
                .sleep(10_000);
    }

    /** A known limit of the bootstrap. */
    @Test
    void aPairWhoseBootstrapWasInterruptedReplacesItsFirstGroupAtOnce() {
        Scenario scenario = Scenario.of(1700183, 2, Seeds.FIRST)
                .with(Trait.LATE_SPARES)
                .with(Trait.FULL_WORKLOAD)
                .delay(2, 74, 13_290)
                .startAll()
                .start(903)
                .sleep(5_500)
                .isolate(1, 27_755)
                .sleep(1_076)
                .stop(2)
                .awaitEnd(2);

        Outcome outcome = excused(scenario, Checker.SUCCESSION, Reason.NEVER_LED);

        assertThat(List.copyOf(outcome.history().groups.values()).get(0).voters.values())
                .isNotEmpty()
                .allMatch(voters -> voters.leader() == null);
    }

    /** A known limit of a second group. Joining it would discard the last copy of the acknowledged data, so the operator decides. */
    @Test
    void aLearnerWithTheLastCopyStaysOutOfAGroupThatFormedWithoutIt() {
        Scenario scenario = beforePromotion(Seeds.FIRST, 110)
                .kill(1)
                .sleep(500)
                .isolate(2, 30_000)
                .start(1)
                .start(3)
                .sleep(90_000);

        Outcome outcome = Expect.violates(scenario, Checker.AVAILABILITY);

        assertThat(outcome.violated()).containsOnly(Checker.AVAILABILITY);
        assertThat(outcome.history().lives.get(2).groupAt(100_000))
                .isEqualTo(List.copyOf(outcome.history().groups.values()).get(0));
    }

    /** A known limit of the event bus. No ping crosses an outage, and without acknowledgements, a repetition could deliver twice. */
    @Test
    void anOutageBeyondAFirewallsIdleTimeoutLosesTheMessagesInTheConnection() {
        Scenario scenario = Scenario.of(1, 5, Seeds.ALL)
                .withoutConsistentData()
                .with(Trait.FULL_WORKLOAD)
                .startAll()
                .forgetIdle(3, 21_000)
                .sleep(30_000)
                .isolate(3, 22_000);

        // It takes a publication in the first seconds, for a consumer that outlasts the outage.
        assertThat(LongStream.rangeClosed(1, 20)
                        .mapToObj(seed -> passes(scenario.withRandomSeed(seed), Checker.EVENT_BUS))
                        .flatMap(outcome -> outcome.verdict(Checker.WAITING_MESSAGES).forgiven().keySet().stream())
                        .anyMatch(pardon -> pardon.reason() == Reason.FORGOTTEN_CONNECTION))
                .isTrue();
    }

    @Test
    void votersAtNewAddressesResumeWhenTheSeedNameIsUpdated() {
        assertResumesByItself(durable(Seeds.NAME)
                .staleLookups(1, 15_000)
                .powerOff(1)
                .powerOff(2)
                .powerOff(3)
                .startElsewhere(1)
                .startElsewhere(2));
    }

    @Test
    void votersAtNewAddressesResumeWhenTheOnlySeedNodeWakes() {
        assertResumesByItself(durable(Seeds.FIRST)
                .suspend(1, 15_000)
                .powerOff(2)
                .powerOff(3)
                .startElsewhere(2)
                .startElsewhere(3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStallThatEndsInAFrozenProcessMayFailTheNextProbe(boolean isSuspended) {
        Scenario stalled = Scenario.of(1, 1, Seeds.FIRST)
                .withoutConsistentData()
                .startAll()
                .sleep(2_000)
                .stallNode(1, 8_000)
                .sleep(7_000);
        Scenario scenario = isSuspended ? stalled.suspend(1, 3_000) : stalled.pause(1, 3_000);

        // Either loop may be the first to run again.
        assertThat(LongStream.rangeClosed(1, 20)
                        .mapToObj(seed -> passes(scenario.withRandomSeed(seed), Checker.HEALTH_UP)
                                .history())
                        .anyMatch(history -> history.probes.stream()
                                .anyMatch(probe -> !probe.isAlive()
                                        && probe.time()
                                                >= history.disturbances.get(1).to())))
                .isTrue();
    }

    @Test
    void aPairRecoversWhileThePromotionOfItsSecondVoterIsUncommitted() {
        Outcome outcome = passes(beforePromotion(Seeds.ALL, 0).kill(2).start(2), Checker.SUCCESSION);

        List<Group> groups = List.copyOf(outcome.history().groups.values());
        assertThat(groups).hasSize(2);
        assertThat(isChanging(groups.get(0).votersAt(groups.get(1).born))).isTrue();
        assertThat(outcome.verdict(Checker.LINEARIZABILITY).exempt()).isZero();
    }

    /** {@return a scenario of a pair that ends this long before member 1 promotes the restarted member 2} */
    private static Scenario beforePromotion(Seeds seeds, long millis) {
        Scenario joining = Scenario.of(1, 2, seeds)
                .startAll()
                .sleep(6_000)
                .stop(2)
                .awaitEnd(2)
                .delay(2, 200, 10_000)
                .start(2);
        History undisturbed = Runner.run(joining).history();
        double started = undisturbed.lives.get(2).started;
        double promoted = List.copyOf(undisturbed.groups.values()).get(0).voters.tailMap(started).entrySet().stream()
                .filter(voters -> isChanging(voters.getValue()))
                .mapToDouble(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
        return joining.sleep((long) (promoted - started) - millis);
    }

    private static boolean isChanging(Group.Voters voters) {
        return !voters.committed().equals(voters.latest());
    }

    private static Scenario sparesBehindPartition(long millis) {
        return Scenario.of(1, 2, Seeds.PLAIN_NODE)
                .startAll()
                .split(2, millis)
                .start(3)
                .start(4);
    }

    @Test
    void sparesWaitForAMajorityThatTheSeedNodeLostJustBeforeItsBootstrap() {
        assertThat(passes(sparesBehindPartition(10_000), Checker.SUCCESSION).history().groups)
                .hasSize(1);
    }

    @Test
    void sparesThatStartBeforeTheFirstBootstrapFormNoSecondGroupAfterAMinute() {
        assertThat(passes(sparesBehindPartition(70_000), Checker.SUCCESSION).history().groups)
                .hasSize(1);
    }
}

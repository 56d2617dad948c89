/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.history.Operation.Kind.COUNTER_GET;
import static io.gossip.explorer.history.Operation.Kind.COUNTER_INCREMENT;
import static io.gossip.explorer.history.Operation.Kind.KEYED_REQUEST;
import static io.gossip.explorer.history.Operation.Kind.MAP_GET;
import static io.gossip.explorer.history.Operation.Kind.MAP_PUT;
import static io.gossip.explorer.history.Operation.Kind.MAP_PUT_IF_ABSENT;
import static io.gossip.explorer.history.Operation.Kind.SESSION_GET;
import static io.gossip.explorer.history.Operation.Kind.SESSION_PUT;
import static io.gossip.explorer.history.Operation.Kind.SESSION_REMOVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Probe;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import io.gossip.transport.QuorumRecovery;
import io.gossip.transport.StartHold;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Makes each checker fail with a forged history, and shows where each exemption begins and ends. */
class CheckerTest extends ForgedHistory {
    @ParameterizedTest
    @EnumSource
    void aCheckerWithNothingToCheckHasNotPassed(Checker checker) {
        History empty = new History();

        assertThat(checker.check(empty, new Exemptions(empty)).hasPassed()).isFalse();
    }

    @Test
    void aReadMustSeeTheLastAcknowledgedWriteOrAnUncertainOne() {
        succeed(one, 50, SESSION_PUT, "old", null);
        succeed(one, 51, SESSION_PUT, "new", null);
        fail(one, 52, SESSION_PUT, "uncertain");
        succeed(two, 53, SESSION_GET, null, "new");
        succeed(two, 54, SESSION_GET, null, "uncertain");
        assertPasses(Checker.DURABILITY);

        succeed(two, 55, SESSION_GET, null, "old");
        assertFails(Checker.DURABILITY);
    }

    @Test
    void aReadIsStaleOnlyAtAMemberThatMissedTheWriteAndIsStillCutOff() {
        Operation write = succeed(one, 50, SESSION_PUT, "value", null);
        Operation read = succeed(two, 60, SESSION_GET, null, null);
        write.missedBy.add(two);
        disturb(Action.ISOLATE, 2, 0, 49, 2);
        disturb(Action.CUT, 1, 3, 45, 20);
        disturb(Action.DELAY, 2, 5, 45, 20);
        disturb(Action.BLOCK_BUS, 2, 0, 45, 20);
        assertFails(Checker.DURABILITY);

        history.disturbances.clear();
        disturb(Action.ISOLATE, 2, 0, 15, 50);
        assertExcused(Checker.DURABILITY, Reason.LONG_PARTITION);

        read.result = "never written";
        assertFails(Checker.DURABILITY);

        read.result = null;
        write.missedBy.clear();
        assertFails(Checker.DURABILITY);
    }

    @Test
    void aRightReadThatCouldNotHaveFailedIsNotJudged() {
        succeed(one, 50, SESSION_PUT, "value", null).missedBy.add(two);
        disturb(Action.ISOLATE, 2, 0, 15, 50);
        succeed(two, 51, SESSION_GET, null, "value");
        Operation judged = succeed(three, 52, SESSION_GET, null, "value");

        Verdict verdict = Checker.DURABILITY.check(history, new Exemptions(history));

        assertThat(verdict.judged()).containsExactly(judged);
        assertThat(verdict.exempt()).isOne();
        assertThat(verdict.forgiven()).isEmpty();
    }

    @Test
    void aWriteSkipsOnlyAMemberThatIsCutOffAndReportedAsLagging() {
        Operation write = succeed(one, 50, SESSION_PUT, "value", null);
        assertPasses(Checker.READ_YOUR_WRITES);

        write.missedBy.add(two);
        write.lagging.add(two);
        disturb(Action.ISOLATE, 3, 0, 45, 20);
        assertFails(Checker.READ_YOUR_WRITES);

        disturb(Action.CUT, 1, 2, 45, 20);
        assertExcused(Checker.READ_YOUR_WRITES, Reason.CUT_OFF);

        write.lagging.clear();
        assertFails(Checker.READ_YOUR_WRITES);
    }

    @Test
    void aMemberKeepsLaggingOnlyWhileALinkToAThirdStaysSlow() {
        Operation write = succeed(one, 50, SESSION_PUT, "value", null);
        write.missedBy.add(two);
        write.lagging.add(two);
        disturb(Action.STALL_NODE, 1, 0, 30, 15);
        disturb(Action.THROTTLE, 3, 60_000, 40, 3); // is repaired before the write
        disturb(Action.THROTTLE, 3, 60_000, 48, 20); // begins after the stall is repaired
        disturb(Action.PAUSE, 3, 0, 40, 20);
        assertFails(Checker.READ_YOUR_WRITES);

        disturb(Action.THROTTLE, 3, 60_000, 46, 20);
        assertExcused(Checker.READ_YOUR_WRITES, Reason.BEHIND_SLOW_PULL);

        write.lagging.clear();
        assertFails(Checker.READ_YOUR_WRITES);

        write.lagging.add(two);
        end(three, 49, Ending.STOPPED);
        assertFails(Checker.READ_YOUR_WRITES);
    }

    @Test
    void aSlowLinkToAThirdExcusesLaggingOnlyUntilTheClusterMustHaveSettled() {
        disturb(Action.STALL_NODE, 1, 0, 30, 15); // is repaired at 47 s
        disturb(Action.THROTTLE, 3, 60_000, 46, 100);
        Operation early = succeed(one, 76, SESSION_PUT, "early", null);
        early.missedBy.add(two);
        early.lagging.add(two);
        assertExcused(Checker.READ_YOUR_WRITES, Reason.BEHIND_SLOW_PULL);

        Operation late = succeed(one, 78, SESSION_PUT, "late", null);
        late.missedBy.add(two);
        late.lagging.add(two);
        assertFails(Checker.READ_YOUR_WRITES);
    }

    @Test
    void aWriteSkipsANewMemberOnlyIfNoSeedNodeCouldIntroduceIt() {
        Life newcomer = startAlone(4, 49);
        succeed(one, 50, SESSION_PUT, "value", null).missedBy.add(newcomer);
        assertExcused(Checker.READ_YOUR_WRITES, Reason.STRANGERS);

        history.joins.add(new History.Join(newcomer, two, 1, 0, 0));
        assertFails(Checker.READ_YOUR_WRITES);
    }

    @Test
    void aCrashLosesOnlyAWriteThatNoOtherMemberCouldGet() {
        Operation write = succeed(one, 50, SESSION_PUT, "value", null);
        end(one, 60, Ending.CRASHED);
        succeed(two, 200, SESSION_GET, null, null);
        history.lastCopies.put(write, List.of(one));
        disturb(Action.CUT, 1, 2, 15, 50);
        assertFails(Checker.DURABILITY);

        disturb(Action.CUT, 1, 3, 15, 50);
        assertExcused(Checker.DURABILITY, Reason.LAST_COPY_CRASHED);

        history.lastCopies.clear();
        assertFails(Checker.DURABILITY);
    }

    @Test
    void aStopLosesAWriteOnlyIfNoHeirWasReachableInTimeAndNotInSilence() {
        history.lastCopies.put(succeed(one, 50, SESSION_PUT, "value", null), List.of(one));
        end(one, 60, Ending.STOPPED);
        succeed(start(4, 61), 200, SESSION_GET, null, null);
        one.hasReportedLoss = true;
        disturb(Action.ISOLATE, 1, 0, 59, 2);
        disturb(Action.CUT, 1, 2, 45, 60);
        assertFails(Checker.DURABILITY);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.CUT, 1, 3, 45, 60);
        assertExcused(Checker.DURABILITY, Reason.HEIR_UNREACHABLE);

        one.hasReportedLoss = false;
        assertFails(Checker.DURABILITY);
        end(two, 60, Ending.STOPPED);
        end(three, 60, Ending.STOPPED);
        assertExcused(Checker.DURABILITY, Reason.NOBODY_STAYED);
    }

    @Test
    void aRemovedSessionStaysRemovedUnlessAClockWasWrong() {
        succeed(one, 50, SESSION_PUT, "value", null);
        Operation removal = succeed(two, 51, SESSION_REMOVE, null, null);
        succeed(one, 52, SESSION_GET, null, null);
        assertPasses(Checker.REMOVAL);

        succeed(one, 700, SESSION_GET, null, "value");
        assertFails(Checker.REMOVAL);

        disturb(Action.JUMP_CLOCK, 1, 500, 40, 20);
        disturb(Action.JUMP_CLOCK, 1, 60_000, 10, 20);
        disturb(Action.JUMP_CLOCK, 3, 60_000, 40, 20);
        assertFails(Checker.REMOVAL);
        disturb(Action.JUMP_CLOCK, 1, 60_000, 40, 20);
        assertExcused(Checker.REMOVAL, Reason.WRONG_CLOCK);

        removal.replaced = "value"; // so the two were not concurrent
        assertFails(Checker.REMOVAL);
    }

    @Test
    void anEarlierConcurrentWriteMayWinOnlyWithinTheSameMillisecond() {
        Operation earlier = succeed(one, 49.999, SESSION_PUT, "first", null);
        Operation write = succeed(two, 50.0009, SESSION_PUT, "second", null);
        succeed(three, 200, SESSION_GET, null, "first");
        earlier.returned = 49_999.99;
        assertFails(Checker.DURABILITY);

        earlier.returned = 50_000.1;
        assertExcused(Checker.DURABILITY, Reason.SAME_MILLISECOND);

        write.replaced = "first"; // so the two were not concurrent
        assertFails(Checker.DURABILITY);
    }

    @Test
    void aRemovalIsNotKeptForAMemberThatNobodyHasMet() {
        Life stranger = startAlone(4, 45);
        succeed(stranger, 50, SESSION_PUT, "value", null);
        succeed(two, 51, SESSION_REMOVE, null, null).missedBy.add(stranger);
        succeed(two, 800, SESSION_GET, null, "value");
        disturb(Action.ISOLATE, 4, 0, 40, 700);
        assertExcused(Checker.REMOVAL, Reason.UNKNOWN_WRITER);

        stranger.met.put(three, 500_000.0);
        assertFails(Checker.REMOVAL);
    }

    @Test
    void aMemberPassesReadinessWithoutItsSeedsOnlyIfItHasNoHold() {
        disturb(Action.ISOLATE, 4, 0, 40, 700);
        Life joiner = startAlone(4, 50);
        List.of(one, two).forEach(seed -> history.joins.add(new History.Join(joiner, seed, 1, 10, 10)));
        history.admissions.addAll(history.joins);
        assertFails(Checker.JOIN);

        joiner.passedReadiness = 350_000;
        assertFails(Checker.JOIN);

        joiner.options.setStartHold(StartHold.OFF);
        assertExcused(Checker.JOIN, Reason.SEED_UNREACHABLE);
    }

    @Test
    void anEarlierWriteThatAWrongClockLetWinCanBeLostInTurn() {
        Operation earlier = succeed(one, 50, SESSION_PUT, "first", null);
        succeed(two, 51, SESSION_PUT, "second", null);
        List.of(one, two, three).forEach(life -> end(life, 60, Ending.STOPPED));
        history.lastCopies.put(earlier, List.of(three));
        succeed(start(1, 70), 200, SESSION_GET, null, null);
        assertFails(Checker.DURABILITY);

        disturb(Action.JUMP_CLOCK, 2, -60_000, 40, 20);
        assertExcused(Checker.DURABILITY, Reason.WRONG_CLOCK);
    }

    @Test
    void aNewMemberHasTheSessionsOfASeedUnlessAFaultHidesThatSeed() {
        Life joiner = start(4, 50);
        history.joins.add(new History.Join(joiner, one, 1, 10, 0));
        assertPasses(Checker.JOIN);

        history.joins.add(new History.Join(joiner, two, 1, 10, 1));
        disturb(Action.PAUSE, 3, 0, 45, 10);
        disturb(Action.CUT, 3, 2, 45, 10);
        disturb(Action.LOSE, 4, 2, 45, 10);
        disturb(Action.FAIL_LOOKUPS, 2, 0, 45, 10);
        disturb(Action.DELAY_LOOKUPS, 1, 4_000, 45, 10);
        assertFails(Checker.JOIN);

        disturb(Action.CUT, 4, 2, 45, 10);
        assertExcused(Checker.JOIN, Reason.SEED_UNREACHABLE);
    }

    @Test
    void aMemberThatHasMovedIsOutsideThePartitionOfItsOldHost() {
        disturb(Action.ISOLATE_PAIR, 1, 4, 45, 10);
        history.joins.add(new History.Join(start(4, 50), one, 1, 10, 1));
        assertFails(Checker.JOIN);

        history.joins.clear();
        Life moved = new Life(4, "m4-1", "another address", 50_000);
        moved.ready = 53_000;
        history.joins.add(new History.Join(moved, one, 1, 10, 1));
        assertExcused(Checker.JOIN, Reason.SEED_UNREACHABLE);
    }

    @Test
    void aStaleReadIsNotLinearizableButAConcurrentOneIs() {
        succeed(one, 50, MAP_PUT, "a", null).returned = 60_000;
        succeed(two, 51, MAP_GET, null, null);
        succeed(two, 52, MAP_GET, null, "a");
        assertPasses(Checker.LINEARIZABILITY);

        succeed(three, 53, MAP_GET, null, null);
        assertFails(Checker.LINEARIZABILITY);
    }

    @Test
    void onlyOnePutIfAbsentWins() {
        succeed(one, 50, MAP_PUT_IF_ABSENT, "a", null);
        succeed(two, 50, MAP_PUT_IF_ABSENT, "b", null);

        assertFails(Checker.LINEARIZABILITY);
    }

    @Test
    void aFailedIncrementCountsAtMostOnceButAtAnyLaterTime() {
        fail(one, 50, COUNTER_INCREMENT, null);
        succeed(two, 51, COUNTER_GET, null, "0");
        succeed(two, 52, COUNTER_INCREMENT, null, "2");
        assertPasses(Checker.LINEARIZABILITY);

        succeed(two, 53, COUNTER_GET, null, "3");
        assertFails(Checker.LINEARIZABILITY);
    }

    @Test
    void aNewGroupMayLackDataOnlyIfNoCopySurvived() {
        succeed(three, 10, MAP_PUT, "a", null);
        assertPasses(Checker.SUCCESSION);

        Life founder = start(4, 70);
        found("second", 190, null, founder);
        succeed(founder, 200, MAP_GET, null, null).group = "second";
        end(one, 60, Ending.CRASHED);
        end(two, 60, Ending.CRASHED);
        List<Checker> checkers = List.of(Checker.LINEARIZABILITY, Checker.SUCCESSION);
        checkers.forEach(this::assertFails);

        end(three, 61, Ending.CRASHED);
        checkers.forEach(checker -> assertExcused(checker, Reason.NO_COPY_SURVIVED));

        history.isOrdinary = true;
        checkers.forEach(this::assertFails);
    }

    @Test
    void aVoterKeepsItsGroupUntilItHasLeftAndNotUntilItsProcessEnds() {
        end(one, 60, Ending.STOPPED);
        end(two, 60, Ending.STOPPED);
        end(three, 64, Ending.STOPPED);
        three.leaving = 50_000;
        found("second", 63, null, start(4, 61));
        three.left = 63_001;
        assertFails(Checker.SUCCESSION);

        three.left = 63_000;
        assertExcused(Checker.SUCCESSION, Reason.NO_COPY_SURVIVED);
    }

    @Test
    void aReadWithoutALabelBindsAGroupOfItsMember() {
        succeed(one, 10, MAP_PUT, "a", null);
        found("second", 190, first, three);
        recover("no quorum", false, 190_000, null);
        succeed(three, 200, MAP_GET, null, null).group = null;
        assertExcused(Checker.LINEARIZABILITY, Reason.OPERATOR);

        first.copied.put(three, 11_000.0);
        assertFails(Checker.LINEARIZABILITY);
    }

    @Test
    void aReadDuringARestartMustFitOneOfTheTwoGroups() {
        succeed(one, 10, MAP_PUT, "a", null);
        found("second", 190, first, three);
        recover("no quorum", false, 190_000, null);
        Operation read = succeed(three, 189, MAP_GET, null, null);
        read.returned = 191_000;
        read.group = null;
        assertExcused(Checker.LINEARIZABILITY, Reason.OPERATOR);

        read.result = "never written";
        assertFails(Checker.LINEARIZABILITY);

        read.result = null;
        three.groups.clear();
        assertFails(Checker.LINEARIZABILITY);
    }

    @Test
    void aRestartedGroupKeepsWhatItsFounderHad() {
        succeed(one, 10, MAP_PUT, "a", null);
        found("second", 190, first, three);
        succeed(three, 200, MAP_GET, null, null).group = "second";
        assertFails(Checker.LINEARIZABILITY);

        recover("no quorum", false, 190_000, null);
        assertExcused(Checker.LINEARIZABILITY, Reason.OPERATOR);

        first.copied.put(three, 11_000.0);
        assertFails(Checker.LINEARIZABILITY);
    }

    @Test
    void aRecoveryWithLossNeedsTheSettingAndAnOutage() {
        found("second", 70, first, three);
        three.options.setQuorumRecovery(QuorumRecovery.AVAILABLE);
        assertFails(Checker.SUCCESSION);

        disturb(Action.ISOLATE, 3, 0, 50, 30);
        assertExcused(Checker.SUCCESSION, Reason.FORCED_RECOVERY);

        three.options.setQuorumRecovery(QuorumRecovery.SAFE);
        assertFails(Checker.SUCCESSION);
    }

    @Test
    void aRivalNeedsSeedAddressesThatHideTheGroup() {
        Life founder = startAlone(4, 50);
        found("second", 111, null, founder);
        hold(one, 1, 100, 130);
        hold(founder, 2, 120, 130).group = "second";
        List<Checker> checkers = List.of(Checker.SUCCESSION, Checker.EXCLUSION);
        checkers.forEach(this::assertFails);

        disturb(Action.ISOLATE, 4, 0, 45, 90);
        checkers.forEach(this::assertFails);

        history.seedAddresses.add(founder.address);
        checkers.forEach(checker -> assertExcused(checker, Reason.SEEDS_MISLED));

        history.seedAddresses.add(one.address);
        checkers.forEach(this::assertFails);
    }

    @Test
    void holdersOverlapOnlyWhileOneIsFrozen() {
        hold(one, 1, 50, 51);
        hold(two, 2, 51, 60);
        assertPasses(Checker.EXCLUSION);

        hold(three, 3, 57, 61);
        disturb(Action.PAUSE, 2, 0, 52, 6);
        disturb(Action.STALL_NODE, 2, 0, 52, 8);
        assertFails(Checker.EXCLUSION);

        disturb(Action.PAUSE, 2, 0, 52, 8);
        assertExcused(Checker.EXCLUSION, Reason.FROZEN);
    }

    @Test
    void aSingletonRunsUntilItsStopHasEnded() {
        hold(one, 1, 50, 60).stopping = 59_000;
        hold(two, 2, 59.5, 70);

        assertFails(Checker.EXCLUSION);
    }

    @Test
    void aMembersOwnPauseExcusesNoStaleRead() {
        succeed(one, 50, SESSION_PUT, "value", null).missedBy.add(two);
        disturb(Action.PAUSE, 2, 0, 45, 10);
        succeed(two, 55.1, SESSION_GET, null, null);

        assertFails(Checker.DURABILITY);
    }

    @Test
    void fencingTokensGrow() {
        hold(one, 2, 50, 51);
        hold(two, 2, 52, 53);
        disturb(Action.PAUSE, 2, 0, 51, 1);

        assertFails(Checker.EXCLUSION);
    }

    private void request(String body, double seconds, Life consumer) {
        Operation request = succeed(one, seconds, KEYED_REQUEST, body, body + " " + consumer);
        history.deliveries.add(new History.Delivery(body, request.key, consumer));
    }

    @Test
    void aKeyedRequestIsHandledOnce() {
        request("a", 50, two);
        assertPasses(Checker.KEYED_REQUESTS);

        history.deliveries.add(history.deliveries.get(0));
        assertFails(Checker.KEYED_REQUESTS);
    }

    @Test
    void aKeyedRequestFailsOnlyIfItsOwnConsumerIsOutOfReach() {
        two.nodeId = "two";
        fail(one, 51, KEYED_REQUEST, "a").owner = two.nodeId;
        disturb(Action.ISOLATE, 3, 0, 45, 20);
        end(three, 50, Ending.CRASHED);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.BLOCK_BUS, 2, 0, 45, 20);
        assertExcused(Checker.AVAILABILITY, Reason.CUT_OFF);
    }

    @Test
    void aLinkWorksSoonAfterAFaultThatDroppedNoPacket() {
        fail(one, 70, MAP_GET, null);
        disturb(Action.PAUSE, 1, 0, 45, 20);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.ISOLATE, 1, 0, 45, 20);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);
    }

    @Test
    void aCutBetweenTwoFollowersLeavesAMajority() {
        fail(one, 51, MAP_GET, null);
        disturb(Action.CUT, 2, 3, 45, 20);

        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void aWriteInAStopSucceedsUnlessTheNodeWasClosedFirst() {
        one.leaving = 50_000;
        fail(one, 51, SESSION_PUT, "value");
        succeed(two, 52, SESSION_GET, null, null);
        assertFails(Checker.AVAILABILITY);

        one.closesNodeFirst = true;
        assertPasses(Checker.AVAILABILITY);
    }

    @ParameterizedTest
    @EnumSource(names = {"AVAILABILITY", "QUORUM"})
    void aSeedNodeIntroducesAnHeirOnlyUntilTheNodeIsClosed(Checker checker) {
        history.plainSeed = new Life(4, "seed", "address 4", 0);
        first.voters.put(40_000.0, voters(one));
        one.met.clear();
        end(one, 76, Ending.STOPPED);
        one.leaving = 50_000;
        one.hasReportedLoss = true;
        disturb(Action.ISOLATE, 4, 0, 45.5, 30);
        one.nodeClosed = 75_600;
        assertFails(checker);

        one.nodeClosed = 75_400;
        assertExcused(checker, Reason.HEIR_UNREACHABLE);
    }

    @Test
    void aFaultAfterTheCloseOfANodeHidesNoHeir() {
        end(one, 76, Ending.STOPPED);
        one.leaving = 50_000;
        one.hasReportedLoss = true;
        disturb(Action.ISOLATE, 1, 0, 75.5, 30);
        assertExcused(Checker.AVAILABILITY, Reason.HEIR_UNREACHABLE);

        one.nodeClosed = 75_400;
        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void aSlightLossOfPacketsHidesNoHeir() {
        end(one, 60, Ending.STOPPED);
        one.hasReportedLoss = true;
        disturb(Action.LOSE, 1, 5, 45, 60);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.LOSE, 1, 40, 45, 60);
        assertExcused(Checker.AVAILABILITY, Reason.HEIR_UNREACHABLE);
    }

    @Test
    void aKeyChangesItsOwnerOnlyWithTheMembers() {
        request("a", 50, two);
        request("b", 60, three);
        assertFails(Checker.KEYED_REQUESTS);

        end(two, 55, Ending.STOPPED);
        assertPasses(Checker.KEYED_REQUESTS);
    }

    @Test
    void anOperationEndsInTimeUnlessItsOwnMemberIsFrozen() {
        Tolerance.NONE.applyTo(one.options);
        Operation read = succeed(one, 50, SESSION_GET, null, null);
        assertPasses(Checker.LATENCY);

        read.returned = History.NEVER;
        history.ended = 70_000;
        disturb(Action.PAUSE, 2, 0, 50, 20);
        assertFails(Checker.LATENCY);

        disturb(Action.PAUSE, 1, 0, 50, 10);
        assertExcused(Checker.LATENCY, Reason.FROZEN);
    }

    @Test
    void anOperationWaitsOnlyForTheFirstGroupAndOnlyAsConfigured() {
        Operation read = succeed(one, 10, MAP_GET, null, null);
        read.returned = 60_000;
        history.ended = 200_000;
        Tolerance.NO_WAITS.applyTo(one.options);
        assertFails(Checker.LATENCY);

        one.groups.clear();
        assertPasses(Checker.LATENCY);

        one.options.setBootstrapWait(Duration.ofSeconds(30));
        assertFails(Checker.LATENCY);
    }

    @Test
    void aStopEndsInTime() {
        one.leaving = 10_000;
        history.ended = 100_000;

        assertFails(Checker.LATENCY);
    }

    @Test
    void aConsistentOperationFailsOnlyWithoutAConnectedMajority() {
        succeed(one, 10, MAP_GET, null, null);
        assertPasses(Checker.AVAILABILITY);

        fail(one, 51, MAP_GET, null);
        end(two, 50, Ending.CRASHED);
        disturb(Action.DELAY, 1, 5, 45, 20);
        disturb(Action.ISOLATE, 3, 0, 30, 4);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.ISOLATE, 3, 0, 50, 4);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);
    }

    @Test
    void aRivalExcusesAnOutageOnlyInAGroupThatIsNotTheOnlyOneWithAQuorum() {
        Life four = start(4, 10);
        Life five = start(5, 10);
        found("rival", 11, null, four, five);
        fail(one, 100, MAP_GET, null);
        assertExcused(Checker.AVAILABILITY, Reason.RIVALS);

        end(five, 90, Ending.CRASHED);
        assertExcused(Checker.AVAILABILITY, Reason.RIVALS);

        end(five, 50, Ending.CRASHED);
        assertFails(Checker.AVAILABILITY);

        history.operations.clear();
        fail(four, 100, MAP_GET, null);
        assertExcused(Checker.AVAILABILITY, Reason.RIVALS);
    }

    @Test
    void durableVotersAtNewAddressesAreNoMajorityUntilASeedNodeCanIntroduceThem() {
        history.hasDisks = true;
        List.of(one, two, three).forEach(voter -> end(voter, 40, Ending.CRASHED));
        Life moved = startAlone(4, 45);
        Life other = startAlone(5, 45);
        first.voters.put(46_000.0, new Group.Voters(Set.of(moved, other, three), Set.of(moved, other, three), null));
        List.of(moved, other).forEach(voter -> voter.groups.put(46_000.0, first));
        fail(moved, 51, MAP_GET, null);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.STALE_LOOKUPS, 1, 0, 30, 30);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);

        other.met.put(moved, 46_000.0);
        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void durableVotersAtTheirFormerAddressesAreAMajorityWithoutASeedNodeIfOneHadMetTheOtherThere() {
        history.hasDisks = true;
        List.of(one, two, three).forEach(voter -> end(voter, 40, Ending.CRASHED));
        Life back = startAlone(1, 45);
        Life other = startAlone(2, 45);
        first.voters.put(46_000.0, new Group.Voters(Set.of(back, other, three), Set.of(back, other, three), null));
        List.of(back, other).forEach(voter -> voter.groups.put(46_000.0, first));
        List.of(one, two).forEach(ended -> ended.met.keySet().removeAll(List.of(back, other)));
        disturb(Action.STALE_LOOKUPS, 1, 0, 30, 30);
        fail(back, 51, MAP_GET, null);
        one.met.clear();
        assertFails(Checker.AVAILABILITY);

        two.met.remove(one);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);
    }

    @Test
    void aRecoveryIsLosslessOnlyIfItsFounderWasInEveryQuorum() {
        end(two, 50, Ending.CRASHED);
        end(three, 5, Ending.STOPPED);
        first.voters.put(5_000.0, new Group.Voters(Set.of(one), Set.of(one, two), one));
        found("recovered", 52, first, one);
        assertPasses(Checker.SUCCESSION);

        first.voters.put(5_000.0, new Group.Voters(Set.of(one, two, three), Set.of(one, two), one));
        assertFails(Checker.SUCCESSION);
    }

    @Test
    void aKillIsReportedPromptlyUnlessAFaultHidesItsPeerPortAtOnce() {
        end(one, 100, Ending.CRASHED);
        one.wasKilled = true;
        one.vertxId = "one";
        two.nodeEvents.add(new Life.NodeEvent(0, one.vertxId, true));
        two.nodeEvents.add(new Life.NodeEvent(106_000, one.vertxId, false));
        history.ended = 400_000;
        disturb(Action.BLOCK_GOSSIP, 1, 0, 100.006, 20);
        disturb(Action.BLOCK_PEER_PORT, 1, 0, 101.001, 20);
        assertFails(Checker.NODE_LEFT);

        disturb(Action.BLOCK_PEER_PORT, 1, 0, 101, 20);
        assertPasses(Checker.NODE_LEFT);

        two.nodeEvents.remove(1);
        assertFails(Checker.NODE_LEFT);
    }

    @Test
    void aNodeGetsOnlyRunningTimeToRecoverFromAStall() {
        disturb(Action.STALL_NODE, 1, 0, 40, 10);
        history.probes.add(new Probe(one, 55_001, false, true, false, List.of()));
        disturb(Action.STALL_APPLICATION, 1, 0, 45, 10);
        assertFails(Checker.HEALTH_UP);

        disturb(Action.PAUSE, 1, 0, 45, 10);
        assertPasses(Checker.HEALTH_UP);

        history.probes.add(new Probe(one, 55_101, false, true, false, List.of()));
        assertFails(Checker.HEALTH_UP);
    }

    @Test
    void aSilentLeaderMustBeReplacedButASlowOneNeedNot() {
        fail(two, 51, MAP_GET, null);
        disturb(Action.PAUSE, 1, 0, 45, 20);
        disturb(Action.BLOCK_GOSSIP, 1, 0, 45, 20);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.LOSE, 1, 30, 45, 20);
        assertExcused(Checker.AVAILABILITY, Reason.LEADER_IMPAIRED);
    }

    @Test
    void aCrashKeepsTheQuorumIfACompletedStartFollowedTheOneBefore() {
        end(three, 50, Ending.CRASHED);
        Life successor = start(3, 51);
        history.joins.add(new History.Join(successor, one, 1, 0, 0));
        end(two, 52, Ending.CRASHED);
        assertFails(Checker.QUORUM);

        successor.passedReadiness = 52_001;
        assertExcused(Checker.QUORUM, Reason.VOTERS_CRASHED);

        history.isOrdinary = true;
        assertFails(Checker.QUORUM);
    }

    @Test
    void aLiteMemberNeverVotesEvenInAnUncommittedConfiguration() {
        Life worker = start(901, 10);
        worker.options.setLiteMember(true);
        worker.groups.put(worker.ready, first);
        end(three, 50, Ending.CRASHED);
        succeed(worker, 55, MAP_GET, null, null);
        assertPasses(Checker.QUORUM);

        first.voters.put(70_000.0, new Group.Voters(Set.of(one, two), Set.of(one, two, worker), one));
        first.voters.put(71_000.0, voters(one, two));
        assertFails(Checker.QUORUM);

        worker.options.setLiteMember(false);
        assertPasses(Checker.QUORUM);
    }

    @Test
    void aMajorityThatSurvivesACrashResumes() {
        end(one, 50, Ending.CRASHED);
        fail(two, 51, MAP_GET, null);
        assertFails(Checker.QUORUM);

        succeed(two, 55, MAP_GET, null, null);
        assertPasses(Checker.QUORUM);
    }

    @Test
    void aStoppingVoterOutwaitsAShortPartition() {
        first.voters.put(40_000.0, voters(one, two));
        end(two, 51, Ending.STOPPED);
        disturb(Action.ISOLATE, 2, 0, 50, 4);
        assertFails(Checker.QUORUM);

        disturb(Action.ISOLATE, 2, 0, 50, 30);
        assertExcused(Checker.QUORUM, Reason.HEIR_UNREACHABLE);
    }

    @Test
    void theHandoverOfAStalledApplicationBeginsWhenItResumes() {
        first.voters.put(40_000.0, voters(one, two));
        end(two, 105, Ending.STOPPED);
        two.leaving = 50_000;
        disturb(Action.ISOLATE, 1, 0, 80, 30);
        disturb(Action.ISOLATE, 3, 0, 80, 30);
        disturb(Action.STALL_APPLICATION, 1, 0, 49, 31);
        disturb(Action.STALL_APPLICATION, 2, 0, 49, 5);
        disturb(Action.STALL_APPLICATION, 2, 0, 55, 25);
        assertFails(Checker.QUORUM);

        disturb(Action.STALL_APPLICATION, 2, 0, 53, 3);
        assertExcused(Checker.QUORUM, Reason.HEIR_UNREACHABLE);

        two.hasDrained = true;
        assertFails(Checker.QUORUM);
    }

    @Test
    void aMemberThatFoundNoSeedNodeDoesNotAwaitItsPromotion() {
        end(one, 50, Ending.CRASHED);
        start(1, 51);
        end(two, 52, Ending.CRASHED);

        assertExcused(Checker.QUORUM, Reason.VOTERS_CRASHED);
    }

    @Test
    void aClusterNeedsAnOperatorOnlyAfterItHasLostAMajority() {
        succeed(one, 10, MAP_GET, null, null);
        recover(null, false, History.NEVER, null);
        assertPasses(Checker.RECOVERY);

        recover("no quorum", false, 190_000, null);
        end(one, 50, Ending.CRASHED);
        assertFails(Checker.RECOVERY);

        end(two, 50, Ending.CRASHED);
        assertExcused(Checker.RECOVERY, Reason.NO_MAJORITY);

        recover("no quorum", false, 190_000, "still no quorum");
        assertFails(Checker.RECOVERY);
    }

    @Test
    void aSuccessJustAfterARestartIsNotOneOfTheFormerGroup() {
        history.hasDisks = true;
        end(one, 50, Ending.CRASHED);
        end(two, 50, Ending.CRASHED);
        recover("no quorum", false, 190_000, null);
        hold(three, 1, 190.05, 191).group = "second";
        assertExcused(Checker.RECOVERY, Reason.NOTHING_ACKNOWLEDGED);

        succeed(three, 190.05, MAP_GET, null, null).group = null;
        assertFails(Checker.RECOVERY);

        first.copied.clear();
        assertExcused(Checker.RECOVERY, Reason.NOTHING_ACKNOWLEDGED);
    }

    @Test
    void withDisksOnlyLostDirectoriesExcuseALostQuorumOrAnOperator() {
        history.hasDisks = true;
        end(one, 50, Ending.CRASHED);
        end(two, 50, Ending.CRASHED);
        recover("no quorum", false, 190_000, null);
        assertExcused(Checker.RECOVERY, Reason.NOTHING_ACKNOWLEDGED);

        succeed(one, 10, MAP_GET, null, null);
        one.lostDisk = 60_000;
        assertFails(Checker.QUORUM);
        assertFails(Checker.RECOVERY);

        two.lostDisk = 60_000;
        assertExcused(Checker.QUORUM, Reason.DISKS_LOST);
        assertExcused(Checker.RECOVERY, Reason.DISKS_LOST);
    }

    @Test
    void aVoterCountsAgainWhenItsDiskHasHealed() {
        history.hasDisks = true;
        end(three, 10, Ending.CRASHED);
        history.disturbances.add(new Disturbance(new Step(Action.FILL_DISK, 2, 0, 2_000), Set.of(), 30_000));
        fail(one, 50, MAP_GET, null);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);

        fail(one, 55, MAP_GET, null);
        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void withKeepVoteAGroupShrinksOnlyAfterADirectoryWasLost() {
        history.lives.forEach(life -> Tolerance.NONE.applyTo(life.options));
        history.hasDisks = true;
        first.voters.put(50_000.0, voters(one, two));
        assertThat(Checker.QUORUM.check(history, new Exemptions(history)).violations())
                .isEmpty();

        history.lives.forEach(life -> life.options.setKeepVote(true));
        assertFails(Checker.QUORUM);

        three.lostDisk = 40_000;
        assertThat(Checker.QUORUM.check(history, new Exemptions(history)).violations())
                .isEmpty();
    }

    @Test
    void anOlderCopyLeadsAloneOnlyIfItCanAskNoLaterVoter() {
        history.hasDisks = true;
        Life copy = start(4, 50);
        copy.isOutdated = true;
        copy.ledAlone = 52_000;
        copy.groups.put(51_000.0, first);
        assertFails(Checker.SUCCESSION);

        disturb(Action.ISOLATE, 4, 0, 49, 10);
        assertExcused(Checker.SUCCESSION, Reason.OLDER_COPY);
    }

    @Test
    void anOlderCopyExcusesLostDataOnlyIfTheGroupHasDiverged() {
        three.isOutdated = true;
        succeed(one, 50, MAP_PUT, "value", null);
        succeed(two, 51, MAP_GET, null, null);
        assertFails(Checker.LINEARIZABILITY);

        first.hasDiverged = true;
        assertExcused(Checker.LINEARIZABILITY, Reason.OLDER_COPY);
    }

    @Test
    void aDrainedMemberHandsItsVoteOverLikeOneThatStops() {
        end(two, 49, Ending.CRASHED);
        end(three, 50, Ending.CRASHED);
        assertExcused(Checker.QUORUM, Reason.VOTERS_CRASHED);

        two.hasDrained = true;
        three.hasDrained = true;
        two.leaving = 48_000;
        three.leaving = 48_000;
        assertFails(Checker.QUORUM);
    }

    @Test
    void aMemberWhoseDirectoryKnowsAGroupBootstrapsNoOther() {
        history.hasDisks = true;
        List.of(one, two, three).forEach(life -> end(life, 50, Ending.CRASHED));
        found("second", 130, null, start(4, 60), start(1, 60));
        assertFails(Checker.SUCCESSION);

        one.lostDisk = 55_000;
        assertExcused(Checker.SUCCESSION, Reason.NEW_DIRECTORIES);
    }

    @Test
    void aFailedStartIsExcusedByABrokenDiskButNotByASlowOne() {
        history.hasDisks = true;
        end(start(4, 50), 51, Ending.FAILED);
        history.disturbances.add(new Disturbance(new Step(Action.SLOW_DISK, 4, 400, 5_000), Set.of(), 49_000));
        assertFails(Checker.AVAILABILITY);

        history.disturbances.add(new Disturbance(new Step(Action.FILL_DISK, 4, 0, 5_000), Set.of(), 49_000));
        assertExcused(Checker.AVAILABILITY, Reason.DISK_BROKEN);
    }

    @Test
    void aBootstrapWaitsOnlyForAnAddressWithoutAMember() {
        end(one, 50, Ending.CRASHED);
        recover("no group", true, 190_000, null);
        assertExcused(Checker.RECOVERY, Reason.BOOTSTRAP_WAIT);

        start(1, 60);
        assertFails(Checker.RECOVERY);
    }

    @Test
    void aBootstrapAlsoWaitsForAVoterThatOnlyAPlainSeedNodeRemembers() {
        List.of(one, two, three).forEach(life -> end(life, 50, Ending.CRASHED));
        startAlone(4, 60);
        recover("no group", true, 190_000, null);
        assertFails(Checker.RECOVERY);

        history.plainSeed = new Life(0, "seed", "address 0", 0);
        assertExcused(Checker.RECOVERY, Reason.BOOTSTRAP_WAIT);
    }

    @Test
    void aBootstrapWaitsForALostMachineOnlyIfGossipCanHaveNamedIt() {
        end(one, 50, Ending.CRASHED);
        List.of(two, three).forEach(life -> end(life, 150, Ending.STOPPED));
        startAlone(4, 140).met.put(two, 140_000.0);
        recover("no group", true, 190_000, null);
        assertExcused(Checker.RECOVERY, Reason.BOOTSTRAP_WAIT);

        two.met.clear();
        assertFails(Checker.RECOVERY);
    }

    @Test
    void aHoldNeedsAnOperatorOnlyIfHalfOfTheSeedAddressesAndAtLeastTwoAreVacant() {
        history.seedAddresses.addAll(List.of(one.address, "vacant"));
        history.seedsCorrected = 90_000;
        recover(null, false, History.NEVER, null);
        assertFails(Checker.RECOVERY);

        history.seedAddresses.add("also vacant");
        assertExcused(Checker.RECOVERY, Reason.SEEDS_MOVED);

        history.seedAddresses.addAll(List.of(two.address, three.address));
        assertFails(Checker.RECOVERY);
    }

    @Test
    void noExceptionEscapesButTheKnownOneOfVertx() {
        history.bugs.add(new History.Bug(one, "Promise already completed at OutboundConnection.writeMessage"));
        assertExcused(Checker.EXCEPTIONS, Reason.COMPLETED_TWICE_BY_VERTX);

        one.deployed = 200;
        history.bugs.add(new History.Bug(one, "Promise already completed at JoinSyncBarrier.poll"));
        assertFails(Checker.EXCEPTIONS);
    }

    @Test
    void anEarlierFailedWriteMustNotUndoARemoval() {
        fail(one, 50, SESSION_PUT, "value");
        succeed(two, 51, SESSION_REMOVE, null, null);
        succeed(one, 52, SESSION_GET, null, "value");

        assertFails(Checker.REMOVAL);
    }

    @Test
    void oneOfTwoVotersThatReturnsAtItsAddressNeedsNoOperator() {
        end(three, 5, Ending.STOPPED);
        first.voters.put(5_000.0, voters(one, two));
        end(two, 50, Ending.CRASHED);
        recover("no quorum", false, 190_000, null);
        assertExcused(Checker.RECOVERY, Reason.NO_MAJORITY);

        start(2, 60);
        assertFails(Checker.RECOVERY);
    }

    @Test
    void aStartFailsOnlyDuringAFault() {
        Life failed = start(4, 50);
        failed.ready = History.NEVER;
        end(failed, 60, Ending.FAILED);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.BLOCK_PEER_PORT, 4, 0, 50, 10);
        assertExcused(Checker.AVAILABILITY, Reason.CUT_OFF);
    }
}

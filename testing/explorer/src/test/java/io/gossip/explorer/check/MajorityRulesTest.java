/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.history.Operation.Kind.SESSION_GET;
import static io.gossip.explorer.history.Operation.Kind.SESSION_PUT;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.CacheCall;
import io.gossip.explorer.history.CacheCall.Method;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Probe;
import io.gossip.explorer.history.Visit;
import io.gossip.explorer.history.Visit.Purpose;
import io.gossip.explorer.scenario.Action;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows where the exemptions for the eventually consistent maps begin and end. */
class MajorityRulesTest extends ForgedHistory {
    /** The first member writes, and the second does not see that a second later. */
    private void readStale(double seconds) {
        succeed(one, seconds - 1, SESSION_PUT, "value", null).missedBy.add(two);
        succeed(two, seconds, SESSION_GET, null, null).returned = seconds * 1_000;
    }

    @Test
    void aReadIsStaleOnlyAfterHalfAMinuteOfAPartition() {
        disturb(Action.ISOLATE, 2, 0, 50, 60);
        readStale(80.001);
        assertExcused(Checker.DURABILITY, Reason.LONG_PARTITION);

        history.operations.clear();
        readStale(80);
        assertFails(Checker.DURABILITY);
    }

    @Test
    void theAftermathOfAnOutageMakesItNoLongPartitionButAnotherOutageDoes() {
        disturb(Action.ISOLATE, 2, 0, 50, 30);
        readStale(90);
        assertFails(Checker.DURABILITY);

        disturb(Action.ISOLATE, 2, 0, 81, 5);
        assertExcused(Checker.DURABILITY, Reason.LONG_PARTITION);
    }

    @ParameterizedTest
    @EnumSource(names = {"BLOCK_PEER_PORT", "BLOCK_GOSSIP", "DELAY"})
    void aMemberThatIsStillHeardIsInNoPartition(Action action) {
        disturb(action, 2, 500, 50, 100);
        readStale(140);

        assertFails(Checker.DURABILITY);
    }

    @ParameterizedTest
    @EnumSource(names = {"BLOCK_PEER_PORT", "ISOLATE"})
    void blockedGossipIsAPartitionFromTheLossOfTheConnectionOn(Action action) {
        disturb(Action.BLOCK_GOSSIP, 2, 0, 50, 100);
        disturb(action, 2, 0, 100, 12);
        readStale(130.001);
        assertExcused(Checker.DURABILITY, Reason.LONG_PARTITION);

        history.operations.clear();
        readStale(130);
        assertFails(Checker.DURABILITY);
    }

    @Test
    void majoritiesOverlapUnlessTwoMembersHaveComeOrGone() {
        disturb(Action.ISOLATE, 2, 0, 50, 20);
        readStale(58);
        Life fourth = start(4, 55);
        assertFails(Checker.DURABILITY);

        Life fifth = start(5, 55);
        assertExcused(Checker.DURABILITY, Reason.DIFFERENT_MEMBERS);

        history.lives.removeAll(List.of(fourth, fifth));
        start(4, 40);
        start(5, 40);
        assertFails(Checker.DURABILITY);
    }

    @Test
    void aLongPauseExcusesOnlyAMajorityThatResumesBehindAPartition() {
        disturb(Action.PAUSE, 2, 0, 40, 45);
        disturb(Action.PAUSE, 3, 0, 40, 45);
        readStale(88);
        assertFails(Checker.DURABILITY);

        disturb(Action.ISOLATE, 1, 0, 80, 10);
        assertExcused(Checker.DURABILITY, Reason.LONG_PARTITION);

        history.disturbances.remove(1);
        assertFails(Checker.DURABILITY);
    }

    @Test
    void aPairHasNoExcuseForAStaleReadInAShortOutage() {
        end(three, 20, Ending.STOPPED);
        disturb(Action.ISOLATE, 2, 0, 50, 10);
        readStale(58);

        assertFails(Checker.DURABILITY);
    }

    @Test
    void aLongPartitionOfTheThirdMemberExcusesNoStaleReadOfTheOthers() {
        disturb(Action.ISOLATE, 3, 0, 20, 60);
        disturb(Action.CUT, 1, 2, 50, 10);
        readStale(58);

        assertFails(Checker.DURABILITY);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOGOUT", "EXPIRY"})
    void theSameHoldsForLogoutsAndOtherMaps(Checker checker) {
        visit(Purpose.LOG_OUT, one, 90_000);
        visit(Purpose.READ, two, 91_000).found = Set.of("login");
        history.cacheCalls.add(new CacheCall(Method.PUT, one, false, 0, 60_000, 90_000, 90_001, false));
        history.cacheCalls.add(new CacheCall(Method.GET, two, false, 0, 60_000, 91_000, 91_001, false));
        disturb(Action.ISOLATE, 2, 0, 70, 60);
        assertFails(checker);

        history.disturbances.clear();
        disturb(Action.ISOLATE, 2, 0, 50, 60);
        assertExcused(checker, Reason.LONG_PARTITION);
    }

    private Visit visit(Purpose purpose, Life life, double millis) {
        Visit visit = new Visit(purpose, life, 0, false, "mark", millis);
        visit.loaded = millis + 1;
        visit.flushing = millis + 2;
        visit.confirmed = millis + 3;
        history.visits.add(visit);
        return visit;
    }

    @Test
    void oneCrashLosesNoWriteOfAPairUnlessThePartnerMayStandAside() {
        end(three, 20, Ending.STOPPED);
        Operation write = succeed(one, 50, SESSION_PUT, "value", null);
        write.missedBy.add(two);
        disturb(Action.ISOLATE, 1, 0, 45, 20);
        end(one, 60, Ending.CRASHED);
        history.lastCopies.put(write, List.of(one));
        succeed(two, 200, SESSION_GET, null, null);
        assertFails(Checker.DURABILITY);

        history.disturbances.clear();
        disturb(Action.BLOCK_PEER_PORT, 1, 0, 35, 30);
        assertExcused(Checker.DURABILITY, Reason.LAST_COPY_CRASHED);
    }

    @Test
    void oneCrashLosesNoWriteOfThreeMembersInAShortOutage() {
        Operation write = succeed(one, 50, SESSION_PUT, "value", null);
        write.missedBy.addAll(List.of(two, three));
        disturb(Action.ISOLATE, 1, 0, 45, 20);
        end(one, 60, Ending.CRASHED);
        history.lastCopies.put(write, List.of(one));
        succeed(two, 200, SESSION_GET, null, null);
        assertFails(Checker.DURABILITY);

        write.missedBy.remove(three);
        end(three, 55, Ending.CRASHED);
        assertExcused(Checker.DURABILITY, Reason.LAST_COPY_CRASHED);
    }

    @ParameterizedTest
    @EnumSource(names = {"SESSION_GET", "SESSION_PUT"})
    void anOperationFailsOnlyAtAMemberWithoutAMajority(Operation.Kind kind) {
        start(4, 0);
        start(5, 0);
        fail(one, 51, kind, null);
        disturb(Action.PAUSE, 1, 0, 40, 5);
        disturb(Action.ISOLATE, 2, 0, 45, 20);
        disturb(Action.CUT, 1, 3, 45, 20);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.BLOCK_PEER_PORT, 4, 0, 45, 20);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);
    }

    @Test
    void aCutBetweenTwoOthersCostsTheMajorityOnlyIfTheyLoseTheirs() {
        start(4, 0);
        start(5, 0);
        fail(one, 51, SESSION_GET, null);
        disturb(Action.CUT, 2, 3, 45, 20);
        disturb(Action.ISOLATE, 4, 0, 45, 20);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.ISOLATE, 5, 0, 45, 20);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);

        history.disturbances.remove(0);
        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void lostMachinesCostTheMajorityOnlyForHalfAMinuteAndKilledProcessesDoNot() {
        end(two, 50, Ending.CRASHED);
        end(three, 50, Ending.CRASHED);
        fail(one, 86, SESSION_GET, null);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);

        two.wasKilled = true;
        three.wasKilled = true;
        assertFails(Checker.AVAILABILITY);

        two.wasKilled = false;
        three.wasKilled = false;
        fail(one, 86.001, SESSION_GET, null);
        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void aMachineThatWasLostBeforeAMemberStartedCountsOnlyIfThatTookItForLive() {
        end(three, 50, Ending.CRASHED);
        Life successor = start(3, 50);
        end(two, 60, Ending.CRASHED);
        fail(successor, 86, SESSION_PUT, null);
        assertFails(Checker.AVAILABILITY);

        successor.metAfterEnd.add(three);
        assertExcused(Checker.AVAILABILITY, Reason.NO_MAJORITY);

        fail(successor, 86.001, SESSION_PUT, null);
        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void aMemberThatIsCutOffIsUnreadyUntilThePartitionIsLong() {
        history.isOrdinary = true;
        disturb(Action.ISOLATE, 1, 0, 50, 60);
        history.probes.add(new Probe(one, 54_000, false, true, true, List.of()));
        history.probes.add(new Probe(one, 55_000, false, false, true, List.of("missing_data")));
        history.probes.add(new Probe(one, 80_001, false, true, true, List.of("unreachable_members")));
        assertPasses(Checker.HEALTH_DOWN);

        history.probes.add(new Probe(one, 80_000, false, true, true, List.of("unreachable_members")));
        assertFails(Checker.HEALTH_DOWN);
    }

    @Test
    void oneOfAPairIsUnreadyOnlyBehindABlockedPort() {
        history.isOrdinary = true;
        end(three, 10, Ending.STOPPED);
        history.probes.add(new Probe(one, 59_000, false, false, true, List.of("missing_data")));
        disturb(Action.ISOLATE, 2, 0, 50, 20);
        assertFails(Checker.HEALTH_UP);

        disturb(Action.BLOCK_PEER_PORT, 2, 0, 50, 20);
        assertExcused(Checker.HEALTH_UP, Reason.NO_MAJORITY);
    }

    @Test
    void aNewMemberRestoresNoMajorityButWaitsWithItsSource() {
        history.isOrdinary = true;
        end(start(4, 0), 50, Ending.CRASHED);
        end(three, 50, Ending.CRASHED);
        Life fifth = start(5, 55);
        history.probes.add(new Probe(one, 86_000, false, false, true, List.of("missing_data")));
        history.probes.add(new Probe(fifth, 87_000, false, false, true, List.of("missing_data")));
        assertExcused(Checker.HEALTH_UP, Reason.NO_MAJORITY);

        history.probes.add(new Probe(fifth, 87_001, false, false, true, List.of("missing_data")));
        assertFails(Checker.HEALTH_UP);
    }

    @Test
    void aMemberBesideSilentOnesIsUnreadyOnlyWithoutAMajority() {
        history.isOrdinary = true;
        history.probes.add(new Probe(one, 59_000, false, false, true, List.of("missing_data")));
        disturb(Action.SUSPEND, 1, 0, 40, 6); // its links work again at 54 s
        disturb(Action.SUSPEND, 2, 0, 50, 20);
        assertFails(Checker.HEALTH_UP);

        disturb(Action.SUSPEND, 3, 0, 50, 20);
        assertExcused(Checker.HEALTH_UP, Reason.NO_MAJORITY);
    }

    @ParameterizedTest
    @EnumSource(names = {"SESSION_GET", "SESSION_PUT"})
    void anOutageFailsOnlyAWriteOfTheHolderThatIsCutOff(Operation.Kind kind) {
        hold(one, 1, 40, 70).finished = 70_000;
        disturb(Action.ISOLATE, 1, 0, 45, 20);
        fail(one, 50, kind, null).returned = 58_000;
        if (kind == SESSION_PUT) {
            assertExcused(Checker.WAITING_OPERATIONS, Reason.HELD_LOCK);
            history.disturbances.clear();
            disturb(Action.ISOLATE, 2, 0, 45, 20);
        }

        assertFails(Checker.WAITING_OPERATIONS);
    }

    @Test
    void aLostLockLimitsWritesOnlyUntilItsMemberReachesTheGroupAgain() {
        Hold hold = hold(one, 1, 10, 20);
        hold.wasRevoked = true;
        hold.finished = hold.released;
        disturb(Action.ISOLATE, 1, 0, 145, 20);
        fail(one, 150, SESSION_PUT, null).returned = 158_000;
        assertExcused(Checker.WAITING_OPERATIONS, Reason.HELD_LOCK);

        succeed(one, 30, Operation.Kind.MAP_GET, null, null);
        assertFails(Checker.WAITING_OPERATIONS);
    }
}

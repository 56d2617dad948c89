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

import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Makes each checker fail with a forged history, and shows where each exemption begins and ends. */
class CheckerTest {
    private final History history = new History();
    private final Life one = start(1, 0);
    private final Life two = start(2, 0);
    private final Life three = start(3, 0);

    private Life start(int member, double seconds) {
        Life life = new Life(member, "m" + member + "@" + seconds, "address " + member, seconds * 1_000);
        life.ready = life.started + 100;
        history.lives.add(life);
        return life;
    }

    private static void end(Life life, double seconds, Ending how) {
        life.leaving = seconds * 1_000 - (how == Ending.STOPPED ? 100 : 0);
        life.end(seconds * 1_000, how);
    }

    private Operation succeed(
            Life life, double seconds, Operation.Kind kind, @Nullable String argument, @Nullable String result) {
        Operation operation = new Operation(kind, life, kind.name().substring(0, 3), argument, seconds * 1_000);
        operation.returned = operation.invoked + 1;
        operation.result = result;
        operation.group = kind.isConsistent() ? "first" : null;
        history.operations.add(operation);
        return operation;
    }

    private Operation fail(Life life, double seconds, Operation.Kind kind, @Nullable String argument) {
        Operation operation = succeed(life, seconds, kind, argument, null);
        operation.failure = "timeout";
        return operation;
    }

    private void disturb(Action action, int target, long amount, double fromSeconds, long seconds) {
        Step step = new Step(action, target, amount, seconds * 1_000);
        Set<String> addresses = IntStream.of(target, (int) amount)
                .filter(step::involves)
                .mapToObj(member -> "address " + member)
                .collect(Collectors.toSet());
        history.disturbances.add(new Disturbance(step, addresses, fromSeconds * 1_000));
    }

    private Hold hold(Life life, long token, double fromSeconds, double toSeconds) {
        Hold hold = new Hold("lock", life, token, fromSeconds * 1_000);
        hold.released = toSeconds * 1_000;
        hold.group = "first";
        history.holds.add(hold);
        return hold;
    }

    private void recover(
            @Nullable String trouble, boolean awaitedBootstrap, double operatorActed, @Nullable String lasting) {
        history.recovery = new History.Recovery(100_000, trouble, awaitedBootstrap, operatorActed, lasting, 200_000);
    }

    private void assertPasses(Checker checker) {
        Verdict verdict = checker.check(history, new Exemptions(history));
        assertThat(verdict.hasPassed()).as(verdict::toString).isTrue();
    }

    private void assertFails(Checker checker) {
        Verdict verdict = checker.check(history, new Exemptions(history));
        assertThat(verdict.violations()).isNotEmpty();
        assertThat(verdict.hasPassed()).isFalse();
    }

    private void assertExcused(Checker checker, Exemptions.Reason reason) {
        Exemptions exemptions = new Exemptions(history);
        assertThat(checker.check(history, exemptions).violations()).isEmpty();
        assertThat(exemptions.used()).contains(reason);
    }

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

        disturb(Action.ISOLATE, 2, 0, 30, 1);
        assertExcused(Checker.DURABILITY, Exemptions.Reason.NOT_SETTLED);
    }

    @Test
    void aWriteMayBeLostOnlyWithItsLastCopyAndNotInSilence() {
        Operation write = succeed(one, 50, SESSION_PUT, "value", null);
        end(one, 60, Ending.CRASHED);
        succeed(start(4, 61), 200, SESSION_GET, null, null);
        assertFails(Checker.DURABILITY);

        history.lastCopies.put(write, List.of(one));
        assertFails(Checker.DURABILITY);
        disturb(Action.CUT, 1, 2, 20, 1);
        assertExcused(Checker.DURABILITY, Exemptions.Reason.LAST_COPY_CRASHED);

        end(one, 60, Ending.STOPPED);
        assertFails(Checker.DURABILITY);
        one.hasReportedLoss = true;
        assertFails(Checker.DURABILITY);
        disturb(Action.ISOLATE, 1, 0, 45, 20);
        assertExcused(Checker.DURABILITY, Exemptions.Reason.LOSS_REPORTED);

        one.hasReportedLoss = false;
        assertFails(Checker.DURABILITY);
        end(two, 60, Ending.STOPPED);
        end(three, 60, Ending.STOPPED);
        assertExcused(Checker.DURABILITY, Exemptions.Reason.NOBODY_STAYED);
    }

    @Test
    void aRemovedSessionStaysRemovedUnlessAClockWasWrong() {
        succeed(one, 50, SESSION_PUT, "value", null);
        succeed(two, 51, SESSION_REMOVE, null, null);
        succeed(one, 52, SESSION_GET, null, null);
        assertPasses(Checker.REMOVAL);

        succeed(one, 700, SESSION_GET, null, "value");
        assertFails(Checker.REMOVAL);

        disturb(Action.JUMP_CLOCK, 1, 500, 40, 20);
        assertFails(Checker.REMOVAL);
        disturb(Action.JUMP_CLOCK, 1, 60_000, 40, 20);
        assertExcused(Checker.REMOVAL, Exemptions.Reason.WRONG_CLOCK);
    }

    @Test
    void aRemovalIsNotKeptForAMemberThatStartedBehindALongPartition() {
        succeed(start(4, 45), 50, SESSION_PUT, "value", null);
        succeed(two, 51, SESSION_REMOVE, null, null);
        succeed(two, 800, SESSION_GET, null, "value");
        disturb(Action.ISOLATE, 4, 0, 46, 700);
        disturb(Action.ISOLATE, 4, 0, 40, 500);
        assertFails(Checker.REMOVAL);

        disturb(Action.ISOLATE, 4, 0, 40, 700);
        assertExcused(Checker.REMOVAL, Exemptions.Reason.UNKNOWN_WRITER);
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
        assertExcused(Checker.DURABILITY, Exemptions.Reason.WRONG_CLOCK);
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
        assertExcused(Checker.JOIN, Exemptions.Reason.SEED_UNREACHABLE);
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
        assertExcused(Checker.JOIN, Exemptions.Reason.SEED_UNREACHABLE);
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
    void aNewGroupMayLackDataOnlyIfTheOldOneLostItsMajority() {
        succeed(three, 10, MAP_PUT, "a", null);
        succeed(three, 200, MAP_GET, null, null).group = "second";
        end(one, 60, Ending.CRASHED);
        assertFails(Checker.LINEARIZABILITY);

        end(two, 61, Ending.CRASHED);
        assertExcused(Checker.LINEARIZABILITY, Exemptions.Reason.GROUP_AT_RISK);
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
        assertExcused(Checker.EXCLUSION, Exemptions.Reason.FROZEN);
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
    void aKeyChangesItsOwnerOnlyWithTheMembers() {
        request("a", 50, two);
        request("b", 60, three);
        assertFails(Checker.KEYED_REQUESTS);

        end(two, 55, Ending.STOPPED);
        assertPasses(Checker.KEYED_REQUESTS);
    }

    @Test
    void anOperationEndsInTimeUnlessItsOwnMemberIsFrozen() {
        Operation read = succeed(one, 50, SESSION_GET, null, null);
        assertPasses(Checker.LATENCY);

        read.returned = History.NEVER;
        history.ended = 70_000;
        disturb(Action.PAUSE, 2, 0, 50, 20);
        assertFails(Checker.LATENCY);

        disturb(Action.PAUSE, 1, 0, 50, 10);
        assertExcused(Checker.LATENCY, Exemptions.Reason.FROZEN);
    }

    @Test
    void aStopEndsInTime() {
        one.leaving = 10_000;
        history.ended = 100_000;

        assertFails(Checker.LATENCY);
    }

    @Test
    void aGracefulStopExcusesNoFailureButACrashDoes() {
        succeed(one, 10, MAP_GET, null, null);
        assertPasses(Checker.AVAILABILITY);

        end(two, 50, Ending.STOPPED);
        fail(one, 51, MAP_GET, null);
        assertFails(Checker.AVAILABILITY);

        end(two, 50, Ending.CRASHED);
        assertExcused(Checker.AVAILABILITY, Exemptions.Reason.NOT_SETTLED);
    }

    @Test
    void aCrashKeepsTheQuorumIfACompletedStartFollowedTheOneBefore() {
        succeed(one, 10, MAP_GET, null, null);
        end(three, 50, Ending.CRASHED);
        Life successor = start(3, 51);
        succeed(one, 51.5, MAP_GET, null, null);
        end(two, 52, Ending.CRASHED);
        assertFails(Checker.QUORUM);

        successor.ready = 52_001;
        assertExcused(Checker.QUORUM, Exemptions.Reason.GROUP_AT_RISK);

        successor.ready = 51_100;
        succeed(one, 55, MAP_GET, null, null);
        assertPasses(Checker.QUORUM);
    }

    @Test
    void aRestartOfTheOnlySeedNodeIsAFirstStartAndDoesNotAwaitItsPromotion() {
        history.seedAddresses.add(one.address);
        succeed(one, 10, MAP_GET, null, null);
        end(one, 50, Ending.CRASHED);
        start(1, 51);
        succeed(two, 51.5, MAP_GET, null, null);
        end(two, 52, Ending.CRASHED);
        assertExcused(Checker.QUORUM, Exemptions.Reason.GROUP_AT_RISK);

        history.seedAddresses.add(three.address);
        assertFails(Checker.QUORUM);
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
        assertExcused(Checker.RECOVERY, Exemptions.Reason.GROUP_AT_RISK);

        recover("no quorum", false, 190_000, "still no quorum");
        assertFails(Checker.RECOVERY);
    }

    @Test
    void aBootstrapWaitsOnlyForAnAddressWithoutAMember() {
        end(one, 50, Ending.CRASHED);
        recover("no group", true, History.NEVER, null);
        assertExcused(Checker.RECOVERY, Exemptions.Reason.BOOTSTRAP_WAIT);

        start(1, 60);
        assertFails(Checker.RECOVERY);
    }

    @Test
    void noExceptionEscapesButTheKnownOneOfVertx() {
        history.bugs.add(new History.Bug(one, "Promise already completed at OutboundConnection.writeMessage"));
        assertExcused(Checker.EXCEPTIONS, Exemptions.Reason.COMPLETED_TWICE_BY_VERTX);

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
    void aRiskExcusesNothingOnceTheGroupHasGotOverIt() {
        disturb(Action.BLOCK_BUS, 3, 0, 0, 1);
        succeed(one, 10, MAP_GET, null, null);
        fail(one, 100, MAP_GET, null);
        assertExcused(Checker.AVAILABILITY, Exemptions.Reason.GROUP_AT_RISK);

        succeed(one, 50, MAP_GET, null, null);
        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void aStartFailsOnlyDuringAFault() {
        Life failed = start(4, 50);
        failed.ready = History.NEVER;
        end(failed, 60, Ending.FAILED);
        assertFails(Checker.AVAILABILITY);

        disturb(Action.BLOCK_PEER_PORT, 4, 0, 50, 10);
        assertExcused(Checker.AVAILABILITY, Exemptions.Reason.NOT_SETTLED);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.history.Burst;
import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.BusMessage.Mode;
import io.gossip.explorer.history.CacheCall;
import io.gossip.explorer.history.CacheCall.Method;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Probe;
import io.gossip.explorer.history.Subscription;
import io.gossip.explorer.history.Visit;
import io.gossip.explorer.history.Visit.Purpose;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import io.gossip.transport.GossipNodeOptions;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes each rule of the full workload fail with a forged history, which passes until the one wrong record is added. */
class WorkloadRulesTest {
    private final History history = new History();
    private final Life one = start(1);
    private final Life two = start(2);

    WorkloadRulesTest() {
        history.isOrdinary = true;
        Group group = new Group("group", 0, one, null, new Group.Voters(Set.of(one, two), Set.of(one, two), one));
        history.groups.put("group", group);
        history.lives.forEach(life -> life.groups.put(0.0, group));
        one.met.put(two, 0.0);
        two.met.put(one, 0.0);
    }

    private Life start(int member) {
        Life life = new Life(member, "m" + member, "address " + member, 0);
        life.ready = 0;
        life.passedReadiness = 0;
        history.lives.add(life);
        return life;
    }

    /** Hits the first member from 100 s to 200 s. */
    private void disturb(Action action) {
        history.disturbances.add(new Disturbance(new Step(action, 1, 0, 100_000), Set.of(one.address), 100_000));
    }

    private void assertBreaks(Checker checker, Runnable forgery) {
        assertThat(checker.check(history, new Exemptions(history)).violations()).isEmpty();
        forgery.run();
        assertThat(checker.check(history, new Exemptions(history)).violations()).hasSize(1);
    }

    /** Adds a confirmed request, whose mark is its time. Without marks, it has found no session. */
    private Visit visit(Purpose purpose, Life life, int seconds, String... found) {
        Visit visit = new Visit(purpose, life, 0, false, "v" + seconds, seconds * 1_000.0);
        visit.found = found.length == 0 ? null : Set.of(found);
        visit.loaded = visit.invoked + 1;
        visit.flushing = visit.invoked + 2;
        visit.confirmed = visit.invoked + 3;
        history.visits.add(visit);
        return visit;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLongPartitionExcusesAnEndedSessionOnlyOnTheOtherSideAndWhileItLasts(boolean hasHealed) {
        disturb(Action.ISOLATE);
        visit(Purpose.LOG_OUT, one, 110, "v1");
        visit(Purpose.READ, two, 140, "v1");
        assertBreaks(Checker.LOGOUT, () -> visit(Purpose.READ, hasHealed ? two : one, hasHealed ? 300 : 150, "v1"));
    }

    /** Hits the first member from 100 s to 120 s. */
    private void hiccup(Action action) {
        history.disturbances.add(new Disturbance(new Step(action, 1, 200, 20_000), Set.of(one.address), 100_000));
    }

    private Operation write(int fromSeconds, int toSeconds) {
        Operation write = new Operation(Operation.Kind.MAP_PUT, one, "key", "v1", fromSeconds * 1_000.0);
        write.begun = write.invoked;
        write.returned = toSeconds * 1_000.0;
        history.operations.add(write);
        return write;
    }

    private Hold lostHold() {
        Hold hold = new Hold("lock", one, 1, 99_000);
        hold.wasRevoked = true;
        hold.released = 104_000;
        hold.finished = 109_000;
        history.holds.add(hold);
        return hold;
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "ISOLATE", "STARVE", "DELAY"})
    void aHiccupFailsOnlyTheOperationsOfAHolder(Action action) {
        hiccup(action);
        Hold hold = lostHold();
        write(110, 115).failure = "timed out";
        assertBreaks(Checker.WAITING_OPERATIONS, () -> hold.wasRevoked = false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSessionWriteFailsOnlyAtAHolderThatHasNotCaughtUpInTheUsualTime(boolean staysHolder) {
        hiccup(Action.PAUSE);
        lostHold();
        Operation write = new Operation(Operation.Kind.SESSION_PUT, one, "key", "v1", 120_000);
        write.returned = 128_000;
        write.failure = "not caught up";
        history.operations.add(write);

        assertBreaks(Checker.WAITING_OPERATIONS, staysHolder ? () -> write.returned-- : history.holds::clear);
    }

    @Test
    void twoOutagesAreMoreThanAHiccup() {
        hiccup(Action.ISOLATE);
        hiccup(Action.PAUSE);
        write(110, 115).failure = "timed out";
        assertBreaks(Checker.WAITING_OPERATIONS, () -> history.disturbances.remove(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOperationWaitsOnlyWithItsSettingAndWithinIt(boolean hasSetting) {
        hiccup(Action.ISOLATE);
        write(1, 2);
        Operation write = write(100, 160);
        assertBreaks(
                Checker.LATENCY,
                hasSetting ? () -> write.returned = 176_000 : () -> Tolerance.NO_WAITS.applyTo(one.options));
    }

    @Test
    void aHiccupLosesNoPublicationOfAMemberThatKeepsMessages() {
        hiccup(Action.ISOLATE);
        two.options.setKeepMessages(false);
        Subscription consumer = new Subscription(one, "news");
        consumer.registered = 0;
        history.subscriptions.add(consumer);
        history.messages.add(new BusMessage(Mode.PUBLISH, two, "news", 110_000));
        assertBreaks(Checker.WAITING_MESSAGES, () -> two.options.setKeepMessages(true));
    }

    @ParameterizedTest
    @ValueSource(ints = {101, 108})
    void aFormerHoldersWriteMayReturnLateButNotBeSubmittedLate(int seconds) {
        hiccup(Action.ISOLATE);
        lostHold();
        history.holds.add(new Hold("lock", two, 2, 105_000));
        history.submissions.put("v1", write(seconds, 121).begun + 5_000);
        assertBreaks(Checker.FORMER_HOLDER, () -> history.submissions.put("v1", 120_000.0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAParallelChangeAtALenientMemberReplacesAConfirmedOne(boolean staysLenient) {
        Tolerance.NONE.applyTo(one.options);
        visit(Purpose.LOG_IN, one, 51);
        Visit first = visit(Purpose.APPEND, one, 52, "v51");
        first.confirmed = visit(Purpose.APPEND, two, 53, "v51").flushing;
        Visit read = visit(Purpose.READ, one, 54, "v51", "v53");
        assertBreaks(
                Checker.PARALLEL_CHANGES,
                staysLenient ? () -> read.found = Set.of("v53") : () -> Tolerance.NO_WAITS.applyTo(two.options));
    }

    private void tellTwoAboutOne(int seconds, boolean isAdded) {
        one.vertxId = "one";
        two.nodeEvents.add(new Life.NodeEvent(seconds * 1_000.0, one.vertxId, isAdded));
    }

    @ParameterizedTest
    @CsvSource({"159, false", "270, false", "170, true"})
    void aRunningMemberLeavesOnlyAfterTheDelayAndIsAddedOnce(int seconds, boolean isAdded) {
        disturb(Action.ISOLATE);
        tellTwoAboutOne(0, true);
        tellTwoAboutOne(164, false);
        assertBreaks(Checker.NODE_LEFT, () -> {
            two.nodeEvents.remove(1);
            tellTwoAboutOne(seconds, isAdded);
        });
    }

    @ParameterizedTest
    @CsvSource({"STOPPED, false, 105", "CRASHED, true, 105", "CRASHED, false, 220"})
    void theEndOfAMemberIsReportedInTime(Life.Ending ending, boolean wasKilled, int dueSeconds) {
        one.end(100_000, ending);
        one.wasKilled = wasKilled;
        tellTwoAboutOne(0, true);
        tellTwoAboutOne(dueSeconds, false);
        assertBreaks(Checker.NODE_LEFT, () -> {
            two.nodeEvents.remove(1);
            tellTwoAboutOne(dueSeconds + 1, false);
        });
    }

    @Test
    void aMessageIsOvertakenOnlyAfterAFault() {
        disturb(Action.BLOCK_BUS);
        Subscription consumer = new Subscription(one, "news");
        history.subscriptions.add(consumer);
        for (double sent : List.of(110_000.0, 120_000.0, 300_000.0, 300_001.0)) {
            history.messages.add(new BusMessage(BusMessage.Mode.SEND, two, "news", sent));
        }
        List.of(1, 0, 3).forEach(number -> consumer.arrivals.add(new Subscription.Arrival(number, 300_002)));
        assertBreaks(Checker.BUS_ORDER, () -> consumer.arrivals.add(new Subscription.Arrival(2, 300_003)));
    }

    @Test
    void aPausedMemberGetsThePublicationsOfASenderWithAPauseTimeout() {
        history.disturbances.add(new Disturbance(new Step(Action.PAUSE, 1, 0, 14_000), Set.of(one.address), 100_000));
        Subscription consumer = new Subscription(one, "news");
        consumer.registered = 0;
        history.subscriptions.add(consumer);
        history.messages.add(new BusMessage(BusMessage.Mode.PUBLISH, two, "news", 110_000));
        Tolerance.NONE.applyTo(two.options);
        assertBreaks(Checker.PAUSED_DELIVERY, () -> two.options = new GossipNodeOptions());
    }

    @Test
    void anEndedSessionGetsNoNewId() {
        Visit slow = visit(Purpose.REGENERATE, two, 50, "v1");
        slow.confirmed = 53_000;
        visit(Purpose.LOG_OUT, one, 51, "v1");
        assertBreaks(Checker.LOGOUT, () -> slow.flushing = 52_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"ADD", "APPEND"})
    void aConfirmedChangeLasts(Purpose purpose) {
        visit(Purpose.LOG_IN, one, 50);
        visit(purpose, one, 51, "v50");
        visit(Purpose.READ, two, 52, "v50", "v51");
        assertBreaks(Checker.PARALLEL_CHANGES, () -> visit(Purpose.READ, two, 53, "v50"));
    }

    @Test
    void aFlushWithoutARivalIsNotRefused() {
        assertBreaks(Checker.PARALLEL_CHANGES, () -> visit(Purpose.ADD, one, 50, "v1").refused = 50_003);
    }

    @Test
    void aSessionLastsForItsTimeoutAfterEachRequest() {
        visit(Purpose.LOG_IN, one, 50);
        visit(Purpose.READ, two, 58, "v50");
        visit(Purpose.ADD, one, 68, "v50").refused = 68_003;
        visit(Purpose.READ, two, 69);
        history.visits.subList(2, 4).forEach(visit -> visit.confirmed = History.NEVER);
        history.visits.forEach(visit -> visit.timeoutMillis = 10_000);
        assertBreaks(Checker.PARALLEL_CHANGES, () -> {
            Visit early = visit(Purpose.READ, two, 67);
            early.timeoutMillis = 10_000;
            early.confirmed = History.NEVER;
        });
    }

    private void probe(int seconds, boolean isReady, boolean isAlive, String... problems) {
        history.probes.add(new Probe(one, seconds * 1_000.0, false, isReady, isAlive, List.of(problems)));
    }

    @ParameterizedTest
    @CsvSource({"105, true", "107, false"})
    void aStalledNodeFailsReadinessAndThenLiveness(int seconds, boolean isReady) {
        disturb(Action.STALL_NODE);
        probe(102, true, true);
        probe(105, false, true);
        probe(107, false, false);
        assertBreaks(Checker.HEALTH_DOWN, () -> probe(seconds, isReady, true));
    }

    @Test
    void aClosedNodeFailsReadiness() {
        history.probes.add(new Probe(one, 1, true, false, true, List.of()));
        assertBreaks(Checker.HEALTH_DOWN, () -> history.probes.add(new Probe(one, 2, true, true, true, List.of())));
    }

    @Test
    void aMemberThatIsCutOffListsAProblem() {
        disturb(Action.ISOLATE);
        probe(140, true, true, "unreachable_members");
        assertBreaks(Checker.HEALTH_DOWN, () -> probe(141, true, true));
    }

    @Test
    void aNewMemberBesideServingOnesIsHeldForAMissingVoter() {
        one.passedReadiness = 400_000;
        probe(400, true, true, "missing_voter");
        assertBreaks(Checker.HEALTH_DOWN, () -> one.wasReleasedBesideOthers = true);
    }

    @Test
    void aPauseDoesNotFailLiveness() {
        disturb(Action.PAUSE);
        probe(200, false, true);
        assertBreaks(Checker.HEALTH_UP, () -> probe(200, false, false));
    }

    @Test
    void aMemberThatHasBeenReadyIsNotHeld() {
        disturb(Action.ISOLATE);
        probe(150, false, true, "missing_data");
        assertBreaks(Checker.HEALTH_UP, () -> probe(150, false, true, "start_held"));
    }

    @Test
    void aHoldEndsAfterItsFault() {
        one.passedReadiness = History.NEVER;
        disturb(Action.ISOLATE);
        probe(201, false, true, "start_held");
        assertBreaks(Checker.HEALTH_UP, () -> probe(270, false, true, "start_held"));
    }

    @Test
    void thePeerOfAnIsolatedMemberStaysReady() {
        disturb(Action.ISOLATE);
        assertBreaks(
                Checker.HEALTH_UP,
                () -> history.probes.add(new Probe(two, 150_000, false, false, true, List.of("missing_data"))));
    }

    @Test
    void aLostQuorumTakesNoMemberOutOfService() {
        disturb(Action.ISOLATE);
        assertBreaks(Checker.HEALTH_UP, () -> probe(150, false, true, "group_unavailable"));
    }

    @Test
    void aRolloutGoesOnAfterItsFault() {
        assertBreaks(Checker.HEALTH_UP, () -> history.hasStalled = true);
    }

    private Subscription subscribe() {
        Subscription consumer = new Subscription(two, "news");
        consumer.registered = 50_000;
        history.subscriptions.add(consumer);
        return consumer;
    }

    private void send(Mode mode, int seconds, Subscription... receivers) {
        BusMessage message = new BusMessage(mode, one, "news", seconds * 1_000.0);
        message.receivers.addAll(List.of(receivers));
        message.isAnswered = receivers.length > 0;
        history.messages.add(message);
    }

    @ParameterizedTest
    @EnumSource
    void aMessageReachesARegisteredConsumerOverAWorkingLink(Mode mode) {
        disturb(Action.BLOCK_BUS);
        send(mode, 49);
        send(mode, 50, subscribe());
        send(mode, 150);
        assertBreaks(Checker.EVENT_BUS, () -> send(mode, 50));
    }

    @Test
    void aCrashExcusesALostMessageOnlyUntilTheSenderKnowsOfIt() {
        subscribe();
        Life crashed = start(3);
        history.subscriptions.add(new Subscription(crashed, "news"));
        crashed.end(59_000, Life.Ending.CRASHED);
        send(Mode.SEND, 60);
        assertBreaks(
                Checker.EVENT_BUS, () -> history.messages.get(0).knownCrashes.add(crashed));
    }

    @ParameterizedTest
    @EnumSource
    void noFaultExcusesADuplicate(Mode mode) {
        disturb(Action.ISOLATE);
        Subscription consumer = subscribe();
        send(Mode.PUBLISH, 150, consumer, subscribe());
        assertBreaks(Checker.EVENT_BUS, () -> send(mode, 150, consumer, consumer));
    }

    private void cache(Method method, boolean isConsistent, int seconds, boolean isFound) {
        history.cacheCalls.add(new CacheCall(
                method,
                method == Method.GET ? two : one,
                isConsistent,
                0,
                10_000,
                seconds * 1_000.0,
                seconds * 1_000.0 + 1,
                isFound));
    }

    @ParameterizedTest
    @CsvSource({"false, 109, false", "false, 113, true", "true, 109, false", "true, 113, true"})
    void anEntryExpiresOnTimeDespiteAWrongClock(boolean isConsistent, int seconds, boolean isFound) {
        disturb(Action.JUMP_CLOCK);
        cache(Method.PUT, isConsistent, 100, false);
        cache(Method.GET, isConsistent, seconds, !isFound);
        assertBreaks(Checker.EXPIRY, () -> cache(Method.GET, isConsistent, seconds, isFound));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClearedEntryIsGone(boolean isConsistent) {
        cache(Method.PUT, isConsistent, 100, false);
        cache(Method.CLEAR, isConsistent, 101, false);
        cache(Method.GET, isConsistent, 102, false);
        assertBreaks(Checker.EXPIRY, () -> cache(Method.GET, isConsistent, 102, true));
    }

    @ParameterizedTest
    @CsvSource({
        "11, 0, 11, true",
        "10, 0, 9, true",
        "9, 0, 10, true",
        "10, 0, 10, false",
        "0, 0, 0, true",
        "9, 1, 9, true"
    })
    void exactlyTheAcceptedWritesFillALimit(int accepted, int unknown, int applied, boolean hasRecovered) {
        history.bursts.add(new Burst("full", 10, 9, 0, 9, true));
        assertBreaks(
                Checker.LIMITS,
                () -> history.bursts.add(new Burst("full", 10, accepted, unknown, applied, hasRecovered)));
    }

    private Operation call(
            Operation.Kind kind, @Nullable String argument, int fromSeconds, int toSeconds, @Nullable String result) {
        Operation operation = new Operation(kind, one, "key", argument, fromSeconds * 1_000.0);
        operation.returned = toSeconds * 1_000.0;
        operation.result = result;
        operation.group = "group";
        history.operations.add(operation);
        return operation;
    }

    @Test
    void aWaitingRequestIsNotOvertaken() {
        call(Operation.Kind.LOCK, null, 50, 53, "token 2");
        call(Operation.Kind.LOCK, null, 51, 54, "token 3");
        assertBreaks(Checker.FAIRNESS, () -> call(Operation.Kind.LOCK, null, 51, 52, "token 1"));
    }

    @Test
    void aFreeLockIsGranted() {
        Hold hold = new Hold("key", two, 1, 40_000);
        history.holds.add(hold);
        call(Operation.Kind.LOCK, null, 50, 53, "held");
        assertBreaks(Checker.FAIRNESS, () -> hold.released = 41_000);
    }

    @ParameterizedTest
    @CsvSource({"MAP_REPLACE_IF, 7", "MAP_REMOVE_IF,", "COUNTER_SET_IF, 7"})
    void onlyOneOfTwoConditionalWritesWins(Operation.Kind kind, @Nullable String argument) {
        if (kind != Operation.Kind.COUNTER_SET_IF) {
            call(Operation.Kind.MAP_PUT, "0", 40, 41, null);
        }
        call(kind, argument, 50, 51, "true").expected = "0";
        Operation loser = call(kind, argument, 50, 51, "false");
        loser.expected = "0";
        assertBreaks(Checker.LINEARIZABILITY, () -> loser.result = "true");
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Drain;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Lookup;
import io.gossip.explorer.history.Offering;
import io.gossip.explorer.history.ServiceCall;
import io.gossip.explorer.history.ServiceCall.Treatment;
import io.gossip.explorer.history.StateView;
import io.gossip.explorer.scenario.Action;
import java.net.ConnectException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Member 2 offers the service from the start, and member 1 calls it. */
class ServiceRulesTest extends ForgedHistory {
    private final Offering offer = offer(two);

    private Offering offer(Life life) {
        Offering made = new Offering(life, ServiceCall.SERVICE, 80, "1", 0);
        made.due = 0;
        history.offerings.add(made);
        return made;
    }

    private void look(double seconds, boolean isFinal, Offering... listed) {
        if (history.lookups.isEmpty()) {
            history.lives.forEach(
                    life -> history.lookups.add(new Lookup(life, 1_000, history.lives, List.of(offer.entry()), false)));
        }
        history.lookups.add(new Lookup(
                one,
                seconds * 1_000,
                history.lives,
                Stream.of(listed).map(Offering::entry).toList(),
                isFinal));
    }

    private ServiceCall unsent() {
        return unsent(60_000);
    }

    private ServiceCall unsent(double millis) {
        look(10, false, offer);
        ServiceCall call = new ServiceCall(one, "", millis);
        call.candidates = List.of(offer.address());
        call.returned = millis + ServiceCall.TIMEOUT_MILLIS;
        call.failure = new ConnectException();
        history.calls.add(call);
        return call;
    }

    private ServiceCall answered() {
        return answered(60_000);
    }

    private ServiceCall answered(double millis) {
        ServiceCall call = unsent(millis);
        call.sent = call.invoked;
        call.connected = call.invoked;
        call.returned = call.invoked + 2;
        call.address = offer.address();
        call.target = two;
        call.wasListed = true;
        call.handlers.add(call.address);
        call.failure = null;
        return call;
    }

    private ServiceCall treated(double millis, Treatment treatment) {
        ServiceCall call = answered(millis);
        call.treatment = treatment;
        call.failure = new IllegalStateException(treatment.name());
        call.returned = treatment == Treatment.FAILING ? call.returned : millis + ServiceCall.TIMEOUT_MILLIS;
        return call;
    }

    private Drain drain(double seconds) {
        Drain drain = new Drain(ServiceCall.SERVICE, seconds * 1_000);
        drain.completed = drain.begun + 300;
        two.drains.add(drain);
        return drain;
    }

    /** The offer's owner has drained it. */
    private void showStates(String atOwner, Map<Lookup.Entry, String> atCaller) {
        history.stateViews.clear();
        history.stateViews.add(
                new StateView(two, 90_000, Map.of(offer.entry(), atOwner), Map.of(offer.entry(), List.of("drained"))));
        history.stateViews.add(new StateView(one, 90_000, atCaller, Map.of()));
    }

    @Test
    void noRulePassesWithNothingToCheck() {
        assertThat(EnumSet.range(Checker.SUBSCRIBERS, Checker.CALL_ROUTING))
                .noneMatch(checker ->
                        checker.check(history, new Exemptions(history)).hasPassed());
    }

    @Test
    void anOfferMayBeMissingOnlyBehindAFaultAndNeverAtTheEnd() {
        look(10, false, offer);
        assertPasses(Checker.PROVIDERS);
        look(60, false);
        disturb(Action.ISOLATE, 3, 0, 55, 10);
        assertFails(Checker.PROVIDERS);
        disturb(Action.ISOLATE, 2, 0, 55, 10);
        assertExcused(Checker.PROVIDERS, Reason.CUT_OFF);
        look(61, true);
        assertFails(Checker.PROVIDERS);
    }

    @Test
    void aWithdrawnOfferMustGo() {
        offer.end(20_000, 20_000);
        look(24, false, offer);
        assertFails(Checker.PROVIDERS);
    }

    @Test
    void aCrashedProviderStaysOnlyUntilItMustHaveBeenDetected() {
        end(two, 20, Life.Ending.CRASHED);
        look(30, false, offer);
        assertExcused(Checker.PROVIDERS, Reason.PROVIDER_CRASHED);
        look(51, false, offer);
        assertFails(Checker.PROVIDERS);
    }

    @Test
    void theCrashOfAProviderThatWasJustMetTakesLongerToDetect() {
        end(two, 2, Life.Ending.CRASHED);
        look(42, false, offer);
        assertExcused(Checker.PROVIDERS, Reason.PROVIDER_CRASHED);
        look(46, false, offer);
        assertFails(Checker.PROVIDERS);
    }

    @Test
    void oneProviderOutOfReachLeavesTimeForTheNextButTwoNeedNot() {
        ServiceCall call = unsent();
        call.lastCandidates = List.of("lost:1");
        assertFails(Checker.CALL_FAILURES);
        call.lastCandidates = List.of("lost:1", "lost:2");
        assertExcused(Checker.CALL_FAILURES, Reason.CUT_OFF);
    }

    @Test
    void aCallIsHandledOnceAndNeverIfItWasNotSent() {
        ServiceCall call = answered();
        assertPasses(Checker.CALL_HANDLING);
        call.handlers.add(call.address);
        assertFails(Checker.CALL_HANDLING);
        call.handlers.clear();
        assertFails(Checker.CALL_HANDLING);
        call.handlers.add(call.address);
        call.failure = new ConnectException();
        assertFails(Checker.CALL_HANDLING);
    }

    @Test
    void aCrashExcusesASentCallButAGracefulStopDoesNot() {
        ServiceCall call = answered();
        assertPasses(Checker.CALL_FAILURES);
        call.failure = new IllegalStateException("closed");
        assertFails(Checker.CALL_FAILURES);
        end(two, 60.001, Life.Ending.STOPPED);
        assertFails(Checker.CALL_FAILURES);
        end(two, 60.001, Life.Ending.CRASHED);
        assertExcused(Checker.CALL_FAILURES, Reason.PROVIDER_CRASHED);
    }

    @Test
    void onlyAFaultOfHttpOnItsOwnLinkExcusesASentCall() {
        answered().failure = new IllegalStateException("timeout");
        disturb(Action.ISOLATE, 3, 0, 55, 10);
        disturb(Action.BLOCK_GOSSIP, 2, 0, 55, 10);
        assertFails(Checker.CALL_FAILURES);
        disturb(Action.ISOLATE, 2, 0, 55, 10);
        assertExcused(Checker.CALL_FAILURES, Reason.CUT_OFF);
    }

    @Test
    void aCallIsNotSentOnlyAfterItsWholeTimeoutWithoutAProvider() {
        ServiceCall call = unsent();
        assertFails(Checker.CALL_FAILURES);
        offer.end(50_000, 50_000);
        assertExcused(Checker.CALL_FAILURES, Reason.NO_PROVIDER);
        call.returned = 61_000;
        assertFails(Checker.CALL_FAILURES);
        call.returned = 66_000;
        assertFails(Checker.CALL_FAILURES);
    }

    @Test
    void aCallGoesToAPreferredProviderAtOnce() {
        ServiceCall call = answered();
        assertPasses(Checker.CALL_ROUTING);
        call.wasListed = false;
        assertFails(Checker.CALL_ROUTING);
        call.wasListed = true;
        call.sent += 3_000;
        assertFails(Checker.CALL_ROUTING);
        call.sent = call.invoked;
        call.candidates = List.of(offer(three).address());
        assertFails(Checker.CALL_ROUTING);
    }

    @Test
    void aSickServerExcusesOnlyTheFailureThatItCauses() {
        ServiceCall call = treated(60_000, Treatment.HANGING);
        assertExcused(Checker.CALL_FAILURES, Reason.PROVIDER_SICK);
        call.returned = 61_000;
        assertFails(Checker.CALL_FAILURES);
        call.treatment = Treatment.SLOW;
        call.workMillis = 3_000;
        assertFails(Checker.CALL_FAILURES);
        call.treatment = Treatment.FAILING;
        assertExcused(Checker.CALL_FAILURES, Reason.PROVIDER_SICK);
    }

    @Test
    void aCallMayWaitForASickServerOnlyWithoutAHealthyOne() {
        ServiceCall earlier = treated(59_000, Treatment.HANGING);
        unsent();
        assertExcused(Checker.CALL_FAILURES, Reason.PROVIDER_SICK);
        earlier.treatment = Treatment.FAILING;
        assertFails(Checker.CALL_FAILURES);
        earlier.treatment = Treatment.HANGING;
        offer(three);
        assertFails(Checker.CALL_FAILURES);
    }

    @Test
    void aCallPassesOverASickServerForAnIdleOne() {
        String other = offer(three).address();
        treated(59_000, Treatment.FAILING);
        ServiceCall call = answered();
        call.candidates = List.of(offer.address(), other);
        assertFails(Checker.CALL_ROUTING);
        call.address = other;
        assertPasses(Checker.CALL_ROUTING);
    }

    @Test
    void callsTakeTurnsOnlyAmongIdleProviders() {
        List<String> both = List.of(offer.address(), offer(three).address());
        Stream.of(60_000, 61_000, 62_000, 63_000).map(this::answered).forEach(call -> call.candidates = both);
        assertFails(Checker.CALL_ROUTING);
        history.calls.get(1).returned = 62_500;
        assertPasses(Checker.CALL_ROUTING);
    }

    @Test
    void membersShowTheStateThatTheOwnerIntends() {
        showStates("drained", Map.of(offer.entry(), "drained"));
        assertPasses(Checker.OFFER_STATES);
        showStates("drained", Map.of(offer.entry(), "failing"));
        assertFails(Checker.OFFER_STATES);
        showStates("drained", Map.of());
        assertFails(Checker.OFFER_STATES);
        showStates("failing", Map.of(offer.entry(), "failing"));
        assertFails(Checker.OFFER_STATES);
    }

    @Test
    void aDrainedOfferMustGoAndAResumedOneMustReturn() {
        look(10, false, offer);
        Drain drain = drain(20);
        look(30, false);
        assertPasses(Checker.PROVIDERS);
        drain.resumed = 21_000;
        assertFails(Checker.PROVIDERS);
        drain.resumed = 40_000;
        look(31, false, offer);
        assertFails(Checker.PROVIDERS);
    }

    @Test
    void noCallFollowsADrainUntilItIsResumed() {
        ServiceCall call = answered();
        answered(59_500).target = three;
        Drain drain = drain(59);
        assertFails(Checker.DRAINS);
        drain.resumed = call.sent - 1;
        assertPasses(Checker.DRAINS);
    }

    @Test
    void onlyAFaultDuringTheDrainExcusesALaterCall() {
        answered();
        drain(50);
        disturb(Action.BLOCK_GOSSIP, 1, 0, 51, 20);
        assertFails(Checker.DRAINS);
        disturb(Action.BLOCK_GOSSIP, 1, 0, 49, 20);
        assertExcused(Checker.DRAINS, Reason.CUT_OFF);
    }

    @Test
    void aCallForAnEarlierProcessMayReachADrainedOne() {
        drain(50);
        answered().wasForPredecessor = true;
        assertExcused(Checker.DRAINS, Reason.ADDRESS_REUSED);
    }
}

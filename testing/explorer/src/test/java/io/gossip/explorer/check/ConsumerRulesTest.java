/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.BusCall;
import io.gossip.explorer.history.Drain;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Lookup;
import io.gossip.explorer.history.Offering;
import io.gossip.explorer.scenario.Action;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members 2 and 3 offer a consumer from the start, and member 1 sends a request at 60 s. */
class ConsumerRulesTest extends ForgedHistory {
    private final Offering second = offer(two, 0);
    private final Offering third = offer(three, 0);
    private final BusCall call = new BusCall(one, 60_000);

    ConsumerRulesTest() {
        history.lives.forEach(life -> history.lookups.add(new Lookup(life, 1_000, history.lives, List.of(), false)));
        history.busCalls.add(call);
        call.returned = call.sent + 2;
        call.handlers.add(two);
    }

    private Offering offer(Life life, double millis) {
        Offering made = new Offering(life, BusCall.SERVICE, 0, "", millis);
        made.registered = millis;
        made.due = millis + 5;
        history.consumers.add(made);
        return made;
    }

    private void drain(Life life) {
        Drain drain = new Drain(BusCall.SERVICE, 59_000);
        drain.completed = 59_300;
        life.drains.add(drain);
    }

    @Test
    void aDrainedConsumerGetsARequestOnlyIfNoOtherIsReady() {
        drain(two);
        assertFails(Checker.CONSUMER_ROUTING);
        call.handlers.set(0, three);
        assertPasses(Checker.CONSUMER_ROUTING);
        drain(three);
        assertExcused(Checker.CONSUMER_ROUTING, Reason.NO_PROVIDER);
    }

    @Test
    void aFailingConsumerGetsARequestOnlyBehindAFault() {
        second.end(50_000, 52_500);
        assertFails(Checker.CONSUMER_ROUTING);
        disturb(Action.BLOCK_GOSSIP, 2, 0, 49, 20);
        assertExcused(Checker.CONSUMER_ROUTING, Reason.CUT_OFF);
    }

    @Test
    void aNewConsumerGetsRequestsDespiteADrainOnlyUntilItIsOffered() {
        drain(two);
        Offering successor = offer(two, 59_990);
        assertFails(Checker.CONSUMER_ROUTING);
        successor.due = 60_001;
        assertExcused(Checker.CONSUMER_ROUTING, Reason.NOT_YET_OFFERED);
    }

    @Test
    void aGracefulEndFailsNoRequestButACrashOfItsConsumerDoes() {
        assertPasses(Checker.CONSUMER_REQUESTS);
        call.failure = new IllegalStateException();
        second.end(60_001, 60_001);
        third.life.end(60_001, Life.Ending.CRASHED);
        assertFails(Checker.CONSUMER_REQUESTS);
        two.end(60_001, Life.Ending.CRASHED);
        assertExcused(Checker.CONSUMER_REQUESTS, Reason.PROVIDER_CRASHED);
    }

    @Test
    void aClosedNodeLosesOnlyItsOwnRepliesAndOnlyUntilTheCallersKnow() {
        call.failure = new IllegalStateException();
        three.nodeClosed = 60_001;
        assertFails(Checker.CONSUMER_REQUESTS);
        two.nodeClosed = 60_001;
        assertExcused(Checker.CONSUMER_REQUESTS, Reason.PROVIDER_CRASHED);
        two.nodeClosed = call.sent - Checker.SETTLE_MILLIS - 1;
        assertFails(Checker.CONSUMER_REQUESTS);
    }

    @Test
    void aReplyMayBeLostOnlyInAForgottenConnectionFromItsConsumer() {
        call.failure = new IllegalStateException();
        history.forgotten.add(new History.Forgotten(List.of(three.address, one.address), 20_000));
        assertFails(Checker.CONSUMER_REQUESTS);
        history.forgotten.add(new History.Forgotten(List.of(two.address, one.address), 20_000));
        assertExcused(Checker.CONSUMER_REQUESTS, Reason.BEHIND_OLD_CONNECTION);
    }

    @Test
    void aRequestIsHandledAtMostOnce() {
        call.handlers.add(three);
        assertFails(Checker.CONSUMER_REQUESTS);
    }
}

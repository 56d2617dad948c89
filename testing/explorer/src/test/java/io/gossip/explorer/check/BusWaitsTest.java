/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.BusMessage.Mode;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Subscription;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The checkers demand the order that {@code keep-messages} promises, and excuse only its price. */
class BusWaitsTest extends ForgedHistory {
    private final Subscription consumer = new Subscription(one, "news");

    BusWaitsTest() {
        Tolerance.NONE.applyTo(one.options); // so that its replies do not wait
        consumer.registered = 0;
        history.subscriptions.add(consumer);
        history.ended = 1_000_000;
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "ISOLATE", "CUT"})
    void aShortFaultExcusesAWrongOrderOnlyWithoutTheSetting(Action fault) {
        disturb(fault, 1, 2, 100, 30);
        overtake();
        assertFails(Checker.BUS_ORDER);

        two.options.setKeepMessages(false);
        assertExcused(Checker.BUS_ORDER, Reason.CUT_OFF);
    }

    @Test
    void aLongerFaultExcusesAWrongOrder() {
        disturb(Action.ISOLATE, 1, 0, 100, 31);
        overtake();
        assertExcused(Checker.BUS_ORDER, Reason.CUT_OFF);
    }

    @ParameterizedTest
    @CsvSource({"dropped, 187", "forgotten, 187", "repeated, 162"})
    void aRequestMayFailOnlyUntilTheWaitMustHaveEnded(String kind, int seconds) {
        switch (kind) {
            case "dropped" -> drop();
            case "forgotten" -> forget();
            default -> List.of(100, 120).forEach(from -> disturb(Action.ISOLATE, 1, 0, from, 10));
        }
        assertWaitEndsAt(seconds);
    }

    /** The second freeze overlaps the first, and both last from 110 s to 210 s. */
    @ParameterizedTest
    @CsvSource({"dropped, PAUSE", "dropped, STALL_APPLICATION", "forgotten, SUSPEND"})
    void theWaitStandsStillWhileTheSenderIsFrozen(String kind, Action freeze) {
        if (kind.equals("dropped")) {
            drop();
        } else {
            forget();
        }
        disturb(freeze, 2, 0, 110, 20);
        disturb(Action.PAUSE, 2, 0, 120, 90);
        assertWaitEndsAt(287);
    }

    /** TCP would retransmit at 300 s, but the sender waits for only 65 s of its running time. */
    @Test
    void aFrozenSenderWaitsLongerForARetransmission() {
        disturb(Action.ISOLATE, 1, 0, 100, 100);
        disturb(Action.PAUSE, 2, 0, 210, 20);
        assertWaitEndsAt(287);
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, 1, 110", "STALL_NODE, 2, 110", "PAUSE, 2, 190"})
    void noOtherFreezeProlongsTheWait(Action freeze, int member, int from) {
        drop();
        disturb(freeze, member, 0, from, 20);
        assertWaitEndsAt(187);
    }

    @Test
    void aRequestThatWaitsDelaysTheRecoveryOnlyUntilTheWaitMustHaveEnded() {
        drop();
        Operation request = fail(two, 175, Operation.Kind.KEYED_REQUEST, "v1");
        one.nodeId = "owner";
        request.owner = one.nodeId;
        history.recovery = new History.Recovery(145_000, request.toString(), false, History.NEVER, null, 186_000);
        assertExcused(Checker.RECOVERY, Reason.BEHIND_OLD_CONNECTION);

        history.recovery = new History.Recovery(145_000, request.toString(), false, History.NEVER, null, 187_000);
        assertFails(Checker.RECOVERY);

        history.recovery = new History.Recovery(145_000, "nobody gets the lock", false, History.NEVER, null, 186_000);
        assertFails(Checker.RECOVERY);
    }

    @Test
    void aPublicationThatWaitsMustStillReachAConsumerThatStays() {
        drop();
        send(Mode.PUBLISH, 150);
        assertFails(Checker.EVENT_BUS);

        consumer.cancelled = 180_000;
        assertExcused(Checker.EVENT_BUS, Reason.BEHIND_OLD_CONNECTION);

        two.options.setKeepMessages(false);
        assertFails(Checker.EVENT_BUS);
    }

    /** TCP may retransmit at 160 s, but the sender has replaced the connection at 140 s. */
    @Test
    void withoutTheSettingOnlyARequestOnTheOldConnectionMayFail() {
        two.options.setKeepMessages(false);
        disturb(Action.ISOLATE, 1, 0, 100, 15);
        disturb(Action.ISOLATE, 1, 0, 128, 2);
        assertWaitEndsAt(142);
    }

    /** The aftermath of the second fault ends at 113 s, but TCP has backed off since the first. */
    @Test
    void withoutTheSettingAPublicationWaitsForTheBackoffOfRepeatedFaults() {
        two.options.setKeepMessages(false);
        disturb(Action.ISOLATE, 1, 0, 100, 4);
        send(Mode.PUBLISH, 114);
        consumer.cancelled = 120_000;
        assertFails(Checker.EVENT_BUS);

        disturb(Action.ISOLATE, 1, 0, 107, 2);
        assertExcused(Checker.EVENT_BUS, Reason.BEHIND_OLD_CONNECTION);

        consumer.cancelled = 120_001;
        assertFails(Checker.EVENT_BUS);
    }

    @ParameterizedTest
    @CsvSource({"PUBLISH, true", "PUBLISH, false", "REQUEST, false"})
    void aDroppedConnectionLosesMessagesUntilItsSenderHasRunForThePingTime(Mode mode, boolean keepsMessages) {
        two.options.setKeepMessages(keepsMessages);
        drop();
        disturb(Action.STALL_APPLICATION, 2, 0, 110, 50);
        send(mode, 191);
        assertExcused(Checker.EVENT_BUS, Reason.BEHIND_OLD_CONNECTION);

        send(mode, 192);
        assertFails(Checker.EVENT_BUS);
    }

    @Test
    void aDroppedConnectionInTheOtherDirectionLosesOnlyReplies() {
        two.options.setKeepMessages(false);
        drop();
        history.disturbances.get(0).client = one.address;
        disturb(Action.STALL_APPLICATION, 1, 0, 110, 50);
        disturb(Action.STALL_APPLICATION, 2, 0, 110, 50);
        send(Mode.REQUEST, 191);
        assertExcused(Checker.EVENT_BUS, Reason.BEHIND_OLD_CONNECTION);

        send(Mode.PUBLISH, 191);
        assertFails(Checker.EVENT_BUS);
    }

    @Test
    void aFrozenReceiverDoesNotProlongTheLossInADroppedConnection() {
        drop();
        disturb(Action.STALL_APPLICATION, 1, 0, 110, 50);
        send(Mode.PUBLISH, 170);
        assertFails(Checker.EVENT_BUS);
    }

    private void assertWaitEndsAt(int seconds) {
        send(Mode.REQUEST, seconds - 1);
        assertExcused(Checker.EVENT_BUS, Reason.BEHIND_OLD_CONNECTION);

        send(Mode.REQUEST, seconds);
        assertFails(Checker.EVENT_BUS);
    }

    private void forget() {
        history.forgotten.add(new History.Forgotten(List.of(two.address, one.address), 100_000));
    }

    private void drop() {
        Disturbance drop = new Disturbance(
                new Step(Action.DROP_CONNECTION, 1, 0, 40_000), Set.of(one.address, two.address), 100_000);
        drop.isBusConnection = true;
        drop.client = two.address;
        history.disturbances.add(drop);
    }

    private void overtake() {
        send(Mode.SEND, 101);
        send(Mode.SEND, 120);
        consumer.arrivals.add(new Subscription.Arrival(1, 132_000));
        consumer.arrivals.add(new Subscription.Arrival(0, 155_000));
    }

    private void send(Mode mode, int seconds) {
        history.messages.add(new BusMessage(mode, two, "news", seconds * 1_000.0));
    }
}

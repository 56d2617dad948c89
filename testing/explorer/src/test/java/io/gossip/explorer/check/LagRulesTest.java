/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.CacheCall;
import io.gossip.explorer.history.CacheCall.Method;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Subscription;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rules allow for the lag of the routes and of the group's clock, and for no more. */
class LagRulesTest extends ForgedHistory {
    @Test
    void aKnownCrashCostsAMessageOnlyWhileTheRoutingThreadIsAboutToLearnOfIt() {
        Subscription consumer = new Subscription(two, "news");
        consumer.registered = 0;
        history.subscriptions.add(consumer);
        history.subscriptions.add(new Subscription(three, "news"));
        end(three, 59, Life.Ending.CRASHED);

        BusMessage lost = lose(60_000);
        assertFails(Checker.EVENT_BUS);
        lost.isRouteQueued = true;
        assertExcused(Checker.EVENT_BUS, Reason.MEMBERS_CHANGED);
        lose(60_001).isRouteQueued = true;
        assertFails(Checker.EVENT_BUS);
    }

    private BusMessage lose(double millis) {
        BusMessage message = new BusMessage(BusMessage.Mode.SEND, one, "news", millis);
        message.knownCrashes.add(three);
        history.messages.add(message);
        return message;
    }

    @Test
    void aTimeToLiveStandsStillOnlyWhileTheDisksOfAllVotersAreBroken() {
        history.hasDisks = true;
        cache(Method.PUT, 100_000);
        cache(Method.GET, 137_000); // 10 s to live, 2 s of tolerance, 5 s of the fault and 20 s of healing
        breakDisk(Action.FILL_DISK, 1);
        breakDisk(Action.FILL_DISK, 2);
        assertFails(Checker.EXPIRY);
        breakDisk(Action.FAIL_DISK, 3);
        assertExcused(Checker.EXPIRY, Reason.DISK_BROKEN);
        cache(Method.GET, 137_200);
        assertFails(Checker.EXPIRY);
    }

    @Test
    void aTimeToLiveRunsAgainWhenTheGroupCompletesAnOperation() {
        history.hasDisks = true;
        cache(Method.PUT, 100_000);
        cache(Method.GET, 120_000); // 8 s overdue
        IntStream.rangeClosed(1, 3).forEach(member -> breakDisk(Action.FILL_DISK, member));
        succeed(one, 103, Operation.Kind.LOCK, null, null); // A full disk need not stop the group at once.
        succeed(one, 110, Operation.Kind.LOCK, null, null);
        assertExcused(Checker.EXPIRY, Reason.DISK_BROKEN);
        succeed(one, 109, Operation.Kind.LOCK, null, null);
        assertFails(Checker.EXPIRY);
    }

    private void breakDisk(Action action, int member) {
        history.disturbances.add(new Disturbance(new Step(action, member, 0, 5_000), Set.of(), 102_000));
    }

    private void cache(Method method, double millis) {
        history.cacheCalls.add(new CacheCall(method, one, true, 0, 10_000, millis, millis + 1, method == Method.GET));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.Action;
import io.gossip.transport.GossipNodeOptions;
import org.junit.jupiter.api.Test;

/** Makes the rules for consistent data in an outage fail with forged histories. */
class OutageRulesTest extends ForgedHistory {
    OutageRulesTest() {
        two.vertxId = "two";
    }

    private Operation refusedCleanUp() {
        disturb(Action.ISOLATE, 1, 0, 100, 90);
        one.nodeEvents.add(new Life.NodeEvent(165_000, "two", false));
        Operation removal = fail(one, 165, Operation.Kind.MAP_REMOVE, null);
        removal.begun = removal.invoked;
        removal.failure = RaftFailureMessages.CUT_OFF;
        assertPasses(Checker.CLEAN_UP);
        return removal;
    }

    @Test
    void aCleanUpMustNotWait() {
        refusedCleanUp().returned += 5_000;
        assertFails(Checker.CLEAN_UP);
    }

    @Test
    void aRefusalNeedsNodeLeft() {
        refusedCleanUp();
        one.nodeEvents.clear();
        assertFails(Checker.CLEAN_UP);
    }

    @Test
    void aRefusalNeedsTheSetting() {
        refusedCleanUp();
        Tolerance.NO_WAITS.applyTo(one.options);
        assertFails(Checker.CLEAN_UP);
    }

    @Test
    void aRefusalNeedsALongOutage() {
        refusedCleanUp();
        succeed(one, 121, Operation.Kind.MAP_GET, null, null);
        assertFails(Checker.CLEAN_UP);
    }

    @Test
    void aLaterHiccupProlongsOnlyTheRefusalsAndOnlyUntilTheGroupIsReached() {
        refusedCleanUp();
        disturb(Action.ISOLATE, 1, 0, 290, 10);
        Operation read = fail(one, 292, Operation.Kind.MAP_GET, null);
        assertFails(Checker.WAITING_OPERATIONS);

        read.failure = RaftFailureMessages.CUT_OFF;
        assertExcused(Checker.WAITING_OPERATIONS, Reason.NO_MAJORITY);

        succeed(one, 200, Operation.Kind.MAP_GET, null, null);
        assertFails(Checker.WAITING_OPERATIONS);
    }

    @Test
    void aLostLockExcusesFailuresOnlyUntilItsMemberCouldReconnect() {
        disturb(Action.ISOLATE, 1, 0, 90, 11);
        disturb(Action.ISOLATE, 1, 0, 100, 25);
        Hold hold = hold(one, 1, 80, 95);
        hold.wasRevoked = true;
        hold.finished = hold.released;
        fail(one, 116, Operation.Kind.MAP_GET, null);
        assertExcused(Checker.WAITING_OPERATIONS, Reason.HELD_LOCK);

        history.disturbances.get(0).cutShort(97_000);
        assertFails(Checker.WAITING_OPERATIONS);
    }

    @Test
    void aLostLockCountsInAHiccupThatBeginsBeforeTheGroupIsBack() {
        disturb(Action.PAUSE, 2, 0, 90, 6);
        disturb(Action.ISOLATE, 1, 0, 100, 25);
        Hold hold = hold(one, 1, 80, 95);
        hold.wasRevoked = true;
        hold.finished = hold.released;
        fail(one, 116, Operation.Kind.MAP_GET, null);
        assertFails(Checker.WAITING_OPERATIONS);

        fail(one, 96, Operation.Kind.MAP_GET, null).returned = 101_000;
        assertExcused(Checker.WAITING_OPERATIONS, Reason.HELD_LOCK);

        succeed(one, 99, Operation.Kind.MAP_GET, null, null);
        assertFails(Checker.WAITING_OPERATIONS);
    }

    @Test
    void aFollowerDelaysAnElectionOnlyAfterTwoLongPausesOfItsOwnAndWithTheSetting() {
        Tolerance.NONE.applyTo(two.options);
        end(one, 50, Life.Ending.CRASHED);
        fail(three, 50, Operation.Kind.LOCK, null);
        disturb(Action.PAUSE, 2, 0, 20, 1);
        disturb(Action.PAUSE, 2, 0, 30, 1);
        assertFails(Checker.AVAILABILITY);

        two.options = new GossipNodeOptions();
        assertExcused(Checker.AVAILABILITY, Reason.ADAPTED_ELECTION);

        history.disturbances.get(1).cutShort(30_799);
        assertFails(Checker.AVAILABILITY);
    }

    @Test
    void aStoppingVoterMustNotBeReleasedInFavourOfOneThatWasLostBefore() {
        end(three, 100.2, Life.Ending.STOPPED);
        first.voters.put(100_150.0, voters(one, two));
        disturb(Action.ISOLATE, 2, 0, 100.11, 10);
        assertPasses(Checker.QUORUM);

        disturb(Action.PAUSE, 2, 0, 100.09, 10);
        assertFails(Checker.QUORUM);
    }
}

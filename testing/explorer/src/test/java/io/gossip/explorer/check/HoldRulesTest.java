/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.scenario.Action;
import org.junit.jupiter.api.Test;

/** Makes the checkers fail with forged histories in which a hold ends too early or too late. */
class HoldRulesTest extends ForgedHistory {
    @Test
    void aMemberThatExpectsOthersNeverServesAloneBesideAHiddenSeed() {
        disturb(Action.ISOLATE, 4, 0, 40, 700);
        Life joiner = startAlone(4, 50);
        history.joins.add(new History.Join(joiner, one, 0, 10, 10));
        history.admissions.addAll(history.joins);
        assertExcused(Checker.JOIN, Reason.SEED_UNREACHABLE);

        joiner.options.setExpectedMembers(2);
        assertFails(Checker.JOIN);

        joiner.met.put(start(5, 50), 50_000.0);
        assertExcused(Checker.JOIN, Reason.SEED_UNREACHABLE);
    }

    @Test
    void lostVotersInMemoryHoldNoMemberUntilAnOperatorActs() {
        end(one, 50, Ending.CRASHED);
        end(two, 50, Ending.CRASHED);
        Life joiner = start(4, 100);
        recover("no quorum", false, 190_000, null);
        assertExcused(Checker.RECOVERY, Reason.NO_MAJORITY);

        joiner.ready = 191_000;
        assertFails(Checker.RECOVERY);
    }

    /** The last voter ends at 120 s, after a partition that began at 50 s. Returns the member that has started outside it. */
    private Life loseGroupInRollout(long partitionSeconds, Ending ending) {
        history.isOrdinary = true;
        disturb(Action.ISOLATE_PAIR, 1, 2, 50, partitionSeconds);
        Life joiner = start(4, 60);
        joiner.ready = 85_000;
        first.voters.put(89_950.0, voters(two));
        end(one, 90, Ending.STOPPED);
        end(two, 120, ending);
        recover("no quorum", false, 190_000, null);
        found("second", 200, null, joiner);
        return joiner;
    }

    private void assertLossIsNotExcused() {
        assertFails(Checker.QUORUM);
        assertFails(Checker.RECOVERY);
        assertFails(Checker.SUCCESSION);
    }

    @Test
    void silentVotersExcuseNoLossInALaterFault() {
        loseGroupInRollout(50, Ending.STOPPED);
        disturb(Action.ISOLATE_PAIR, 1, 2, 115, 35);
        assertLossIsNotExcused();
    }

    @Test
    void silentVotersExcuseNoLossByACrash() {
        loseGroupInRollout(100, Ending.CRASHED);
        assertLossIsNotExcused();
    }

    @Test
    void silentVotersExcuseNoLossOfTheNextGroup() {
        end(loseGroupInRollout(100, Ending.STOPPED), 250, Ending.CRASHED);
        assertExcused(Checker.SUCCESSION, Reason.NO_COPY_SURVIVED);

        found("third", 300, null, start(5, 260));
        assertFails(Checker.SUCCESSION);
    }

    @Test
    void aRolloutMayCostTheQuorumOnlyAfterVotersInMemoryWereSilentFor35Seconds() {
        Life joiner = loseGroupInRollout(100, Ending.STOPPED);
        joiner.ready = 84_999;
        assertLossIsNotExcused();

        joiner.ready = 85_000;
        assertExcused(Checker.QUORUM, Reason.SILENT_VOTERS);
        assertExcused(Checker.RECOVERY, Reason.NO_MAJORITY);
        assertExcused(Checker.SUCCESSION, Reason.NO_COPY_SURVIVED);

        history.hasDisks = true;
        assertFails(Checker.QUORUM);
    }
}

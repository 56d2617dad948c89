/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;

/** The rules that say when operations must end, and when they must succeed. */
final class ProgressRules {
    /** An operation may wait 5 s for its member to catch up, and 5 s for the others. */
    private static final long OPERATION_MILLIS = 15_000;

    /** The limits of the keyed consumer (5 s), the singleton (10 s), the voter's handover (25 s) and that of the maps (25 s). */
    private static final long STOP_MILLIS = 70_000;

    /** An election takes about a second. */
    private static final long ELECTION_MILLIS = 10_000;

    /** A group works if it has completed an operation this recently. */
    private static final long WORKING_MILLIS = 2_000;

    private ProgressRules() {}

    static Verdict checkLatency(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (Operation operation : history.operations) {
            double end = Math.min(history.ended, Math.min(operation.returned, operation.life.leaving));
            verdict.check(
                    isWithin(OPERATION_MILLIS, operation.life, operation.invoked, end, exemptions),
                    operation::toString);
        }
        for (Life life : history.lives) {
            if (life.leaving < life.ended) {
                verdict.check(
                        isWithin(STOP_MILLIS, life, life.leaving, Math.min(history.ended, life.ended), exemptions),
                        () -> life + " was stopping from " + History.format(life.leaving) + " to "
                                + History.format(life.ended));
            }
        }
        return verdict;
    }

    private static boolean isWithin(long millis, Life life, double from, double to, Exemptions exemptions) {
        return to - from <= millis || to - from - exemptions.excusedMillis(life, from, to) <= millis;
    }

    static Verdict checkAvailability(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        History.Recovery recovery = history.recovery;
        double until = recovery != null && recovery.lastingTrouble() != null
                ? recovery.healed()
                : History.NEVER; // reported once
        for (Operation operation : history.operations) {
            if (operation.returned < Math.min(until, operation.life.leaving)) {
                verdict.check(operation.hasSucceeded() || exemptions.mayFail(operation), operation::toString);
            }
        }
        for (Life life : history.lives) {
            if (life.ending == Life.Ending.FAILED || life.hasReportedLoss) {
                verdict.check(
                        exemptions.mayFailToStartOrStop(life),
                        () -> life + " failed to " + (life.hasReportedLoss ? "hand its sessions over" : "start")
                                + " at " + History.format(life.ended));
            }
        }
        return verdict;
    }

    static Verdict checkQuorum(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (Life life : history.lives) {
            if (life.ending == Life.Ending.CRASHED
                    && worked(
                            history, Math.max(life.ended - WORKING_MILLIS, exemptions.lastRisk(life.ended)), life.ended)
                    && !exemptions.mayLoseQuorum(life, ELECTION_MILLIS)) {
                verdict.check(
                        worked(history, life.ended, life.ended + ELECTION_MILLIS),
                        () -> "No consistent operation succeeded for " + ELECTION_MILLIS / 1_000
                                + " s after the crash of " + life + " at " + History.format(life.ended));
            }
        }
        return verdict;
    }

    private static boolean worked(History history, double from, double to) {
        return history.operations.stream()
                .anyMatch(operation -> operation.kind.isConsistent()
                        && operation.hasSucceeded()
                        && operation.invoked > from
                        && operation.returned <= to);
    }

    static Verdict checkRecovery(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        History.Recovery recovery = history.recovery;
        if (recovery == null) {
            return verdict;
        }
        String since = " after the faults had ended at " + History.format(recovery.healed()) + ": ";
        if (recovery.lastingTrouble() != null) {
            verdict.check(false, () -> "The cluster never recovered" + since + recovery.lastingTrouble());
        } else if (recovery.operatorActed() != History.NEVER) {
            verdict.check(
                    exemptions.mayNeedOperator(recovery.healed()),
                    () -> "The cluster needed an operator" + since + recovery.trouble());
        } else {
            verdict.check(
                    recovery.trouble() == null
                            || (recovery.awaitedBootstrap() && exemptions.mayAwaitBootstrap(recovery.healed())),
                    () -> "The cluster recovered only at " + History.format(recovery.finished()) + since
                            + recovery.trouble());
        }
        return verdict;
    }
}

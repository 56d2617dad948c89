/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rules that say when operations must end, and when they must succeed. */
final class ProgressRules {
    /** An operation may wait 5 s for its member to catch up, and 5 s for the others. */
    private static final long OPERATION_MILLIS = 15_000;

    /** The limits of the keyed consumer (5 s), the singleton (10 s), the voter's handover (25 s) and that of the maps (25 s). */
    private static final long STOP_MILLIS = 70_000;

    private ProgressRules() {}

    static Verdict checkLatency(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        Map<Life, Double> served = new HashMap<>();
        history.operations.stream()
                .filter(operation ->
                        operation.kind.isConsistent() && operation.kind.isOnMapOrCounter() && operation.hasSucceeded())
                .forEach(operation -> served.merge(operation.life, operation.returned, Math::min));
        for (Operation operation : history.operations) {
            double end = Math.min(history.ended, Math.min(operation.returned, operation.life.leaving));
            double start = Math.min(end, timedFrom(operation, served, 0));
            long limit = limitMillis(operation);
            Reason reason = exemptions.progress.forDelay(operation.life, start, end, limit);
            if (reason == null && end - start > limit) {
                double suspended = exemptions
                        .faults()
                        .frozenMillis(List.of(operation.life), Action.SUSPEND::equals, operation.life.ready, end, 0);
                reason = Reason.SUSPENDED_WAIT.when(end - timedFrom(operation, served, suspended) <= limit);
            }
            verdict.judge(end - start <= limit, Harm.DELAY, reason, operation::toString);
        }
        for (Life life : history.lives) {
            if (life.leaving < life.ended) {
                double end = Math.min(history.ended, life.ended);
                verdict.judge(
                        end - life.leaving <= STOP_MILLIS,
                        Harm.DELAY,
                        exemptions.progress.forDelay(life, life.leaving, end, STOP_MILLIS),
                        () -> life + " was stopping from " + History.format(life.leaving) + " to "
                                + History.format(life.ended));
            }
        }
        return verdict;
    }

    private static long limitMillis(Operation operation) {
        return OPERATION_MILLIS
                + (operation.kind.isOnMapOrCounter()
                        ? operation.life.options.getOperationTimeout().toMillis()
                        : 0);
    }

    /**
     * With {@code bootstrap-wait}, a consistent map or counter waits for the member's first group, for at most that time. With
     * {@code operation-timeout}, it also waits for the first leader.
     *
     * @param served when a leader first served each member
     */
    private static double timedFrom(Operation operation, Map<Life, Double> served, double suspendedMillis) {
        Life life = operation.life;
        long waitMillis = life.options.getBootstrapWait().toMillis();
        if (waitMillis == 0 || !operation.kind.isConsistent() || operation.kind == Operation.Kind.LOCK) {
            return operation.invoked;
        }
        double joined = life.groups.isEmpty() ? History.NEVER : life.groups.firstKey();
        if (!life.options.getOperationTimeout().isZero()) {
            joined = served.getOrDefault(life, History.NEVER);
        }
        return Math.max(operation.invoked, Math.min(joined, life.ready + waitMillis + suspendedMillis));
    }

    static Verdict checkAvailability(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        History.Recovery recovery = history.recovery;
        double until = recovery != null && recovery.lastingTrouble() != null
                ? recovery.healed()
                : History.NEVER; // reported once
        for (Operation operation : history.operations) {
            if (operation.returned
                    < Math.min(until, isAwaitedByStop(operation) ? History.NEVER : operation.life.leaving)) {
                verdict.judge(
                        operation,
                        operation.hasSucceeded(),
                        Harm.FAILURE,
                        exemptions.progress.forFailure(operation),
                        operation::toString);
            }
        }
        for (Life life : history.lives) {
            if (life.ending == Life.Ending.FAILED || life.hasReportedLoss) {
                verdict.judge(
                        false,
                        Harm.FAILURE,
                        life.ending == Life.Ending.FAILED
                                ? exemptions.progress.forFailedStart(life)
                                : exemptions.sessions.forHandover(life),
                        () -> life + " failed to " + (life.hasReportedLoss ? "hand its sessions over" : "start")
                                + " at " + History.format(life.ended));
            }
        }
        return verdict;
    }

    /** Clients do not call a stopping member, so such an operation comes from the {@code stop()} of a verticle. */
    private static boolean isAwaitedByStop(Operation operation) {
        return operation.invoked > operation.life.leaving && !operation.life.closesNodeFirst;
    }

    static Verdict checkRecovery(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        History.Recovery recovery = history.recovery;
        if (recovery == null) {
            return verdict;
        }
        String since = " after the faults had ended at " + History.format(recovery.healed()) + ": ";
        verdict.check(
                recovery.lastingTrouble() == null,
                () -> "The cluster never recovered" + since + recovery.lastingTrouble());
        if (history.seedsCorrected != History.NEVER) {
            verdict.judge(
                    false,
                    Harm.OPERATOR_NEEDED,
                    exemptions.joins.forLastingHold(history.seedsCorrected),
                    () -> "All members were held until an operator removed seed nodes at "
                            + History.format(history.seedsCorrected));
        }
        History.RollingRestart restart = history.rollingRestart;
        double acted =
                restart != null && restart.begun() < recovery.finished() ? restart.begun() : recovery.operatorActed();
        if (acted != History.NEVER) {
            verdict.judge(
                    false,
                    Harm.OPERATOR_NEEDED,
                    exemptions.progress.forOperator(acted, recovery.awaitedBootstrap()),
                    () -> "The cluster needed an operator" + since + recovery.trouble());
        } else if (recovery.trouble() != null && recovery.lastingTrouble() == null) {
            verdict.judge(
                    false,
                    Harm.OUTAGE,
                    Reason.BEHIND_OLD_CONNECTION.when(exemptions.bus.delays(recovery)),
                    () -> "The cluster recovered only at " + History.format(recovery.finished()) + since
                            + recovery.trouble());
        }
        return verdict;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Action;

/**
 * When a member that is cut off must refuse an operation, because it may be the clean-up after a healthy member, and when it may. That
 * the refusals end with the outage is left to {@link ProgressRules}.
 */
record CleanUpRules(History history, Faults faults) {
    private static final long MIN_OUTAGE_MILLIS = 45_000;

    /** The time for which a member can count too much, because it adds up its ticks. It also bounds "at once". */
    private static final long TICK_MILLIS = 200;

    static boolean isRefused(Operation operation) {
        return operation.failure != null && operation.failure.contains(RaftFailureMessages.CUT_OFF);
    }

    Verdict check() {
        Verdict verdict = new Verdict();
        for (Operation operation : history.operations) {
            if (isRefused(operation)) {
                verdict.check(mayRefuse(operation), () -> operation + ", although it had to wait");
            }
            if (isGuarded(operation) && history.disturbances.stream().anyMatch(fault -> mustRefuse(operation, fault))) {
                verdict.check(
                        operation.failure != null && operation.returned <= operation.begun + TICK_MILLIS,
                        () -> operation
                                + ", although its member was cut off, and had called nodeLeft for a running member");
            }
        }
        return verdict;
    }

    private static boolean isGuarded(Operation operation) {
        return operation.kind.isConsistent()
                && operation.kind.isOnMapOrCounter()
                && !operation.life.options.getOperationTimeout().isZero();
    }

    private boolean mayRefuse(Operation refused) {
        Life life = refused.life;
        double served = history.operations.stream()
                .filter(other -> other.life.equals(life)
                        && isGuarded(other)
                        && other.hasSucceeded()
                        && other.returned < refused.invoked)
                .mapToDouble(other -> other.invoked)
                .reduce(life.started, Math::max);
        return isGuarded(refused)
                && refused.returned + TICK_MILLIS >= served + MIN_OUTAGE_MILLIS
                && life.nodeEvents.stream()
                        .anyMatch(event -> !event.isAdded()
                                && event.time() >= served
                                && event.time() <= refused.returned + TICK_MILLIS);
    }

    private boolean mustRefuse(Operation operation, Disturbance fault) {
        Life life = operation.life;
        double from = Math.max(fault.from(), life.ready);
        double to = operation.begun + TICK_MILLIS;
        if (fault.step().action() != Action.ISOLATE || !fault.hits(life) || to >= Math.min(fault.to(), life.leaving)) {
            return false;
        }
        Group group = life.groupAt(to);
        long delay = life.options.getNodeLeftDelay().toMillis();
        return delay > MIN_OUTAGE_MILLIS
                && hasReportedRunningMember(life, from + delay, operation.begun)
                && faults.areConnected(life, life, from, to)
                && group != null
                && group.votersDuring(from, to).stream().noneMatch(voters -> voters.haveMajority(life::equals));
    }

    private boolean hasReportedRunningMember(Life observer, double from, double to) {
        return observer.nodeEvents.stream()
                .filter(event -> !event.isAdded() && event.time() >= from && event.time() <= to)
                .anyMatch(event -> history.lives.stream()
                        .anyMatch(other -> other.vertxId.equals(event.vertxId()) && other.leaving > event.time()));
    }
}

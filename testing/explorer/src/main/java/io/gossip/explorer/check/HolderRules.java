/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Action;
import java.util.List;
import java.util.Set;

/**
 * The rule that {@code operation-timeout} gives a former holder no more time to replace its successor's value than it has without it.
 *
 * <p>A late response proves nothing, because the write may have been applied in time. So a write is judged by the time at which its
 * member submitted it to the Raft session in which it succeeded.
 */
final class HolderRules {
    /** The timeout without the setting, and the tick that notices it. */
    private static final long WINDOW_MILLIS = 5_500;

    private static final Set<Operation.Kind> WRITES = Set.of(
            Operation.Kind.MAP_PUT,
            Operation.Kind.MAP_PUT_IF_ABSENT,
            Operation.Kind.MAP_REPLACE,
            Operation.Kind.MAP_REPLACE_IF);

    private HolderRules() {}

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (Hold hold : history.holds) {
            if (hold.wasRevoked && !hold.life.options.getOperationTimeout().isZero()) {
                history.holds.stream()
                        .filter(next ->
                                next.name.equals(hold.name) && next.from > hold.from && !next.life.equals(hold.life))
                        .findFirst()
                        .ifPresent(next -> checkWrites(hold, next, history, exemptions.faults(), verdict));
            }
        }
        return verdict;
    }

    private static void checkWrites(Hold hold, Hold next, History history, Faults faults, Verdict verdict) {
        for (Operation write : history.operations) {
            if (write.life.equals(hold.life)
                    && WRITES.contains(write.kind)
                    && hold.from <= write.begun
                    && write.begun < hold.finished
                    && write.returned >= Math.min(hold.to(), next.from)) {
                double submitted = history.submissions.getOrDefault(write.argument, write.returned);
                double excess = submitted - write.begun - WINDOW_MILLIS;
                boolean isLate = write.hasSucceeded() && submitted > next.from && excess > 0;
                double untimed =
                        faults.frozenMillis(List.of(write.life), HolderRules::defersTimeout, write.begun, submitted, 0);
                verdict.judge(
                        !isLate,
                        Harm.DELAY,
                        Reason.FROZEN.when(isLate && untimed >= excess),
                        () -> hold + ". Its " + write + ", was submitted at " + History.format(submitted)
                                + ", although " + next);
            }
        }
    }

    /** A timeout begins on the loop of the node, and follows the monotonic clock. */
    private static boolean defersTimeout(Action action) {
        return action == Action.STALL_NODE || action == Action.SUSPEND;
    }
}

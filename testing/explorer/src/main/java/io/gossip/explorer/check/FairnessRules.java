/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rules against starvation: a waiting request is not overtaken, and does not time out while nobody holds the lock. */
final class FairnessRules {
    /** The time within which a request reaches the leader, or a grant its member, over a working link. */
    private static final long TRANSIT_MILLIS = 500;

    private FairnessRules() {}

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (List<Operation> lock :
                history.byKey(kind -> kind == Operation.Kind.LOCK).values()) {
            for (Operation request : lock) {
                if (request.hasSucceeded() && request.returned - request.invoked > 2 * TRANSIT_MILLIS) {
                    Reason reason = forWait(request, history, exemptions);
                    Optional<Operation> overtaker = lock.stream()
                            .filter(other -> isGranted(other)
                                    && other.invoked > request.invoked + TRANSIT_MILLIS
                                    && other.returned < request.returned - TRANSIT_MILLIS)
                            .findFirst();
                    verdict.judge(
                            overtaker.isEmpty(),
                            Harm.DELAY,
                            reason,
                            () -> request + ", and was overtaken by " + overtaker.orElseThrow());
                    boolean wasHeld = history.holds.stream()
                            .anyMatch(hold -> hold.name.equals(request.key)
                                    && hold.from <= request.returned
                                    && hold.to() >= request.invoked);
                    verdict.judge(
                            wasHeld || isGranted(request),
                            Harm.DELAY,
                            reason,
                            () -> request + ", although nobody held the lock");
                }
            }
        }
        return verdict;
    }

    private static boolean isGranted(Operation request) {
        return request.result != null && request.result.startsWith("token");
    }

    /** A member that is cut off or has crashed keeps a lock for its lease. The queue is the leader's, and ends with its leadership. */
    private static @Nullable Reason forWait(Operation request, History history, Exemptions exemptions) {
        double from = request.invoked - request.life.options.getLockLease().toMillis();
        double to = request.returned;
        Faults faults = exemptions.faults();
        if (faults.hasCrash(request.invoked, to)
                || history.lives.stream()
                        .anyMatch(life -> life.runsWithin(from, to) && faults.isTouched(life, from, to))) {
            return Reason.CUT_OFF;
        }
        Group group = request.life.groupAt(to);
        if (group != null
                && group.votersDuring(request.invoked - TRANSIT_MILLIS, to).stream()
                                .map(Group.Voters::leader)
                                .distinct()
                                .count()
                        > 1) {
            return Reason.MEMBERS_CHANGED;
        }
        return exemptions.groups.forOutage(request.life, from, to);
    }
}

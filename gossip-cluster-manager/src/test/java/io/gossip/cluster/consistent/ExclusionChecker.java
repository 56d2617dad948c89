/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that no running application acts as the holder of a lock after a later holder, by token order, was granted it.
 *
 * <p>A paused holder cannot notice its loss, so the check is waived while it is paused and for a moment after it
 * resumes. For such a holder only the order of the tokens counts, which {@link #operations} leaves to the
 * linearizability checker.
 */
final class ExclusionChecker {
    /** The time that a holder gets after a pause to run its overdue timers and {@code lost()}. */
    static final long RESUME_NANOS = Duration.ofMillis(500).toNanos();

    /**
     * The outcome of the check.
     *
     * @param frozen how many overlaps were waived because the test froze the holder
     * @param stalled how many were waived only because the holder's pause detector reported a stall
     */
    record Verdict(List<String> violations, int frozen, int stalled) {}

    private final List<LockHold> holds;
    private final List<Pause> pauses;

    ExclusionChecker(Collection<LockHold> holds, Collection<Pause> pauses) {
        this.holds = holds.stream()
                .sorted(Comparator.comparingLong(LockHold::token).reversed())
                .toList();
        this.pauses = pauses.stream()
                .sorted(Comparator.comparingLong(Pause::beginNanos))
                .toList();
    }

    Verdict check() {
        List<String> violations = new ArrayList<>();
        List<Pause> freezes = pauses.stream().filter(Pause::frozen).toList();
        Map<String, LockHold> firstSuccessors = new HashMap<>();
        int frozen = 0;
        int stalled = 0;
        for (LockHold hold : holds) {
            LockHold successor = firstSuccessors.get(hold.lock());
            if (successor != null && successor.grantNanos() < hold.endNanos()) {
                long staleNanos = Math.max(hold.grantNanos(), successor.grantNanos());
                if (covers(freezes, hold, staleNanos)) {
                    frozen++;
                } else if (covers(pauses, hold, staleNanos)) {
                    stalled++;
                } else {
                    violations.add(hold + " lasted " + (hold.endNanos() - staleNanos) / 1e6 + " ms beyond the grant of "
                            + successor);
                }
            }
            if (successor == null || hold.grantNanos() < successor.grantNanos()) {
                firstSuccessors.put(hold.lock(), hold);
            }
        }
        return new Verdict(violations, frozen, stalled);
    }

    /** Returns the holds as a history. A lock becomes free at some time after its hold ended, or after its holder paused. */
    List<Operation> operations() {
        List<Operation> history = new ArrayList<>();
        for (LockHold hold : holds) {
            long freeNanos = pauses.stream()
                    .filter(pause ->
                            pause.member().equals(hold.member()) && pause.endNanos() + RESUME_NANOS > hold.callNanos())
                    .mapToLong(Pause::beginNanos)
                    .reduce(hold.endNanos(), Math::min);
            history.add(new Operation(
                    Operation.Kind.LOCK, hold.lock(), 0, 0, hold.token(), hold.callNanos(), hold.grantNanos(), false));
            history.add(
                    new Operation(Operation.Kind.UNLOCK, hold.lock(), hold.token(), 0, 0, freeNanos, freeNanos, true));
        }
        return history;
    }

    /** Returns whether the holder was paused or resuming for the whole time from {@code beginNanos} to the end of its hold. */
    private static boolean covers(List<Pause> pausesInOrder, LockHold hold, long beginNanos) {
        long coveredNanos = beginNanos;
        for (Pause pause : pausesInOrder) {
            if (pause.member().equals(hold.member()) && pause.beginNanos() <= coveredNanos) {
                coveredNanos = Math.max(coveredNanos, pause.endNanos() + RESUME_NANOS);
            }
        }
        return coveredNanos > beginNanos && coveredNanos >= hold.endNanos();
    }
}

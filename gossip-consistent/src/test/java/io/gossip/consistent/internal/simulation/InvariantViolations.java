/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import io.gossip.consistent.internal.group.RejectedOperationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The violations of invariants that the checkers of one simulation have found. */
final class InvariantViolations {
    /** The guarantees of the group. */
    enum Invariant {
        /** An acknowledged write is seen by every later operation, until it is overwritten or its time to live has passed. */
        NO_LOST_WRITE_OR_STALE_READ,
        NO_EARLY_EXPIRY,
        /** Nothing is applied twice, without having been submitted, or after a {@link RejectedOperationException}. */
        NO_EXTRA_EFFECT,
        ONE_HOLDER,
        TOKENS_INCREASE,
        /** Every operation ends, and a lock request does so with the lock or at its timeout. */
        NO_WAITER_FORGOTTEN,
        ONE_GROUP,
        WORKS_AT_THE_END,
        NO_EXCEPTION
    }

    record Violation(Invariant invariant, long atMillis, String details) {}

    private final List<Violation> found = new ArrayList<>();
    private final LongSupplier nanoTime;

    InvariantViolations(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    long nowNanos() {
        return nanoTime.getAsLong();
    }

    void add(Invariant invariant, String details) {
        found.add(new Violation(invariant, TimeUnit.NANOSECONDS.toMillis(nowNanos()), details));
    }

    /** Forgets the violations so far of some invariants. */
    void waive(Set<Invariant> invariants) {
        found.removeIf(violation -> invariants.contains(violation.invariant));
    }

    List<Violation> all() {
        return List.copyOf(found);
    }
}

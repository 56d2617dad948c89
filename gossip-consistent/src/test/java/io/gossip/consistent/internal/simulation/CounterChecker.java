/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_EXTRA_EFFECT;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_LOST_WRITE_OR_STALE_READ;

import java.util.HashSet;
import java.util.Set;

/**
 * Checks one counter that is only incremented by one. Each increment with an unknown outcome loosens the upper bound, so the load
 * uses a counter for a short time only.
 */
final class CounterChecker {
    final String name;
    private final InvariantViolations violations;
    private final Set<Long> results = new HashSet<>();
    private long possible;
    private long highest;

    CounterChecker(String name, InvariantViolations violations) {
        this.name = name;
        this.violations = violations;
    }

    /** {@return the lowest value that an operation which starts now may see} */
    long floor() {
        return Math.max(highest, results.size());
    }

    void incrementStarted() {
        possible++;
    }

    void incrementRejected() {
        possible--;
        checkUpperBound();
    }

    void incremented(long floor, long result) {
        if (!results.add(result)) {
            violations.add(NO_LOST_WRITE_OR_STALE_READ, "two increments of " + name + " returned " + result);
        }
        read(floor + 1, result);
    }

    void read(long floor, long value) {
        if (value < floor) {
            violations.add(NO_LOST_WRITE_OR_STALE_READ, name + " was " + value + " instead of at least " + floor);
        }
        highest = Math.max(highest, value);
        checkUpperBound();
    }

    private void checkUpperBound() {
        if (highest > possible) {
            violations.add(NO_EXTRA_EFFECT, name + " was " + highest + " after at most " + possible + " increments");
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.law;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Where violations are written down; keeps the first ones and counts the rest. */
final class ViolationLog {
    private static final int MAX_KEPT = 20;

    private final Set<String> waived;
    private final List<Violation> violations = new ArrayList<>();
    private long count;
    private long excusedCount;
    private long nowNanos;

    ViolationLog(Set<String> waived) {
        this.waived = waived;
    }

    void now(long nanos) {
        nowNanos = nanos;
    }

    void report(String law, String text) {
        if (waived.contains(law)) {
            excusedCount++;
            return;
        }
        count++;
        if (violations.size() < MAX_KEPT) {
            violations.add(new Violation(law, nowNanos, text));
        }
    }

    List<Violation> violations() {
        return List.copyOf(violations);
    }

    long count() {
        return count;
    }

    long excusedCount() {
        return excusedCount;
    }
}

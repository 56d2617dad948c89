/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.simulator.law.Violation;
import java.util.ArrayList;
import java.util.List;

/** Records violations. It keeps the first ones, counts the rest, and counts waived ones separately. */
final class ViolationLog {
    private static final int MAX_KEPT = 20;

    private final ActiveInvariantWaivers waivers;
    private final List<Violation> violations = new ArrayList<>();
    private long count;
    private long waivedCount;
    private long nowNanos;

    ViolationLog(ActiveInvariantWaivers waivers) {
        this.waivers = waivers;
    }

    void now(long nanos) {
        nowNanos = nanos;
    }

    /** Reports a violation that only a whole-run waiver can cover. */
    void report(String invariant, String text) {
        report(invariant, waivers.covers(invariant, null), text);
    }

    /** Reports a violation that concerns the state of {@code subject}. */
    void report(String invariant, NodeIdentity subject, String text) {
        report(invariant, waivers.covers(invariant, subject), text);
    }

    /** Reports a violation for which the caller has already consulted the waivers. */
    void report(String invariant, boolean isWaived, String text) {
        if (isWaived) {
            waivedCount++;
            return;
        }
        count++;
        if (violations.size() < MAX_KEPT) {
            violations.add(new Violation(invariant, nowNanos, text));
        }
    }

    List<Violation> violations() {
        return List.copyOf(violations);
    }

    long count() {
        return count;
    }

    long waivedCount() {
        return waivedCount;
    }
}

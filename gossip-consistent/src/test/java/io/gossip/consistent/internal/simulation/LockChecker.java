/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_WAITER_FORGOTTEN;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.ONE_HOLDER;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.TOKENS_INCREASE;

import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Checks one lock. A holder that is frozen cannot know that it lost the lock, so it is judged by its token alone. */
final class LockChecker {
    /** The holder of a lock, from the grant until the release or {@code lost()}. */
    record Holder(Machine machine, long token) {}

    final String name;
    private final InvariantViolations violations;
    private final List<Holder> holders = new ArrayList<>();
    private long highestToken;

    LockChecker(String name, InvariantViolations violations) {
        this.name = name;
        this.violations = violations;
    }

    void granted(Holder holder) {
        String grant = holder.machine.name + " got " + name + " with the token " + holder.token;
        holders.stream()
                .filter(other -> other.machine.isRunning())
                .forEach(other -> violations.add(ONE_HOLDER, grant + " while " + other.machine.name + " held it"));
        if (holder.token <= highestToken) {
            violations.add(TOKENS_INCREASE, grant + " after " + highestToken);
        }
        highestToken = Math.max(highestToken, holder.token);
        holders.add(holder);
    }

    void ended(Holder holder) {
        holders.remove(holder);
    }

    /** Checks a failed request of a member that has not left. */
    void failed(long beginNanos, long timeoutMillis, Throwable failure) {
        if (violations.nowNanos() - beginNanos < TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
            violations.add(NO_WAITER_FORGOTTEN, "a request for " + name + " failed before its timeout: " + failure);
        }
    }
}

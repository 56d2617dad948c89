/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.Burst;
import io.gossip.explorer.history.History;

/** The rules for writes beyond a limit. */
final class LimitRules {
    private LimitRules() {}

    static Verdict check(History history) {
        Verdict verdict = new Verdict();
        for (Burst burst : history.bursts) {
            verdict.check(burst.accepted() <= burst.capacity(), () -> "The limit was exceeded: " + burst);
            verdict.check(burst.applied() >= burst.accepted(), () -> "An accepted write had no effect: " + burst);
            verdict.check(
                    burst.applied() <= burst.accepted() + burst.unknown(),
                    () -> "A rejected write had an effect: " + burst);
            verdict.check(burst.accepted() > 0, () -> "No write was accepted: " + burst);
            verdict.check(burst.unknown() == 0, () -> "A write failed with another exception: " + burst);
            verdict.check(burst.hasRecovered(), () -> "Writes still failed below the limit: " + burst);
        }
        return verdict;
    }
}

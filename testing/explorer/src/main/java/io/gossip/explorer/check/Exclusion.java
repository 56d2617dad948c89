/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules for locks and singletons. */
final class Exclusion {
    private Exclusion() {}

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        Map<String, List<Hold>> earlier = new HashMap<>();
        for (Hold hold : history.holds) {
            List<Hold> before = earlier.computeIfAbsent(hold.name, name -> new ArrayList<>());
            Optional<Hold> conflict = before.stream()
                    .filter(other -> overlap(other, hold, history, exemptions) || isOutOfOrder(other, hold, exemptions))
                    .findFirst();
            if (!before.isEmpty()) {
                verdict.check(conflict.isEmpty(), () -> conflict.orElseThrow() + ", and " + hold);
            }
            before.add(hold);
        }
        return verdict;
    }

    private static boolean overlap(Hold first, Hold second, History history, Exemptions exemptions) {
        double to = Math.min(history.ended, Math.min(first.to(), second.to()));
        return second.from < to && !exemptions.mayOverlap(first, second, second.from, to);
    }

    private static boolean isOutOfOrder(Hold first, Hold second, Exemptions exemptions) {
        return second.token <= first.token && !exemptions.mayHaveOlderToken(first, second);
    }
}

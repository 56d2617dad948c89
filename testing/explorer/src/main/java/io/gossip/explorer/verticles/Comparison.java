/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.Life;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Judges the readers of one process. A change may be on its way to a reader, so a difference counts only if it lasts for {@link #LOOKS} looks in a row.
 * A look needs a turn of both the application and the node, so a frozen process needs no exemption.
 */
final class Comparison {
    static final int LOOKS = 30;

    static final long GAP_MILLIS = 50;

    private final Life life;
    private final Findings findings;
    private Map<String, Integer> earlier = new HashMap<>();
    private Map<String, Integer> differing = new HashMap<>();

    Comparison(Life life, Findings findings) {
        this.life = life;
        this.findings = findings;
    }

    /** Takes a reader's difference from the truth, which is null if there is none. */
    void add(Checker checker, String reader, @Nullable String difference) {
        int looks = earlier.getOrDefault(reader, 0) + 1;
        if (difference != null && looks < LOOKS) {
            differing.put(reader, looks);
        } else {
            findings.check(checker, difference == null, () -> reader + " at " + life + ": " + difference);
        }
    }

    /** Ends a look, and returns whether all readers have been judged. */
    boolean finish() {
        earlier = differing;
        differing = new HashMap<>();
        return earlier.isEmpty();
    }
}

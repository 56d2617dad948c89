/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** The result of one checker. */
public final class Verdict {
    private final List<String> violations = new ArrayList<>();
    private long checked;

    /** Counts one case that the rule applies to. */
    void check(boolean holds, Supplier<String> violation) {
        checked++;
        if (!holds) {
            violations.add(violation.get());
        }
    }

    /** {@return the number of cases that the rule applied to} */
    public long checked() {
        return checked;
    }

    public List<String> violations() {
        return Collections.unmodifiableList(violations);
    }

    /** {@return whether there was something to check, and all of it was right} */
    public boolean hasPassed() {
        return checked > 0 && violations.isEmpty();
    }

    @Override
    public String toString() {
        if (violations.isEmpty()) {
            return checked == 0 ? "nothing to check" : "all " + checked + " cases are right";
        }
        return violations.size() + " of " + checked + " cases are wrong. The first: " + violations.get(0);
    }
}

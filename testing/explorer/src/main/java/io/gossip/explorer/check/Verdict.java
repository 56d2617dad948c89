/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of one checker. */
public final class Verdict {
    /**
     * A kind of forgiven harm.
     *
     * @param harm what happened
     * @param reason the fact that excused it
     */
    public record Pardon(Harm harm, Reason reason) {}

    private final List<String> violations = new ArrayList<>();
    private final Map<Pardon, Long> forgiven = new LinkedHashMap<>();
    private final List<Operation> judged = new ArrayList<>();
    private long checked;
    private long exempt;

    /** Counts one case that has no exemption. */
    void check(boolean holds, Supplier<String> violation) {
        checked++;
        if (!holds) {
            violations.add(violation.get());
        }
    }

    /** Counts one case. With an exemption, it does not count as checked even if it is right, because it could not have failed. */
    void judge(boolean holds, Harm harm, @Nullable Reason exemption, Supplier<String> violation) {
        if (exemption == null) {
            check(holds, violation);
            return;
        }
        exempt++;
        if (!holds) {
            forgiven.merge(new Pardon(harm, exemption), 1L, Long::sum);
        }
    }

    /** Counts a case that is about one operation. */
    void judge(Operation operation, boolean holds, Harm harm, @Nullable Reason exemption, Supplier<String> violation) {
        judge(holds, harm, exemption, violation);
        if (exemption == null) {
            judged.add(operation);
        }
    }

    /** {@return the number of cases without an exemption} */
    public long checked() {
        return checked;
    }

    /** {@return the number of cases with one} */
    public long exempt() {
        return exempt;
    }

    /** {@return the operations that were cases without an exemption} */
    public List<Operation> judged() {
        return Collections.unmodifiableList(judged);
    }

    /** {@return the number of cases that were wrong and excused, by their kind} */
    public Map<Pardon, Long> forgiven() {
        return Collections.unmodifiableMap(forgiven);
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

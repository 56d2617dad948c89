/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the verdicts of the invariants, which are checked while a scenario runs. */
public final class Findings {
    private final Map<Checker, Verdict> verdicts = new EnumMap<>(Checker.class);
    private final DoubleSupplier clock;

    /** @param clock gives the time of a violation, in milliseconds */
    public Findings(DoubleSupplier clock) {
        this.clock = clock;
    }

    /** Counts a case that has no exemption. */
    public void check(Checker invariant, boolean holds, Supplier<String> violation) {
        judge(invariant, holds, null, violation);
    }

    public void judge(Checker invariant, boolean holds, @Nullable Reason exemption, Supplier<String> violation) {
        verdicts.computeIfAbsent(invariant, first -> new Verdict())
                .judge(
                        holds,
                        Harm.BROKEN_INVARIANT,
                        exemption,
                        holds ? violation : () -> violation.get() + ", at " + History.format(clock.getAsDouble()));
    }

    /** {@return the verdicts of the invariants that have had a case} */
    public Map<Checker, Verdict> verdicts() {
        return Collections.unmodifiableMap(verdicts);
    }
}

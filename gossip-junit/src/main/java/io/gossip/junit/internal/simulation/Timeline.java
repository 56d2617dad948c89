/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.internal.kernel.Scheduler;
import io.gossip.junit.internal.kernel.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The faults of a simulation and the logs of its members, in the order of virtual time. */
public final class Timeline {
    /**
     * One line.
     *
     * @param nanos the virtual time since the start
     * @param member the name of the member that logged it; null for a {@linkplain #note note}
     * @param level its severity
     * @param text the message
     * @param thrown the exception that was logged with it, if any
     */
    public record Entry(
            long nanos,
            @Nullable String member,
            Level level,
            String text,
            @Nullable Throwable thrown) {
        @Override
        public String toString() {
            String source = member == null ? "--" : member + " " + level;
            return String.format(
                    Locale.ROOT, "%10.4f %s %s%s", nanos / 1e9, source, text, thrown == null ? "" : ": " + thrown);
        }
    }

    private final Scheduler scheduler;
    private final Trace trace;
    private final List<Entry> entries = new ArrayList<>();
    private @Nullable Entry failedAssertion;

    Timeline(Scheduler scheduler, Trace trace) {
        this.scheduler = scheduler;
        this.trace = trace;
    }

    /** Adds a line that belongs to no member. */
    public void note(String text) {
        add(null, Level.INFO, text, null);
    }

    /** Adds a failed assertion that belongs to no member. */
    public void fail(AssertionError failure) {
        add(null, Level.SEVERE, "Failure", failure);
    }

    /** {@return the first line with an {@link AssertionError}; null if there is none} Vert.x does not rethrow what a handler throws. */
    public @Nullable Entry failedAssertion() {
        return failedAssertion;
    }

    void add(@Nullable String member, Level level, String text, @Nullable Throwable thrown) {
        Entry entry = new Entry(scheduler.nowNanos(), member, level, text, thrown);
        entries.add(entry);
        if (failedAssertion == null && thrown instanceof AssertionError) {
            failedAssertion = entry;
        }
        trace.add(scheduler.nowNanos());
        trace.add(text.hashCode());
    }

    /** {@return a read-only view of all lines} */
    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    /** {@return all lines, each with its time in seconds} */
    @Override
    public String toString() {
        return entries.stream().map(Entry::toString).collect(Collectors.joining("\n"));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.law;

import java.util.Locale;

/**
 * A violation of an invariant.
 *
 * @param law the name of the invariant
 * @param atNanos the virtual time since the start of the run, in nanoseconds
 * @param text a description of what was observed and what was expected
 */
public record Violation(String law, long atNanos, String text) {
    /** {@return the violation as one line of text} */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s at %.3f s: %s", law, atNanos / 1e9, text);
    }
}

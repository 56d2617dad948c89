/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.RandomFaultTest.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The settings of one run of a test.
 *
 * @param faults the random faults to choose from; empty for none
 */
record Plan(
        long seed, int members, boolean hasManager, List<Kind> faults, boolean failOnUnhandled, boolean virtualClock) {
    static final String SEED = "gossip.junit.seed";
    static final String RUNS = "gossip.junit.runs";

    private static final int MAX_MEMBERS = 100;

    Plan {
        require(
                members >= 1 && members <= MAX_MEMBERS,
                "members must be from 1 to " + MAX_MEMBERS + ", but is " + members);
    }

    /** {@return a configuration parameter of JUnit, which may come from a system property} */
    static Optional<Long> parameter(ExtensionContext context, String name) {
        return context.getConfigurationParameter(name).map(text -> {
            try {
                return Long.valueOf(text.strip());
            } catch (NumberFormatException e) {
                throw new ExtensionConfigurationException(name + " must be an integer, but is " + text, e);
            }
        });
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new ExtensionConfigurationException(message);
        }
    }
}

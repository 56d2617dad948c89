/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import org.jspecify.annotations.Nullable;

/**
 * The seed of randomized tests: the system property {@code gossip.randomSeed}, or else the environment variable {@code TEST_SEED}, or
 * else a constant. Continuous integration derives the variable from the commit, so each commit tries new inputs, and a second run of
 * the same commit cannot hide a failure.
 */
public final class RandomSeed {
    private static final String PROPERTY = "gossip.randomSeed";
    private static final String VARIABLE = "TEST_SEED";

    /** Above the seeds from 1 upwards that some tests run in any case. */
    private static final long DEFAULT = 1_000_003;

    private RandomSeed() {}

    /** Returns the seed, and prints the option that repeats it. */
    public static long get() {
        long seed = choose(System.getProperty(PROPERTY), System.getenv(VARIABLE));
        System.out.println("random seed: -D" + PROPERTY + "=" + seed);
        return seed;
    }

    static long choose(@Nullable String property, @Nullable String variable) {
        if (property != null) {
            return parse(PROPERTY, property);
        }
        return variable == null || variable.isEmpty() ? DEFAULT : parse(VARIABLE, variable);
    }

    private static long parse(String name, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " must be a signed 64-bit decimal, but is '" + text + "'", e);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core;

import java.util.stream.LongStream;

/**
 * The random seeds of property tests: a fixed set, or the one given by {@code -Dgossip.randomSeed=N}. As the argument
 * of a parameterized test, the seed appears in the name of a failed test.
 */
public final class RandomSeeds {
    private RandomSeeds() {}

    public static LongStream seeds() {
        Long given = Long.getLong("gossip.randomSeed");
        return given == null ? LongStream.rangeClosed(1, 20) : LongStream.of(given);
    }
}

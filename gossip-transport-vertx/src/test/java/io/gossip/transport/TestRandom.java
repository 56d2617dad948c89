/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Creates the random generator of a test. It prints its random seed, which {@code -Dgossip.randomSeed=N} sets. */
final class TestRandom {
    private TestRandom() {}

    static RandomGenerator create() {
        Long given = Long.getLong("gossip.randomSeed");
        long randomSeed = given == null ? new SplittableRandom().nextLong() : given;
        System.out.println("random seed " + randomSeed);
        return new SplittableRandom(randomSeed);
    }
}

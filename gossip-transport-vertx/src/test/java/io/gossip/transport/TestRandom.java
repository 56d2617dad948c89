/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.testkit.RandomSeed;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Creates the random generator of a test from the {@link RandomSeed}. */
final class TestRandom {
    private TestRandom() {}

    static RandomGenerator create() {
        return new SplittableRandom(RandomSeed.get());
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.testkit.RandomSeed;
import java.util.stream.LongStream;

/**
 * The random seeds of the differential tests: several fixed ones and the {@link RandomSeed}, or only the one that is given with
 * {@code -Dgossip.randomSeed}.
 */
final class RandomSeeds {
    private RandomSeeds() {}

    static LongStream of(int fixed) {
        Long given = Long.getLong("gossip.randomSeed");
        return given == null
                ? LongStream.concat(LongStream.rangeClosed(1, fixed), LongStream.of(RandomSeed.get()))
                : LongStream.of(given);
    }

    /** Returns the command that repeats a run. */
    static String replay(Class<?> test, long randomSeed) {
        return "replay with: mvn -Pinterop -pl testing/interop -am verify"
                + " -Dsurefire.failIfNoSpecifiedTests=false -Dtest=" + test.getSimpleName() + " -Dgossip.randomSeed="
                + randomSeed;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the invariants of {@link EngineFuzzRun} for arbitrary messages and calls. {@code JAZZER_FUZZ=1 mvn -pl
 * gossip-core test -Dtest=HostileEngineFuzzTest} explores new inputs. Otherwise the test uses random bytes.
 */
@Tag("slow")
class HostileEngineFuzzTest {
    @FuzzTest(maxDuration = "5m")
    void keepsInvariantsForFuzzedInput(byte[] choices) {
        new EngineFuzzRun(choices).run();
    }

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("io.gossip.core.RandomSeeds#seeds")
    @Tag("long")
    void keepsInvariantsForRandomInput(long randomSeed) {
        Random random = new Random(randomSeed);
        for (int i = 0; i < 10; i++) {
            byte[] choices = new byte[8_000];
            random.nextBytes(choices);
            new EngineFuzzRun(choices).run();
        }
    }
}

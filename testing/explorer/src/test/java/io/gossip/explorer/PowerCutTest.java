/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.run.Runner;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.internal.simulation.Simulation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link PowerCuts}. {@code gossip.cuts} is the number of cuts, and {@code gossip.randomSeed} the seed of the first cluster. A
 * single cluster that fails prints its timeline. With an even seed, members have {@link Tolerance#NONE}, so that every stop changes the voters.
 */
@Tag("slow")
class PowerCutTest {
    private static final int CUTS_PER_CLUSTER = 10;
    private static final int CUTS = Integer.getInteger("gossip.cuts", 30);
    private static final long FIRST_SEED = Long.getLong("gossip.randomSeed", 1);

    @Test
    void powerCutsLoseNothingAndNeedNoOperator() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        List<Long> failures = new ArrayList<>();
        for (int done = 0; done < CUTS; done += CUTS_PER_CLUSTER) {
            long seed = FIRST_SEED + done / CUTS_PER_CLUSTER;
            try {
                Simulation.run(
                        seed, simulation -> run(simulation, seed % 2 == 0 ? Tolerance.NONE : Tolerance.FULL, counts));
            } catch (AssertionError | RuntimeException failure) {
                failures.add(seed);
                System.out.println(
                        "FAILED -Dgossip.cuts=" + CUTS_PER_CLUSTER + " -Dgossip.randomSeed=" + seed + ": " + failure);
            }
            if ((done + CUTS_PER_CLUSTER) % 500 == 0 || done + CUTS_PER_CLUSTER >= CUTS) {
                System.out.println(counts);
            }
        }
        assertThat(failures).as("the seeds that failed").isEmpty();
        if (CUTS >= 200) { // fewer may miss a moment by chance
            assertThat(counts).doesNotContainValue(0);
        }
    }

    private static void run(Simulation simulation, Tolerance tolerance, Map<String, Integer> counts) {
        try {
            new PowerCuts(simulation, tolerance, counts).run(CUTS_PER_CLUSTER);
            assertThat(simulation.timeline().entries())
                    .filteredOn(Runner::isBug)
                    .isEmpty();
        } catch (AssertionError failure) {
            if (CUTS <= CUTS_PER_CLUSTER) {
                System.out.println(simulation.timeline());
            }
            throw failure;
        }
    }
}

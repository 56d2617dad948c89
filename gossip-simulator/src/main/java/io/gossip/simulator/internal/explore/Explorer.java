/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.explore;

import io.gossip.core.detection.DetectorRule;
import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.law.Violation;
import io.gossip.simulator.run.RunResult;
import io.gossip.simulator.run.Simulation;
import io.gossip.simulator.scenario.Scenario;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Runs random scenarios until one violates an invariant, and then shrinks that scenario.
 *
 * <p><b>Threads:</b> not thread-safe. Separate explorers can run concurrently.
 */
public final class Explorer {
    /** One scenario in this many is run twice, to check determinism. */
    private static final int REPEAT_EVERY = 16;

    private final LongConsumer progress;
    private final DetectorRule rule;

    /**
     * Creates an explorer whose members use the given failure detector mode.
     *
     * @param progress receives the random seed of each scenario before it runs
     * @param rule the failure detector mode
     */
    public Explorer(LongConsumer progress, DetectorRule rule) {
        this.progress = progress;
        this.rule = rule;
    }

    /**
     * A scenario that violated an invariant.
     *
     * @param randomSeed the random seed that generated the scenario
     * @param found the scenario as it was generated
     * @param violation its first violation
     * @param smallest the shrunk scenario, which still violates the same invariant
     * @param smallestViolation the first violation of the shrunk scenario
     */
    public record Found(
            long randomSeed, Scenario found, Violation violation, Scenario smallest, Violation smallestViolation) {
        /** {@return the command line that reproduces the violation} */
        public String replayCommand() {
            return "gossip simulate --explore --random-seed " + randomSeed + " --count 1 --detector "
                    + found.engine().detectorRule().word();
        }
    }

    /**
     * The result of an exploration.
     *
     * @param scenarios the number of scenarios that were run
     * @param virtualSeconds their total virtual time
     * @param found the scenario that violated an invariant, or empty if none did
     * @param waivers the extent to which the scenarios waived invariants
     */
    public record Outcome(
            long scenarios, double virtualSeconds, Optional<Found> found, ExplorationWaiverTotals waivers) {}

    /**
     * Runs random scenarios with consecutive random seeds, and stops at the first violation.
     *
     * @param firstRandomSeed the random seed of the first scenario
     * @param count the maximum number of scenarios
     * @param shouldContinue called before each scenario; {@code false} ends the exploration
     * @return the result
     */
    public Outcome explore(long firstRandomSeed, long count, BooleanSupplier shouldContinue) {
        double virtualSeconds = 0;
        ExplorationWaiverTotals waivers = ExplorationWaiverTotals.NONE;
        for (long i = 0; i < count; i++) {
            if (!shouldContinue.getAsBoolean()) {
                return new Outcome(i, virtualSeconds, Optional.empty(), waivers);
            }
            long randomSeed = firstRandomSeed + i;
            progress.accept(randomSeed);
            Scenario scenario = RandomScenarios.of(randomSeed).toBuilder()
                    .detectorRule(rule)
                    .build();
            RunResult result = Simulation.run(scenario);
            virtualSeconds += result.virtualSeconds();
            waivers = waivers.plus(result);
            Optional<Violation> violation = firstViolation(scenario, result, randomSeed % REPEAT_EVERY == 0);
            if (violation.isPresent()) {
                return new Outcome(
                        i + 1, virtualSeconds, Optional.of(shrunk(randomSeed, scenario, violation.get())), waivers);
            }
        }
        return new Outcome(count, virtualSeconds, Optional.empty(), waivers);
    }

    static Optional<Violation> firstViolation(Scenario scenario, RunResult result, boolean checksDeterminism) {
        if (!result.passed()) {
            return Optional.of(result.violations().get(0));
        }
        if (checksDeterminism) {
            String fingerprint = Simulation.run(scenario).fingerprint();
            if (!fingerprint.equals(result.fingerprint())) {
                return Optional.of(new Violation(
                        LawBook.DETERMINISM,
                        0,
                        "two runs gave the different fingerprints " + result.fingerprint() + " and " + fingerprint));
            }
        }
        return Optional.empty();
    }

    private static Found shrunk(long randomSeed, Scenario scenario, Violation violation) {
        if (violation.law().equals(LawBook.DETERMINISM)) {
            return new Found(randomSeed, scenario, violation, scenario, violation);
        }
        Scenario smallest = new ScenarioShrinker(violation.law()).shrink(scenario);
        Violation seen = Simulation.run(smallest).violations().get(0);
        return new Found(randomSeed, scenario, violation, smallest, seen);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.explore;

import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.run.RunResult;
import io.gossip.simulator.run.Simulation;
import io.gossip.simulator.scenario.Expectation;
import io.gossip.simulator.scenario.MemberSet;
import io.gossip.simulator.scenario.NetworkSettings;
import io.gossip.simulator.scenario.NetworkSettings.Change;
import io.gossip.simulator.scenario.Scenario;
import io.gossip.simulator.scenario.ScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Shrinks a scenario for as long as it violates the same invariant. It removes actions first, then members, and then
 * settings. The result is usually short enough to read.
 *
 * <p><b>Source:</b> a greedy form of delta debugging, without its guarantees (Zeller, Hildebrandt, <i>Simplifying and
 * Isolating Failure-Inducing Input</i>, 2002).
 */
final class ScenarioShrinker {
    private static final int MAX_RUNS = 300;

    private final String law;
    private int runs;

    ScenarioShrinker(String law) {
        this.law = law;
    }

    Scenario shrink(Scenario scenario) {
        Scenario smallest = scenario;
        boolean smaller = true;
        while (smaller && runs < MAX_RUNS) {
            Scenario before = smallest;
            smallest = withFewerSteps(smallest);
            smallest = withFewerMembers(smallest);
            smallest = withDefaultSettings(smallest);
            smallest = withEarlierSteps(smallest);
            smaller = !smallest.equals(before);
        }
        return smallest;
    }

    private Scenario withFewerSteps(Scenario scenario) {
        Scenario smallest = scenario;
        for (int length = Math.max(1, smallest.steps().size() / 2); length >= 1; length /= 2) {
            int from = 0;
            while (from < smallest.steps().size()) {
                List<Scenario.Step> rest = new ArrayList<>(smallest.steps());
                rest.subList(from, Math.min(rest.size(), from + length)).clear();
                Scenario candidate =
                        attempt(smallest, s -> s.toBuilder().steps(rest).build());
                if (candidate.equals(smallest)) {
                    from += length;
                } else {
                    smallest = candidate;
                }
            }
        }
        return smallest;
    }

    private Scenario withFewerMembers(Scenario scenario) {
        Scenario smallest = scenario;
        for (int members = Math.max(1, smallest.members() / 2); members < smallest.members(); members++) {
            int max = members;
            Scenario candidate = attempt(smallest, s -> ScenarioMemberReducer.of(s, max));
            if (!candidate.equals(smallest)) {
                return candidate;
            }
        }
        return smallest;
    }

    private Scenario withDefaultSettings(Scenario scenario) {
        NetworkSettings plain = NetworkSettings.DEFAULT;
        List<Function<Scenario, Scenario>> simplifications = List.of(
                s -> s.toBuilder().network(new Change.ToLoss(plain.loss())).build(),
                s -> s.toBuilder()
                        .network(new Change.ToLatency(plain.latency()))
                        .build(),
                s -> s.toBuilder().network(new Change.ToDuplicate(0)).build(),
                s -> s.toBuilder()
                        .network(new Change.ToReorder(0, Duration.ZERO))
                        .build(),
                s -> s.toBuilder().initialKeys(0, 0).build(),
                s -> s.toBuilder().initialKeys(1, 1).build(),
                s -> s.toBuilder()
                        .initialKeys(s.initialKeys() / 2, s.initialValueBytes())
                        .build(),
                s -> s.toBuilder().seedNodes(MemberSet.of(1)).build(),
                s -> s.toBuilder().startEvery(Duration.ofMillis(10)).build(),
                s -> s.toBuilder().protocol(ProtocolVersion.V0).build(),
                s -> s.toBuilder().rustLike(new MemberSet(List.of())).build(),
                s -> s.toBuilder().sealed(false).build(),
                s -> s.toBuilder().lifeLine(Duration.ZERO).build(),
                s -> s.toBuilder().pushPause(Duration.ZERO).build(),
                s -> s.toBuilder().limits(65_507, 10_000).build(),
                s -> s.toBuilder()
                        .grace(s.engine().tombstoneGrace(), Duration.ofHours(24))
                        .build(),
                s -> s.toBuilder()
                        .grace(Duration.ofMinutes(10), s.engine().deadNodeGrace())
                        .build());
        Scenario smallest = scenario;
        for (Function<Scenario, Scenario> simplification : simplifications) {
            smallest = attempt(smallest, simplification);
        }
        return smallest;
    }

    /** Tries to move each action to half of its start time. */
    private Scenario withEarlierSteps(Scenario scenario) {
        Scenario smallest = scenario;
        for (int i = 0; i < smallest.steps().size(); i++) {
            int index = i;
            smallest = attempt(smallest, s -> {
                List<Scenario.Step> steps = new ArrayList<>(s.steps());
                Scenario.Step step = steps.get(index);
                steps.set(index, new Scenario.Step(halved(step.at()), step.action()));
                return s.toBuilder().steps(steps).build();
            });
        }
        return smallest;
    }

    private static Duration halved(Duration duration) {
        return Duration.ofMillis(duration.toMillis() / 2);
    }

    private Scenario attempt(Scenario scenario, Function<Scenario, Scenario> simplification) {
        if (runs >= MAX_RUNS) {
            return scenario;
        }
        Scenario candidate;
        try {
            candidate =
                    simplification.apply(scenario).toBuilder().asLongAsNeeded().build();
        } catch (ScenarioException e) {
            return scenario;
        }
        if (candidate.equals(scenario) || cannotConverge(candidate)) {
            return scenario;
        }
        runs++;
        RunResult result = Simulation.run(candidate);
        return !result.passed() && result.violations().get(0).law().equals(law) ? candidate : scenario;
    }

    /**
     * Convergence can be expected only after the faults have ended. A permanent partition would be a trivial failure.
     */
    private static boolean cannotConverge(Scenario candidate) {
        return candidate.expectations().stream().anyMatch(Expectation.Converged.class::isInstance)
                && UnhealedFaultDetector.areIn(candidate);
    }
}

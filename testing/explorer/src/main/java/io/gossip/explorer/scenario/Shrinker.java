/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Makes a failing scenario smaller: it removes ever shorter runs of steps, then the settings, and then halves the durations. */
public final class Shrinker {
    private final Predicate<Scenario> fails;
    private Scenario smallest;
    private int attemptsLeft;

    private Shrinker(Scenario failing, Predicate<Scenario> fails, int maxAttempts) {
        this.smallest = failing;
        this.fails = fails;
        this.attemptsLeft = maxAttempts;
    }

    /** {@return the smallest scenario that was found to fail, within a number of attempts} */
    public static Scenario shrink(Scenario failing, Predicate<Scenario> fails, int maxAttempts) {
        Shrinker shrinker = new Shrinker(failing, fails, maxAttempts);
        for (int length = failing.steps().size() / 2; length > 1; length /= 2) {
            shrinker.removeRuns(length);
        }
        int before;
        do {
            before = shrinker.smallest.steps().size();
            shrinker.removeRuns(1);
        } while (shrinker.smallest.steps().size() < before);
        failing.traits().stream()
                .filter(trait -> trait != Trait.ORDINARY && trait != Trait.LATE_SPARES && trait != Trait.VERTICLES)
                .forEach(trait -> shrinker.accepts(shrinker.smallest.without(trait)));
        shrinker.halveDurations();
        return shrinker.smallest;
    }

    // From the end, because removing a late step leaves the run up to that step exactly as it was.
    private void removeRuns(int length) {
        for (int end = smallest.steps().size(); end > 0; end -= length) {
            List<Step> steps = new ArrayList<>(smallest.steps());
            steps.subList(Math.max(0, end - length), end).clear();
            accepts(steps);
        }
    }

    private void halveDurations() {
        for (int index = smallest.steps().size() - 1; index >= 0; ) {
            List<Step> steps = new ArrayList<>(smallest.steps());
            Step step = steps.get(index);
            steps.set(index, new Step(step.action(), step.target(), step.amount(), step.millis() / 2));
            if (step.millis() < 2_000 || !accepts(steps)) {
                index--;
            }
        }
    }

    private boolean accepts(List<Step> steps) {
        return accepts(smallest.withSteps(steps));
    }

    private boolean accepts(Scenario candidate) {
        if (attemptsLeft-- <= 0 || !fails.test(candidate)) {
            return false;
        }
        smallest = candidate;
        return true;
    }
}

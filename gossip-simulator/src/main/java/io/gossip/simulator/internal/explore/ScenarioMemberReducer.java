/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.explore;

import io.gossip.simulator.scenario.Action;
import io.gossip.simulator.scenario.Expectation;
import io.gossip.simulator.scenario.MemberSet;
import io.gossip.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reduces a scenario to its first members, for shrinking. */
final class ScenarioMemberReducer {
    private final int max;

    private ScenarioMemberReducer(int max) {
        this.max = max;
    }

    static Scenario of(Scenario scenario, int max) {
        ScenarioMemberReducer fewer = new ScenarioMemberReducer(max);
        List<Scenario.Step> steps = new ArrayList<>();
        for (Scenario.Step step : scenario.steps()) {
            Action action = fewer.action(step.action());
            if (action != null) {
                steps.add(new Scenario.Step(step.at(), action));
            }
        }
        List<Expectation> untouched = scenario.expectations().stream()
                .filter(e -> !(e instanceof Expectation.Sees) && !(e instanceof Expectation.Reads))
                .toList();
        return scenario.toBuilder()
                .members(max)
                .seedNodes(scenario.seedNodes().upTo(max))
                .rustLike(scenario.engine().rustLike().upTo(max))
                .steps(steps)
                .expectations(untouched)
                .build();
    }

    private @Nullable Action action(Action action) {
        return switch (action) {
            case Action.Write a -> of(a.who(), who -> new Action.Write(who, a.key(), a.value(), a.limited()));
            case Action.Delete a -> of(a.who(), who -> new Action.Delete(who, a.key()));
            case Action.Await a -> of(a.who(), who -> new Action.Await(who, a.forHow()));
            case Action.Crash a -> of(a.who(), Action.Crash::new);
            case Action.Restart a -> of(a.who(), who -> new Action.Restart(who, a.sameGeneration()));
            case Action.Leave a -> of(a.who(), Action.Leave::new);
            case Action.Pause a -> of(a.who(), who -> new Action.Pause(who, a.forHow()));
            case Action.Drift a -> of(a.who(), who -> new Action.Drift(who, a.factor()));
            case Action.Jump a -> of(a.who(), who -> new Action.Jump(who, a.by()));
            case Action.WallJump a -> of(a.who(), who -> new Action.WallJump(who, a.by()));
            case Action.Slow a -> of(a.who(), who -> new Action.Slow(who, a.perSecond(), a.queue()));
            case Action.Forget a -> of(a.who(), Action.Forget::new);
            case Action.Link a -> {
                MemberSet to = a.to().upTo(max);
                yield to.ranges().isEmpty() ? null : of(a.from(), from -> new Action.Link(from, to, a.loss()));
            }
            case Action.Partition a ->
                new Action.Partition(a.groups().stream().map(g -> g.upTo(max)).toList());
            case Action.Churn a ->
                new Action.Churn(a.perSecond(), a.forHow(), a.spared().upTo(max));
            case Action.Writes _, Action.Network _, Action.Heal _, Action.Hostile _ -> action;
        };
    }

    private @Nullable Action of(MemberSet who, Function<MemberSet, Action> make) {
        MemberSet rest = who.upTo(max);
        return rest.ranges().isEmpty() ? null : make.apply(rest);
    }
}

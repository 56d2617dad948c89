/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.explore;

import io.gossip.simulator.scenario.Action;
import io.gossip.simulator.scenario.NetworkSettings.Change;
import io.gossip.simulator.scenario.NetworkSettings.Loss;
import io.gossip.simulator.scenario.Scenario;

/** Detects faults that last until the end of a scenario, in which case convergence cannot be expected. */
final class UnhealedFaultDetector {
    private UnhealedFaultDetector() {}

    static boolean areIn(Scenario scenario) {
        boolean partitioned = false;
        boolean slow = false;
        boolean lossy = !scenario.network().loss().equals(new Loss.Uniform(0));
        boolean firstDown = false;
        for (Scenario.Step step : scenario.steps()) {
            Action action = step.action();
            switch (action) {
                case Action.Partition _, Action.Link _ -> partitioned = true;
                case Action.Heal _ -> partitioned = false;
                case Action.Slow s -> slow = s.perSecond() > 0;
                case Action.Network n
                when n.change() instanceof Change.ToLoss loss ->
                    lossy = !loss.loss().equals(new Loss.Uniform(0));
                case Action.Crash c -> firstDown |= isFirst(c.who().numbers());
                case Action.Leave l -> firstDown |= isFirst(l.who().numbers());
                case Action.Restart r when isFirst(r.who().numbers()) -> firstDown = false;
                case Action.Write _,
                        Action.Delete _,
                        Action.Writes _,
                        Action.Await _,
                        Action.Network _,
                        Action.Restart _,
                        Action.Pause _,
                        Action.Drift _,
                        Action.Jump _,
                        Action.WallJump _,
                        Action.Forget _,
                        Action.Churn _,
                        Action.Hostile _ -> {}
            }
        }
        return partitioned || slow || lossy || firstDown;
    }

    private static boolean isFirst(int[] numbers) {
        return numbers.length > 0 && numbers[0] == 1;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Step;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the member that a step aims at. */
final class Roles {
    private Roles() {}

    /** {@return one step for each member that a step aims at} */
    static List<Step> expand(Step step, Cluster cluster, History history) {
        return step.target() == Scenario.EVERYONE
                ? cluster.running().stream()
                        .map(each -> new Step(step.action(), each.life().member, step.amount(), step.millis()))
                        .toList()
                : List.of(resolve(step, cluster, history));
    }

    /** {@return the step with a member's number instead of a role} If nobody has the role, it is the first member that runs. */
    private static Step resolve(Step step, Cluster cluster, History history) {
        Stream<Life> candidates = switch (step.target()) {
            case Scenario.LEADER ->
                cluster.running().stream().filter(Application::wasLeader).map(Application::life);
            case Scenario.HOLDER -> holders(history, Application.LOCK);
            case Scenario.SINGLETON -> holders(history, Application.SINGLETON);
            case Scenario.BYSTANDER ->
                cluster.serving().stream()
                        .map(Application::life)
                        .filter(life -> history.holds.stream()
                                .noneMatch(hold -> hold.life.equals(life) && hold.to() == History.NEVER));
            case Scenario.CRASHED ->
                history.dataLives().stream()
                        .filter(life -> life.ending == Life.Ending.CRASHED)
                        .sorted(Comparator.comparingDouble(life -> life.ended));
            default -> null;
        };
        if (candidates == null) {
            return step;
        }
        int member = candidates
                .reduce((earlier, later) -> later)
                .or(() -> cluster.running().stream().map(Application::life).findFirst())
                .map(life -> life.member)
                .orElse(1);
        return new Step(step.action(), member, step.amount(), step.millis());
    }

    private static Stream<Life> holders(History history, String prefix) {
        return history.holds.stream()
                .filter(hold -> hold.name.startsWith(prefix) && hold.life.ended == History.NEVER)
                .map(hold -> hold.life);
    }
}

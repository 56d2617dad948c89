/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;

/** Pauses a process again and again. Each pause is recorded, so that only the time in which it did not run counts as frozen. */
record Starvation(
        Simulation simulation,
        Cluster cluster,
        History history,
        Member member,
        Disturbance whole,
        SplittableRandom random) {
    static void begin(Simulation simulation, Cluster cluster, History history, Member member, Step step) {
        Disturbance whole = new Disturbance(step, cluster.addresses(step), cluster.now());
        history.disturbances.add(whole);
        new Starvation(
                        simulation,
                        cluster,
                        history,
                        member,
                        whole,
                        simulation.random("starvation " + history.disturbances.size()))
                .pause();
    }

    private void pause() {
        long millis = Math.min(random.nextLong(whole.step().amount()) + 1, (long) (whole.to() - cluster.now()));
        if (millis > 0 && !member.hasEnded()) {
            Disturbance pause = new Disturbance(
                    new Step(Action.PAUSE, whole.step().target(), 0, millis),
                    Set.of(member.host().address()),
                    cluster.now());
            pause.isPartOfStarvation = true;
            history.disturbances.add(pause);
            member.pause().endAfter(Duration.ofMillis(millis));
            simulation.after(Duration.ofMillis(millis + random.nextLong(20, 100)), this::pause);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Probe;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows that the steps of the random search do what they say. */
@Tag("slow")
class OrdinaryScenarioTest {
    private static final Scenario STARTED = Scenario.of(1, 3, Seeds.NAME)
            .with(Trait.ORDINARY)
            .with(Trait.FULL_WORKLOAD)
            .startAll()
            .sleep(9_800);

    @Test
    void clientsAndStopsWaitForAMemberThatFailsReadiness() {
        History history = passes(STARTED.stallNode(1, 10_000).sleep(5_000).closeNode(2), Checker.HEALTH_DOWN)
                .history();

        Disturbance stall = history.disturbances.get(0);
        assertThat(history.lives.get(1).leaving).isBetween(stall.to(), history.ended);
        assertThat(history.operations)
                .filteredOn(call -> call.invoked > stall.from() + 5_000 && call.invoked < stall.to())
                .extracting(call -> call.life.member)
                .containsOnly(2, 3);
        assertThat(history.probes).anyMatch(Probe::isClosed);
    }

    @Test
    void faultsDoNotOverlapAndOnlyOneMemberIsMissing() {
        Outcome outcome = Runner.run(STARTED.resetConnection(1, 0)
                .split(2, 500)
                .kill(Scenario.LEADER)
                .stop(1)
                .stop(2)
                .isolate(3, 500));

        List<Disturbance> faults = passes(outcome, Checker.QUORUM).history().disturbances;
        assertThat(faults).hasSize(2);
        assertThat(faults.get(1).from()).isGreaterThan(faults.get(0).to());
        assertThat(outcome.fired()).containsKey(Action.KILL).doesNotContainKey(Action.STOP);
    }

    @Test
    void fullMapsRejectWritesAndAGrownLogGivesNewVotersASnapshot() {
        Outcome outcome =
                passes(STARTED.with(Trait.SMALL_LIMITS).exhaust(1).growLog(2).restart(3), Checker.LIMITS);

        assertThat(outcome.fired()).containsKeys(Action.EXHAUST, Action.GROW_LOG);
        assertThat(outcome.history().lives).hasSize(4).allMatch(life -> life.hasSnapshot);
    }
}

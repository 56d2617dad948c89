/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.VoterChangeObserver.Moment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulation calls an operator for the known limit of rejecting firewalls, and for no other loss of the quorum. */
class VoterChangeObserverTest extends SimulatedGroupTestBase {
    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
    void aLeaderIsStrandedOnlyIfAVoterEndsDuringTheRemovalOfARunningOne(
            boolean isRunning, boolean endsSecond, boolean isStranded) {
        List<Machine> others = start(1, settings(3), 3);
        Machine leader = world.leader();
        others.remove(leader);
        increment(leader);
        world.run(1_000);
        VoterChangeObserver observer = new VoterChangeObserver(world, (moment, sender) -> {
            if (moment == Moment.REMOVAL) {
                world.dropMessagesFrom(others.get(1));
            }
        });
        world.beforeSend(observer::sent);

        if (isRunning) {
            world.partitionAndReject(List.of(others.get(0)));
        } else {
            world.kill(others.get(0));
        }
        world.run(3_000);
        if (endsSecond) {
            world.kill(others.get(1));
        }

        assertThat(observer.isQuorum(List.of(leader, others.get(0))))
                .as("a pending removal")
                .isFalse();
        assertThat(observer.strandedVoter()).isEqualTo(Optional.of(leader).filter(machine -> isStranded));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFollowerIsStrandedOnlyIfTheLeaderEndsBeforeTheRemovedVoterIsBack(boolean isBack) {
        List<Machine> others = start(1, settings(3), 3);
        Machine leader = world.leader();
        others.remove(leader);
        VoterChangeObserver observer = new VoterChangeObserver(world, (moment, sender) -> {});
        world.beforeSend(observer::sent);
        world.partitionAndReject(List.of(others.get(0)));
        world.runUntil(() -> others.get(1).member.view().voters().size() == 2, 10_000);
        increment(leader);
        if (isBack) {
            world.heal();
            awaitVoters(3);
            increment(leader);
            world.kill(others.get(0));
        }

        world.kill(leader);

        assertThat(observer.strandedVoter())
                .isEqualTo(Optional.of(others.get(1)).filter(machine -> !isBack));
    }
}

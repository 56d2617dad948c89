/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VoterSpreadScorerTest extends SimulatedGroupTestBase {
    private static final List<String> ZONES = List.of("a", "b", "c");

    private List<Character> zonesOfVoters() {
        return voters().stream().map(voter -> voter.name.charAt(0)).toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9})
    void survivesTheLossOfAZoneRightAfterTheBootstrap(long randomSeed) {
        world = new SimulatedWorld(randomSeed, settings(6));
        ZONES.forEach(zone -> List.of("1", "2").forEach(number -> world.start(zone + number, zone)));
        awaitVoters(3);
        increment(world.leader());

        String lost = ZONES.get((int) (randomSeed % 3));
        world.machines().stream()
                .filter(machine -> machine.name.startsWith(lost))
                .forEach(world::kill);

        assertThat(increment(world.machines().get(0))).isEqualTo(2);
    }

    @Test
    void movesVotersToZonesThatAppearLaterAndStopsWarning() {
        world = new SimulatedWorld(1, settings(3));
        List.of("a1", "a2", "a3").forEach(name -> world.start(name, "a"));
        awaitVoters(3);
        assertThat(world.leader().member.warnings()).singleElement().asString().contains("zone a holds a quorum");

        world.start("b1", "b");
        world.start("c1", "c");
        world.run(3_000);
        assertThat(zonesOfVoters()).as("the new members are not stable yet").containsOnly('a');
        world.run(5_000);

        assertThat(zonesOfVoters()).containsExactlyInAnyOrder('a', 'b', 'c');
        assertThat(world.leader().member.warnings()).isEmpty();
        List<Machine> settled = voters();
        world.run(60_000);
        assertThat(voters()).isEqualTo(settled);
    }

    @Test
    void spreadsOverHostsWithinAZone() {
        world = new SimulatedWorld(1, settings(3));
        List.of("x1", "x2", "x3", "y1", "y2", "z1")
                .forEach(name -> world.start(name, "", name.substring(0, 1), settings(6)));

        world.run(15_000);

        assertThat(zonesOfVoters()).containsExactlyInAnyOrder('x', 'y', 'z');
    }
}

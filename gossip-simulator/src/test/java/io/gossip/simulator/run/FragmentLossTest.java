/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossip.simulator.internal.catalogue.Catalogue;
import io.gossip.simulator.scenario.MemberSet;
import io.gossip.simulator.scenario.NetworkSettings.Loss;
import io.gossip.simulator.scenario.Scenario;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the loss of single IP fragments in the simulated network. */
class FragmentLossTest {
    @ParameterizedTest
    @CsvSource({"1500, 0, 1", "1500, 1472, 1", "1500, 1473, 2", "1500, 65507, 45", "1450, 1422, 1", "1450, 2847, 3"})
    void countsFragmentsAsIpv4Does(int mtu, int datagramBytes, int fragments) {
        assertThat(new Loss.PerFragment(0, mtu).fragments(datagramBytes)).isEqualTo(fragments);
    }

    @ParameterizedTest
    @CsvSource({"1472, 0.98", "65507, 0.40"})
    void losesADatagramWithAnyOfItsFragments(int datagramBytes, double share) {
        Scenario scenario = Scenario.parse("scenario lossy\nnetwork loss per-fragment 2% mtu 1500");
        NetworkFaultModel network = new NetworkFaultModel(
                new SimulatedMember[3], scenario.network(), scenario.engine().regions(), new SplittableRandom(1));

        double arrived = IntStream.range(0, 20_000)
                .map(i -> network.copies(1, 2, datagramBytes))
                .average()
                .orElseThrow();

        assertThat(arrived).isCloseTo(share, within(0.015));
    }

    @ParameterizedTest
    @ValueSource(strings = {"fragment-loss", "fragments-dropped"})
    void membersThatDoNotAdaptFailTheScenario(String name) {
        Scenario scenario = Catalogue.read(name);
        Scenario rustLike = scenario.toBuilder()
                .rustLike(MemberSet.range(1, scenario.members()))
                .build();

        assertThat(Simulation.run(rustLike).violations()).isNotEmpty();
    }
}

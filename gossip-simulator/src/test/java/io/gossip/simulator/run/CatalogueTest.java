/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.report.SummaryText;
import io.gossip.simulator.scenario.Catalogue;
import io.gossip.simulator.scenario.Scenario;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every scenario of the catalogue as written and with the defaults of a node. {@code -Dgossip.randomSeed=N} selects another
 * random seed.
 */
class CatalogueTest {
    private static final int LARGE = 300;

    static Stream<String> fast() {
        return Catalogue.names().stream().filter(name -> Catalogue.read(name).members() < LARGE);
    }

    static Stream<String> slow() {
        return Catalogue.names().stream().filter(name -> Catalogue.read(name).members() >= LARGE);
    }

    @ParameterizedTest
    @MethodSource("fast")
    void everyLawHolds(String name) {
        run(Catalogue.read(name), "");
    }

    @ParameterizedTest
    @MethodSource("fast")
    void everyLawHoldsWithNodeDefaults(String name) {
        run(Catalogue.read(name).withNodeDefaults(), " --node-defaults");
    }

    @Tag("simulation")
    @ParameterizedTest
    @MethodSource("slow")
    void everyLawHoldsAmongHundreds(String name) {
        run(Catalogue.read(name), "");
    }

    @Tag("simulation")
    @ParameterizedTest
    @MethodSource("slow")
    void everyLawHoldsAmongHundredsWithNodeDefaults(String name) {
        run(Catalogue.read(name).withNodeDefaults(), " --node-defaults");
    }

    @Test
    void lifeLineReportsAProcessThatIsRestartedAtOnce() {
        // Nobody hears the new process, and the silence of the old one would take seconds to notice.
        Scenario restart = Scenario.parse("""
                scenario restart
                members 4
                duration 21s
                at 20s link 4 -> 1-3 loss 100%
                at 20s restart 4 new
                """);

        assertThat(Simulation.run(restart).detectionSeconds()).isEmpty();
        assertThat(Simulation.run(restart.withNodeDefaults()).detectionSeconds())
                .hasSize(3);
    }

    private static void run(Scenario scenario, String replayOptions) {
        Long seed = Long.getLong("gossip.randomSeed");
        RunResult result = Simulation.run(
                seed == null ? scenario : scenario.toBuilder().randomSeed(seed).build());
        System.out.println(SummaryText.oneLine(result));
        assertThat(result.violations())
                .as(
                        "replay: gossip simulate %s --random-seed %d%s",
                        scenario.name(), result.scenario().randomSeed(), replayOptions)
                .isEmpty();
    }

    @Test
    void everyScenarioHasItsOwnNameAndSaysWhatItProves() {
        assertThat(Catalogue.names()).hasSizeGreaterThanOrEqualTo(25).doesNotHaveDuplicates();
        for (String name : Catalogue.names()) {
            assertThat(Catalogue.read(name).name()).isEqualTo(name);
            assertThat(Catalogue.read(name).about()).as(name).isNotEmpty();
        }
    }
}

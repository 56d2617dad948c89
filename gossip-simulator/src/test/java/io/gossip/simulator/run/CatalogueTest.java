/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.internal.catalogue.Catalogue;
import io.gossip.simulator.internal.report.SummaryText;
import io.gossip.simulator.scenario.Scenario;
import java.util.List;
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

    /** A sample that runs in every build: a crash, a partition, a restart, clock faults, eviction and an attack. */
    private static final List<String> QUICK = List.of(
            "crash-is-noticed",
            "leave",
            "partition-longer-than-tombstones",
            "restart-with-same-generation",
            "clock-jumps",
            "evicted-member-returns",
            "lies-in-members-names");

    static List<String> quick() {
        return QUICK;
    }

    static Stream<String> small() {
        return Catalogue.names().stream()
                .filter(name -> Catalogue.read(name).members() < LARGE && !QUICK.contains(name));
    }

    static Stream<String> large() {
        return Catalogue.names().stream().filter(name -> Catalogue.read(name).members() >= LARGE);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("small")
    @Tag("long")
    void invariantsHold(String name) {
        run(Catalogue.read(name), "");
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("small")
    void invariantsHoldWithNodeDefaults(String name) {
        run(Catalogue.read(name).withNodeDefaults(), " --node-defaults");
    }

    @Tag("simulation")
    @ParameterizedTest
    @MethodSource("large")
    void invariantsHoldInLargeClusters(String name) {
        run(Catalogue.read(name), "");
    }

    @Tag("simulation")
    @ParameterizedTest
    @MethodSource("large")
    void invariantsHoldInLargeClustersWithNodeDefaults(String name) {
        run(Catalogue.read(name).withNodeDefaults(), " --node-defaults");
    }

    @ParameterizedTest
    @MethodSource("quick")
    void invariantsHoldInASampleOfScenarios(String name) {
        run(Catalogue.read(name), "");
        run(Catalogue.read(name).withNodeDefaults(), " --node-defaults");
    }

    @Test
    void lifeLineReportsAProcessThatIsRestartedAtOnce() {
        // The datagrams of the new process are lost, and the failure detector would need seconds to notice the old one.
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
    void everyScenarioHasAUniqueNameADescriptionAndNoWholeRunWaiver() {
        assertThat(Catalogue.names()).hasSizeGreaterThanOrEqualTo(25).doesNotHaveDuplicates();
        for (String name : Catalogue.names()) {
            assertThat(Catalogue.read(name).name()).isEqualTo(name);
            assertThat(Catalogue.read(name).about()).as(name).isNotEmpty();
            assertThat(Catalogue.read(name).excused())
                    .as("whole-run waivers of %s", name)
                    .isEmpty();
        }
    }
}

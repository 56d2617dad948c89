/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.internal.catalogue.Catalogue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the text form matches the builder, and that errors are reported clearly. */
class ScenarioTextTest {
    @Test
    void textAndBuilderProduceEqualScenarios() {
        Scenario built = Scenario.builder("both")
                .about("text and builder say the same")
                .members(5)
                .interval(Duration.ofMillis(100))
                .protocol(ProtocolVersion.V1)
                .network(new NetworkSettings.Change.ToLoss(new NetworkSettings.Loss.Uniform(0.05)))
                .at(Duration.ofSeconds(5), new Action.Partition(List.of(MemberSet.range(1, 3), MemberSet.range(4, 5))))
                .at(Duration.ofSeconds(6), new Action.Write(MemberSet.of(1), "color", "red", false))
                .at(Duration.ofSeconds(20), new Action.Heal())
                .expect(new Expectation.Converged(Duration.ofSeconds(20)))
                .build();

        Scenario read = Scenario.parse("""
                # a comment
                scenario both
                about text and builder say the same
                members 5
                protocol v1      # another
                interval 100ms
                network loss 5%
                at 20s heal
                at 5s partition 1-3 | 4-5
                at 6s write 1 color red
                expect converged within 20s
                """);

        assertThat(read).isEqualTo(built);
        assertThat(Scenario.parse(read.toString())).isEqualTo(read);
    }

    @Test
    void catalogueScenariosRoundTripThroughText() {
        for (String name : Catalogue.names()) {
            Scenario scenario = Catalogue.read(name);
            assertThat(Scenario.parse(scenario.toString())).as(name).isEqualTo(scenario);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "members 5; line 1: expected 'scenario NAME' first, got 'members'",
                "scenario; line 1: expected a name, got the end of the line",
                "scenario a|membres 5; line 2: expected about, members, seed-nodes",
                "scenario a|older 2-3; line 2: 'older' no longer exists. For members without eager push and V2, use 'rust-like'",
                "scenario a|members five; line 2: expected a whole number from 1 to 100000, got 'five'",
                "scenario a|interval 10; line 2: expected a duration like 100ms, 1.5s or 2m, got '10'",
                "scenario a|at 5s explode 3; line 2: expected write, write-ttl, delete",
                "scenario a|at 5s pause 3 during 2s; line 2: expected 'for', got 'during'",
                "scenario a|at 5s crash 3 now; line 2: expected the end of the line, got 'now'",
                "scenario a|at 5s crash x; line 2: expected members like 3 or 1-3,7, got 'x'",
                "scenario a|network loss 120%; line 2: expected a percentage from 0% to 100%, got '120%'",
                "scenario a|members 3|members 5; line 3: 'members' repeats the setting on line 2",
                "scenario a|network loss 5%|interval 1s|network loss 6%; line 4: 'network' repeats the setting on line 2",
                "scenario a|duration 5s|at-most 6s; line 3: 'at-most' repeats the setting on line 2",
                "scenario a|at 2s write 1 gossip:x y; line 2: ",
                "scenario a|at 2s delete 1 gossip:x; line 2: ",
                "scenario a|at 2s write 1 k x*60000; line 2: ",
                "scenario a|keys 1 of 60000; line 2: ",
                "scenario a|interval 0s; line 2: gossip interval must be between",
                "scenario a|detector 0 5s; line 2: phi threshold must be above 0",
                "scenario a|at 999999999h heal; line 2: expected a duration of at most 100000h, got '999999999h'",
                "scenario a|at -1s heal; line 2: expected a duration that is not negative, got '-1s'",
                "scenario a|members 3|at 5s crash 4; member 4 does not exist, because the scenario has members 1 to 3",
                "scenario a|excuse total where-affected; line 2: 'total' cannot be waived with 'where-affected'",
                "scenario a|excuse own-state somewhere; line 2: expected 'where-affected', got 'somewhere'",
                "scenario a|duration 3s|at 5s crash 1; the last action ends at 5s, after the duration of 3s",
                "scenario a|duration 3s|expect converged within 4s; expected a duration of at least 4s",
            })
    void reportsAnErrorWithItsLine(String text, String message) {
        assertThatThrownBy(() -> Scenario.parse(text.replace('|', '\n')))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void treatsUnicodeSpacesAndByteOrderMarksAsWhiteSpace() {
        Scenario plain = Scenario.parse("scenario a\nabout x y\nnetwork loss 5%\nnetwork latency 2ms\n");

        assertThat(
                        Scenario.parse(
                                "\uFEFFscenario\u00a0a \r\n\r\n\tabout x\u2003y\t# z\r\nnetwork\u00a0loss 5%\r\nnetwork latency 2ms"))
                .isEqualTo(plain);
    }

    @Test
    void durationsMayHaveSeveralParts() {
        assertThat(Scenario.parse("scenario a\nduration 1h30m\ngrace 10m0s 1d"))
                .isEqualTo(Scenario.parse("scenario a\nduration 90m\ngrace 10m 24h"));
    }

    @Test
    void mergesAndSortsMemberRanges() {
        assertThat(MemberSet.parse("7,1-3,4")).hasToString("1-4,7");
        assertThat(MemberSet.parse("none").numbers()).isEmpty();
    }

    @Test
    void anEngineOptionReachesTheConfigurationAndIsPrinted() {
        NodeIdentity self = new NodeIdentity("n1", 1, GossipAddress.parse("10.0.0.1:7946"));
        Scenario scenario = Scenario.parse("scenario x\nquick-start off");

        assertThat(EngineSettings.DEFAULT.config(self).build().quickStart()).isTrue();
        assertThat(scenario.engine().config(self).build().quickStart()).isFalse();
        assertThat(Scenario.parse(ScenarioPrinter.of(scenario))).isEqualTo(scenario);
        assertThat(new ScenarioBuilder(scenario).build()).isEqualTo(scenario);
    }

    @Test
    void rejectsAnInvalidEngineOption() {
        for (String statement : List.of("quick-start", "quick-start maybe", "quick-start on off")) {
            assertThatThrownBy(() -> Scenario.parse("scenario x\n" + statement))
                    .isInstanceOf(ScenarioException.class)
                    .hasMessageStartingWith("line 2:");
        }
        assertThatThrownBy(
                        () -> Scenario.builder("x").option("slow-start", "on").build())
                .isInstanceOf(ScenarioException.class);
    }
}

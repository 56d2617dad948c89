/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.simulator.law.Violation;
import io.gossip.simulator.scenario.Scenario;
import io.gossip.simulator.scenario.ScenarioException;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces members under new ids and addresses, with the defaults of a node. The long tests print the figures of the sizing page. */
class RolloutTest {
    private static final int START_SECONDS = 30;
    private static final String EXACT = "expecting exact-events idle-traffic";

    private static Scenario scenario(int members, String... lines) {
        return Scenario.parse("scenario rollout\nmembers " + members
                        + "\nseed-nodes 1-3\nnode-id-bytes 41\nkeys 5 of 20\n" + String.join("\n", lines))
                .withNodeDefaults();
    }

    /** {@return the traffic during the rollout, as a multiple of the idle traffic} */
    private static double replace(int members, int replaced, int seconds, String checks, String setting) {
        RunResult result = Simulation.run(scenario(
                members,
                "rollout 1-" + replaced + " at " + START_SECONDS + "s for " + seconds + "s " + checks,
                "expect no-false-deaths",
                "expect converged within 40s",
                setting));
        double idle = bytes(result, START_SECONDS - 10, START_SECONDS);
        double rolling = bytes(result, START_SECONDS, START_SECONDS + seconds);
        System.out.printf(
                Locale.ROOT,
                "%d of %d members in %d s, %s: %.0f B per member and second, %.0f when idle%n",
                replaced,
                members,
                seconds,
                setting,
                rolling,
                idle);
        assertThat(result.violations()).as("%s", result.scenario()).isEmpty();
        return rolling / idle;
    }

    private static double bytes(RunResult result, int fromSecond, int toSecond) {
        return result.series().bytesPerMemberSecond().subList(fromSecond, toSecond).stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }

    @Test
    @Tag("slow")
    void eventsAreExactAndTrafficReturns() {
        assertThat(replace(40, 24, 15, EXACT, "random-seed 1")).isLessThan(15);
    }

    @Test
    @Tag("slow")
    void oneRestartCausesNoFalseDeathWhereFragmentsAreDropped() {
        Scenario restart = scenario(
                40,
                "duration 55s",
                "at 20s network datagram-limit 1372",
                "at 22s leave 40",
                "at 25s restart 40 new",
                "expect no-false-deaths",
                "expect converged within 30s");

        assertThat(Simulation.run(restart).violations()).isEmpty();
    }

    @ParameterizedTest
    @Tag("simulation")
    @Tag("long")
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void hundredAreReplacedInAMinute(int seed) {
        assertThat(replace(100, 100, 60, EXACT, "random-seed " + seed)).isLessThan(8);
    }

    @ParameterizedTest
    @Tag("simulation")
    @Tag("long")
    @ValueSource(strings = {"at 20s network datagram-limit 1372", "limits 1232 10000", "network loss 5%"})
    void badNetworkCausesNoFalseDeath(String setting) {
        replace(100, 100, 60, "", setting);
    }

    @ParameterizedTest
    @Tag("simulation")
    @Tag("long")
    @ValueSource(strings = {"regions 1-33 | 34-66 latency 50ms", "fanout 1"})
    void slowerSpreadingKeepsEventsExact(String setting) {
        replace(100, 100, 60, EXACT, setting);
    }

    @ParameterizedTest
    @Tag("simulation")
    @Tag("long")
    @CsvSource({"300, 300, 120", "1000, 100, 40"})
    void largeClustersReportNoFalseEvent(int members, int replaced, int seconds) {
        replace(members, replaced, seconds, EXACT, "random-seed 1");
    }

    @ParameterizedTest
    @CsvSource({
        "at 15s crash 4, exact-events",
        "at 1s crash 1-3, exact-events",
        "at 50s writes 20/s for 10s keys 5, idle-traffic"
    })
    void checksNoticeWhatTheyForbid(String action, String invariant) {
        RunResult result = Simulation.run(scenario(4, "rollout 4 at 20s for 1s expecting " + invariant, action));

        assertThat(result.violations()).extracting(Violation::law).contains(invariant);
    }

    @Test
    void regionsDelayOnlyTheDatagramsBetweenThem() {
        RunResult result = Simulation.run(scenario(
                4,
                "regions 1-2 | 3-4 latency 200ms",
                "at 10s write 1 k v",
                "at 10s expect 2 reads 1 k value v within 10ms",
                "at 10190ms expect 3-4 reads 1 k nothing within 0ms",
                "at 10s expect 3-4 reads 1 k value v within 210ms"));

        assertThat(result.violations()).isEmpty();
    }

    @Test
    void statementsSurvivePrinting() {
        Scenario scenario = scenario(4, "regions 1 | 2 latency 5ms", "rollout 1-4 at 20s for 4s " + EXACT);

        assertThat(Scenario.parse(scenario.toString())).isEqualTo(scenario);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rollout 5 at 1s for 1s",
                "rollout 1 at 1s for 1s expecting idle-traffic",
                "rollout 1 at 1s for 1s expecting luck",
                "rollout 1 at 1s for 9s\nduration 5s",
                "regions 1 | 5 latency 1ms",
                "regions 1 | 2"
            })
    void invalidStatementsAreRejected(String statement) {
        assertThatThrownBy(() -> scenario(4, statement)).isInstanceOf(ScenarioException.class);
    }
}

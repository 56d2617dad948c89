/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    private static final List<Scenario> RANDOM =
            LongStream.range(0, 500).mapToObj(RandomScenario::of).toList();

    private static final Map<String, Integer> ROLES = Map.of(
            "LEADER",
            Scenario.LEADER,
            "HOLDER",
            Scenario.HOLDER,
            "SINGLETON",
            Scenario.SINGLETON,
            "CRASHED",
            Scenario.CRASHED,
            "BYSTANDER",
            Scenario.BYSTANDER,
            "EVERYONE",
            Scenario.EVERYONE);

    private static Set<Action> actions(Scenario scenario) {
        return scenario.steps().stream().map(Step::action).collect(Collectors.toSet());
    }

    @Test
    void randomScenariosUseEveryActionButEachOnlySome() {
        assertThat(RANDOM.stream().flatMap(scenario -> actions(scenario).stream()))
                .contains(Action.values());
        assertThat(RANDOM.stream().map(ScenarioTest::actions).distinct().count())
                .isGreaterThan(RANDOM.size() / 2);
    }

    @Test
    void halfOfTheHarshScenariosLastAMinuteAndSomeFaultsOutlastATombstone() {
        assertThat(LongStream.range(0, 1_000).mapToObj(index -> RandomScenario.of(2 * index + 1)))
                .filteredOn(scenario -> scenario.steps().stream()
                                .filter(step -> step.action() == Action.SLEEP)
                                .mapToLong(Step::millis)
                                .sum()
                        >= 60_000)
                .hasSizeGreaterThan(500)
                .anyMatch(scenario -> scenario.steps().stream()
                        .anyMatch(step -> step.action() == Action.ISOLATE && step.millis() > 600_000));
    }

    @Test
    void halfOfTheScenariosAreOrdinaryAndAllSettingsAndSizesOccur() {
        assertThat(RANDOM).filteredOn(scenario -> scenario.has(Trait.ORDINARY)).hasSize(RANDOM.size() / 2);
        Stream<Scenario> large =
                LongStream.range(0, 17).mapToObj(index -> RandomScenario.of(Verticles.FIRST_SEED + index));
        assertThat(RANDOM).noneMatch(scenario -> scenario.has(Trait.VERTICLES));
        assertThat(Stream.concat(RANDOM.stream(), large).flatMap(scenario -> scenario.traits().stream()))
                .contains(Trait.values());
        assertThat(RANDOM.stream().map(Scenario::size)).contains(1, 2, 3, 8);
    }

    @Test
    void aQuarterOfEachKindOfScenarioIsOld() {
        assertThat(RANDOM.subList(0, 400).stream()
                        .collect(Collectors.groupingBy(
                                scenario -> List.of(scenario.has(Trait.ORDINARY), scenario.has(Trait.DISKS)),
                                Collectors.averagingInt(scenario -> scenario.has(Trait.OLD) ? 1 : 0)))
                        .values())
                .hasSize(4)
                .containsOnly(0.25);
    }

    @Test
    void anOrdinaryScenarioNeedsThreeMembersASeedNameAndShortFaults() {
        for (Scenario harsh : List.of(
                Scenario.of(1, 2, Seeds.NAME),
                Scenario.of(1, 3, Seeds.ALL),
                Scenario.of(1, 3, Seeds.NAME).pause(1, 100_001))) {
            assertThatIllegalArgumentException().isThrownBy(() -> harsh.with(Trait.ORDINARY));
        }
    }

    @Test
    void thePrintedCallsBuildTheSameScenario() throws ReflectiveOperationException {
        for (Scenario scenario : RANDOM.subList(0, 100)) {
            Object built = scenario.withSteps(List.of());
            for (String line : scenario.toString().lines().skip(1).toList()) {
                String[] words = line.strip().substring(1).split("[(,)] ?", 0);
                Method method = Stream.of(Scenario.class.getMethods())
                        .filter(candidate -> candidate.getName().equals(words[0]))
                        .findFirst()
                        .orElseThrow();
                built = method.invoke(
                        built,
                        Stream.of(words)
                                .skip(1)
                                .map(word -> ROLES.containsKey(word) ? ROLES.get(word) : Integer.valueOf(word))
                                .toArray());
            }
            assertThat(built).isEqualTo(scenario);
        }
    }

    @Test
    void shrinkingKeepsOnlyWhatTheFailureNeeds() {
        Scenario empty = Scenario.of(1, 3, Seeds.ALL);
        Scenario failing = empty.with(Trait.ZONES)
                .startAll()
                .sleep(9_000)
                .pause(2, 64_000)
                .restart(3)
                .kill(1)
                .isolate(3, 5_000);
        Predicate<Scenario> fails = scenario -> actions(scenario).contains(Action.KILL)
                && scenario.steps().stream().anyMatch(step -> step.action() == Action.PAUSE && step.millis() > 5_000);

        assertThat(Shrinker.shrink(failing, fails, 100))
                .isEqualTo(empty.pause(2, 8_000).kill(1));
        assertThat(Shrinker.shrink(failing, fails, 0)).isEqualTo(failing);
    }
}

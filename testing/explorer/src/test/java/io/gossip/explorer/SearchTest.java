/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.RandomScenario;
import io.gossip.explorer.scenario.Trait;
import io.gossip.explorer.scenario.Verticles;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SearchTest {
    private static Set<List<Boolean>> kinds(String firstSeed, String option) {
        return Search.parse(List.of("0", firstSeed, option, "--seeds=30"), 0)
                .orElseThrow()
                .seeds()
                .mapToObj(RandomScenario::of)
                .map(scenario -> List.of(scenario.has(Trait.VERTICLES), scenario.has(Trait.NO_MANAGER)))
                .collect(Collectors.toSet());
    }

    @Test
    void largeSeedsRunTheVerticlesWithAndWithoutAManager() {
        assertThat(kinds("1800000000000", "--harsh")).hasSize(3);
        assertThat(kinds("0", "--verticles")).containsOnly(List.of(true, true), List.of(true, false));
        assertThat(kinds("1800000000000", "--no-verticles")).containsOnly(List.of(false, false));
    }

    @Test
    void aSearchWithVerticlesCountsThemAndNeedsACaseForEachOfTheirCheckers() {
        Summary summary = new Summary();
        summary.add(new Report(1, 1, 1, Map.of(Summary.ALONE, 1L, "PROVIDERS", 1L), Map.of()));

        assertThat(summary.totals()).contains("1 with verticles");
        assertThat(summary.idleCheckers())
                .contains(Checker.LONG_POLLS, Checker.READY_POLLS)
                .doesNotContain(Checker.PROVIDERS, Checker.QUORUM);
    }

    @Test
    void withDefaultsEverySeedHasASecretAndNoOtherSettingThanADirectory() {
        assertThat(LongStream.range(Verticles.FIRST_SEED, Verticles.FIRST_SEED + 200))
                .allSatisfy(seed -> assertThat(RandomScenario.of(seed, true).traits())
                        .contains(Trait.SECRET)
                        .isSubsetOf(
                                Trait.SECRET,
                                Trait.DISKS,
                                Trait.ORDINARY,
                                Trait.LATE_SPARES,
                                Trait.ROLLING_REPAIR,
                                Trait.FULL_WORKLOAD,
                                Trait.VERTICLES,
                                Trait.NO_MANAGER));
    }

    @Test
    void aHarshSearchKeepsAllHarshSeedsAndTwoInElevenOrdinaryOnes() {
        Search search =
                Search.parse(List.of("0", "0", "--harsh", "--seeds=13"), 0).orElseThrow();

        assertThat(search.seeds().toArray()).containsExactly(0, 1, 3, 5, 7, 9, 11, 12, 13, 15, 17, 19, 21);
    }
}

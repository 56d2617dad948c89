/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.balancing;

import static io.gossip.benchmarks.balancing.Contestant.BALANCED;
import static io.gossip.benchmarks.balancing.Contestant.BALANCED_H2;
import static io.gossip.benchmarks.balancing.Contestant.NGINX;
import static io.gossip.benchmarks.balancing.Contestant.VERTX;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalancingTest {
    private static Outcome measure(String name, Contestant contestant) {
        Row row = Row.named(name);
        return Objects.requireNonNull(
                VirtualWorld.measure(row, List.of(contestant), row.seconds, 1).get(contestant));
    }

    /** In the overload, the providers work off what they got before the first timeout. Without a limit, 88 % fail. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "healthy-200ms, BALANCED, 0",
        "one-503, BALANCED, 1",
        "one-hangs, BALANCED_H2, 1",
        "trap-burst-after-hangs, BALANCED, 5",
        "trap-overload-ends, BALANCED, 83"
    })
    void theBalancedClientFailsFewRequests(String row, Contestant contestant, int percent) {
        Outcome outcome = measure(row, contestant);

        assertThat(outcome.failed()).isLessThanOrEqualTo(outcome.requests() * percent / 100);
    }

    @Tag("slow")
    @Test
    void aProviderThatHasRecoveredGetsItsShareAgain() {
        assertThat(measure("trap-one-recovers", BALANCED).sharePercent()).isBetween(25, 40);
    }

    @Tag("slow")
    @Test
    void aRequestThatHangsCountsAsFailed() {
        Outcome outcome = measure("lost-no-timeout", BALANCED);

        assertThat(outcome.hung()).isPositive().isLessThanOrEqualTo(outcome.failed());
    }

    @Test
    void theLastColumnComparesTheWorseProtocolWithTheBestControl() {
        Map<Contestant, Outcome> outcomes = new EnumMap<>(Contestant.class);
        Map.of(BALANCED, 10, BALANCED_H2, 30, VERTX, 500, NGINX, 5)
                .forEach((contestant, failed) -> outcomes.put(contestant, new Outcome(1_000, failed, 0, 20, 0)));

        assertThat(Table.line(Row.named("one-503"), outcomes)).endsWith("| 2.5 % |");
    }
}

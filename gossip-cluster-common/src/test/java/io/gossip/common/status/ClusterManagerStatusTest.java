/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterManagerStatusTest {
    private static ClusterManagerStatus status(List<Problem> problems, Map<Operation, Long> timeouts) {
        return new ClusterManagerStatus(problems, List.of(), 0, 1, List.of(), 0, timeouts);
    }

    @Test
    void isDownOnlyForProblemsOfThisMember() {
        Problem harmless = new Problem(Kind.ALONE, "alone");

        assertThat(Kind.values())
                .filteredOn(kind -> !status(List.of(harmless, new Problem(kind, "why")), Map.of())
                        .isUp())
                .containsExactly(
                        Kind.MISSING_DATA,
                        Kind.CONTROL_KEYS_REJECTED,
                        Kind.DISPLACED,
                        Kind.OFFLINE,
                        Kind.ADDRESS_LOST,
                        Kind.LOOP_BLOCKED,
                        Kind.LOOP_STOPPED,
                        Kind.START_HELD);
        assertThat(status(List.of(), Map.of()).isUp()).isTrue();
    }

    @Test
    void hasATimeoutCountForEveryOperation() {
        assertThat(status(List.of(), Map.of(Operation.WRITE, 3L)).timeouts())
                .containsExactly(
                        entry(Operation.JOIN, 0L),
                        entry(Operation.REGISTRATION, 0L),
                        entry(Operation.WRITE, 3L),
                        entry(Operation.LEAVE, 0L));
    }

    @Test
    void doesNotChangeWithTheListItWasMadeFrom() {
        List<Problem> problems = new ArrayList<>();
        ClusterManagerStatus status = status(problems, Map.of());

        problems.add(new Problem(Kind.MISSING_DATA, "why"));

        assertThat(status.problems()).isEmpty();
    }
}

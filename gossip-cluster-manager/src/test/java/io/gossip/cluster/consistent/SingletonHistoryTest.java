/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SingletonHistoryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final List<Operation> WRITE_AT_TWO =
            List.of(new Operation(Operation.Kind.ADD, "c", 1, 0, 1, SECOND, 2 * SECOND, false));

    @Test
    void expectsAnInstanceALeaseAfterTheFirstWriteOfAStablePeriod() {
        List<Long> stable = List.of(0L, 20 * SECOND);
        Pause freeze = new Pause("a", 0, 20 * SECOND, true);
        Pause stall = new Pause("a", 3 * SECOND, 4 * SECOND, false);

        assertThat(SingletonHistory.deadlines(stable, WRITE_AT_TWO, List.of(freeze, stall)))
                .containsExactly(7 * SECOND);
        assertThat(SingletonHistory.deadlines(stable, WRITE_AT_TWO, List.of(stall)))
                .isEmpty();
        assertThat(SingletonHistory.deadlines(List.of(0L, 6 * SECOND), WRITE_AT_TWO, List.of()))
                .isEmpty();
    }

    @Test
    void failsIfItHasNothingToCheck() {
        assertThatThrownBy(() -> SingletonHistory.checkDeadlines(List.of(), List.of(), List.of()))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void countsNeitherALateInstanceNorAFrozenOne() {
        List<LockHold> holds = List.of(new LockHold("job", "a", 1, 9 * SECOND, 9 * SECOND, 20 * SECOND));
        List<Pause> freeze = List.of(new Pause("a", 10 * SECOND, 20 * SECOND, true));

        assertThat(SingletonHistory.runsAt(12 * SECOND, holds, List.of())).isTrue();
        assertThat(SingletonHistory.runsAt(7 * SECOND, holds, List.of())).isFalse();
        assertThat(SingletonHistory.runsAt(12 * SECOND, holds, freeze)).isFalse();
    }
}

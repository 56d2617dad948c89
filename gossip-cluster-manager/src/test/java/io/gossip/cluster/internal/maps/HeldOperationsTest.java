/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class HeldOperationsTest {
    private long now;
    private final HeldOperations held = new HeldOperations(2_000, () -> now);
    private final List<String> started = new ArrayList<>();
    private final List<Exception> failures = new ArrayList<>();

    private void add(String name) {
        held.add(1_000, () -> started.add(name), failures::add);
    }

    @Test
    void rejectsOperationsWhileTheHeldOnesExceedTheLimit() {
        add("first");
        add("second");
        add("rejected");
        held.startOldest();
        add("third");
        held.startOldest();
        held.startOldest();

        assertThat(started).containsExactly("first", "second", "third");
        assertThat(failures).singleElement().isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void failsOnlyTheOperationsThatHaveWaitedTooLong() {
        add("overdue");
        now = 1;
        add("in time");
        now = HeldOperations.TIMEOUT_MILLIS;
        held.failOverdue();
        held.startOldest();

        assertThat(started).containsExactly("in time");
        assertThat(failures).singleElement().isInstanceOf(TimeoutException.class);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class HeldOperationsTest {
    private long now;
    private final HeldOperations held = new HeldOperations(2_000, () -> now);
    private final List<String> started = new ArrayList<>();
    private final List<Exception> failures = new ArrayList<>();

    private void add(String name) {
        held.add(1_000, false, () -> started.add(name), failures::add);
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
    void aClearReportsARemovalThatWasNeverStartedRatherThanOneThatWasNotReplicated() {
        add("overdue");
        now = HeldOperations.TIMEOUT_MILLIS;
        held.failOverdue(0);

        Future<Void> clear = EventuallyConsistentMap.removeAll(
                List.of("applied", "held").iterator(),
                key -> Future.failedFuture(key.equals("held") ? failures.get(0) : new TimeoutException()),
                new AtomicReference<>());

        assertThat(clear.cause()).isSameAs(failures.get(0));
    }

    @Test
    void failsOnlyTheOperationsThatHaveWaitedTooLong() {
        add("overdue");
        now = 1;
        add("in time");
        now = HeldOperations.TIMEOUT_MILLIS;
        held.failOverdue(0);
        held.startOldest();

        assertThat(started).containsExactly("in time");
        assertThat(failures).singleElement().isInstanceOf(TimeoutException.class);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.internal.timer.TimerHandle;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InlineRaftNodeExecutorTest {
    private final List<Throwable> bugs = new ArrayList<>();
    private final InlineRaftNodeExecutor tasks = new InlineRaftNodeExecutor(
            (delayMillis, task) -> TimerHandle.NONE, (task, millis) -> millis, task -> task, bugs::add);
    private final List<String> done = new ArrayList<>();

    @Test
    void runsNoTaskWithinAnother() {
        tasks.execute(() -> {
            tasks.execute(() -> done.add("second"));
            done.add("first");
        });

        assertThat(done).containsExactly("first", "second");
    }

    @Test
    void continuesAfterAnError() {
        tasks.execute(() -> {
            throw new OutOfMemoryError("a test");
        });
        tasks.execute(() -> done.add("next"));

        assertThat(done).containsExactly("next");
        assertThat(bugs).hasSize(1);
    }
}

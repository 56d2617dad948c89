/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class LoopsTest {
    private static final long TURNS = 100_000;

    private final Queue<Promise<Void>> pending = new ArrayDeque<>();

    private Future<Void> later() {
        return Future.future(pending::add);
    }

    private void runPending() {
        while (!pending.isEmpty()) {
            pending.remove().complete();
        }
    }

    @Test
    void aLongLoopOfWaitsCompletes() {
        Future<Long> result = Loops.until(turn -> later().map(Optional.of(turn).filter(last -> last == TURNS)));

        runPending();

        assertThat(result.result()).isEqualTo(TURNS);
    }

    @Test
    void aLongLoopOfStepsThatCompleteAtOnceCompletes() {
        assertThat(Loops.repeat(turn -> Future.succeededFuture(turn < TURNS)).succeeded())
                .isTrue();
    }

    @Test
    void anExceptionInALateStepFailsTheLoop() {
        IllegalStateException failure = new IllegalStateException();
        Future<Void> result = Loops.repeat(turn -> {
            if (turn == TURNS) {
                throw failure;
            }
            return later().map(true);
        });

        runPending();

        assertThat(result.cause()).isSameAs(failure);
    }
}

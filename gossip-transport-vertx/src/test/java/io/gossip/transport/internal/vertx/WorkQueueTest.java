/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkQueueTest {
    private static final int BURST = 20 * WorkQueue.SLICE_TASKS;

    private final AtomicLong nanos = new AtomicLong();
    private final Vertx vertx = Vertx.vertx();
    private final DedicatedEventLoop loop = new DedicatedEventLoop(vertx);
    private final NodeEventLoopContext node =
            Waiting.result(loop.start(() -> Future.succeededFuture(NodeEventLoopContext.create(vertx, nanos::get))));
    private final Context context = node.vertxContext();
    private final List<Integer> done = new ArrayList<>();

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    private void burst() {
        IntStream.range(0, BURST).forEach(number -> node.run(() -> done.add(number)));
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // the timer completes the promise
    void aTimerWaitsForOneSliceOfABurstAtMost() {
        Promise<Integer> doneBeforeTimer = Promise.promise();

        context.runOnContext(now -> {
            burst();
            node.runAfter(0, () -> doneBeforeTimer.complete(done.size()));
        });

        assertThat(Waiting.result(doneBeforeTimer.future())).isLessThanOrEqualTo(WorkQueue.SLICE_TASKS);
        assertThat(Waiting.result(node.call(() -> Future.succeededFuture(done))))
                .hasSize(BURST)
                .isSorted();
    }

    @Test
    void aSlowCallEndsItsSlice() {
        Promise<Integer> doneInFirstSlice = Promise.promise();

        context.runOnContext(now -> {
            node.run(() -> nanos.addAndGet(1_000_000_000));
            burst();
            context.runOnContext(afterFirstSlice -> doneInFirstSlice.complete(done.size()));
        });

        assertThat(Waiting.result(doneInFirstSlice.future())).isZero();
    }

    @Test
    void aShutdownBetweenTwoSlicesRunsTheAcceptedCallsAndRejectsLaterOnes() {
        Promise<Void> ended = Promise.promise();

        context.runOnContext(now -> {
            burst();
            context.runOnContext(afterFirstSlice -> loop.close().onComplete(ended));
        });
        Waiting.result(ended.future());

        assertThat(done).hasSize(BURST).isSorted();
        assertThatThrownBy(this::burst).isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(this::burst).as("after a rejection").isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void aCallThatThrowsIsReportedAndTheNextOneRuns() {
        List<Throwable> reported = new ArrayList<>();
        context.exceptionHandler(reported::add);
        AssertionError bug = new AssertionError("a bug");

        node.run(() -> {
            throw bug;
        });

        assertThat(Waiting.result(node.call(() -> Future.succeededFuture(reported))))
                .containsExactly(bug);
    }
}

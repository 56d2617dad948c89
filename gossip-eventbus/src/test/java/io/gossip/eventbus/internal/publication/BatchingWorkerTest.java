/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchingWorkerTest {
    private final Queue<Callable<?>> blockingCalls = new ArrayDeque<>();
    private final List<Integer> ran = new ArrayList<>();
    private final BatchingWorker worker = new BatchingWorker((Context) Proxy.newProxyInstance(
            Context.class.getClassLoader(), new Class<?>[] {Context.class}, (context, executeBlocking, arguments) -> {
                blockingCalls.add((Callable<?>) arguments[0]);
                return Future.succeededFuture();
            }));

    @Test
    void aBurstWakesTheWorkerOnceAndKeepsItsOrder() throws Exception {
        IntStream.range(0, 1_000).forEach(i -> worker.execute(() -> ran.add(i)));

        blockingCalls.remove().call();

        assertThat(ran).isEqualTo(IntStream.range(0, 1_000).boxed().toList());
        assertThat(blockingCalls).isEmpty();
    }

    @Test
    void aTaskThatArrivesDuringABatchLetsOtherBlockingCodeRunFirst() throws Exception {
        worker.execute(() -> worker.execute(() -> ran.add(1)));

        blockingCalls.remove().call();
        assertThat(ran).isEmpty();

        blockingCalls.remove().call();
        assertThat(ran).containsExactly(1);
    }

    @Test
    void aFailedTaskLosesNoOther() throws Exception {
        worker.execute(() -> {
            throw new AssertionError("from an interceptor");
        });
        worker.execute(() -> ran.add(1));

        assertThatThrownBy(blockingCalls.remove()::call).isInstanceOf(AssertionError.class);
        blockingCalls.remove().call();

        assertThat(ran).containsExactly(1);
        assertThat(blockingCalls).isEmpty();
    }
}

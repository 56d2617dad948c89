/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.vertx.core.Context;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs tasks in order on the worker threads of a context. Each call of {@code executeBlocking} wakes a worker and then the event loop,
 * which costs more than a small task, so one call runs all the tasks that are waiting when it begins. Later ones get another call,
 * because the other blocking code of the context waits meanwhile. The callers bound the number of tasks.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class BatchingWorker implements Executor {
    private final Context context;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    BatchingWorker(Context context) {
        this.context = context;
    }

    @Override
    public void execute(Runnable task) {
        waiting.add(task);
        if (unfinished.getAndIncrement() == 0) {
            schedule();
        }
    }

    private void schedule() {
        context.executeBlocking(Executors.callable(this::runBatch), true);
    }

    private void runBatch() {
        int taken = 0;
        try {
            for (int batch = unfinished.get(); taken < batch; ) {
                taken++;
                waiting.remove().run();
            }
        } finally {
            if (unfinished.addAndGet(-taken) > 0) {
                schedule();
            }
        }
    }
}

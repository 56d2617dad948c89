/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Carries calls to the context of a node, in order, and runs them in slices.
 *
 * <p>Netty puts a timer that is due behind all queued tasks. If each call were such a task, a burst would delay heartbeats and
 * keep-alives until its end. Here the loop holds one task at most, and reads its sockets and runs its timers between two slices.
 * There is no order between these calls and tasks that are given to the context directly.
 *
 * <p>Every accepted call runs, even if the loop is shut down meanwhile.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class WorkQueue implements Executor {
    static final int SLICE_TASKS = 256;
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final ContextInternal context;
    private final EventLoop loop;
    private final LongSupplier nanoClock;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** Includes the tasks of the running slice. Whoever raises it from 0, or leaves it above 0, schedules the next slice. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private WorkQueue(ContextInternal context, LongSupplier nanoClock) {
        this.context = context;
        this.loop = context.nettyEventLoop();
        this.nanoClock = nanoClock;
    }

    /** {@return the one queue of a context} The clock of the first call times its slices. */
    public static WorkQueue of(Context context, LongSupplier nanoClock) {
        ContextInternal root = ((ContextInternal) context).unwrap();
        return (WorkQueue)
                root.contextData().computeIfAbsent(WorkQueue.class, absent -> new WorkQueue(root, nanoClock));
    }

    /**
     * Runs a task later. The lock keeps other callers from relying on a slice that the loop then rejects.
     *
     * @throws RejectedExecutionException if the event loop has ended
     */
    @Override
    public synchronized void execute(Runnable task) {
        tasks.add(task);
        if (unfinished.getAndIncrement() == 0) {
            try {
                context.runOnContext(now -> runSlices());
            } catch (RejectedExecutionException ended) {
                tasks.clear();
                unfinished.set(0);
                throw ended;
            }
        }
    }

    private void runSlices() {
        while (unfinished.addAndGet(-runSlice()) > 0) {
            if (!loop.isShuttingDown()) {
                continueAfterIo();
                return;
            }
        }
    }

    /** {@return the number of tasks that have run} */
    private int runSlice() {
        int limit = Math.min(SLICE_TASKS, unfinished.get());
        long beginNanos = nanoClock.getAsLong();
        int count = 0;
        do {
            try {
                tasks.remove().run();
            } catch (Throwable failure) { // as for any task of a context
                context.reportException(failure);
            }
        } while (++count < limit && nanoClock.getAsLong() - beginNanos < SLICE_NANOS);
        return count;
    }

    /** A timer without a delay waits for the next turn of the loop. Its listener also runs if a shutdown cancels it. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns its receiver
    private void continueAfterIo() {
        loop.schedule(() -> {}, 0, TimeUnit.NANOSECONDS).addListener(due -> context.emit(now -> runSlices()));
    }
}

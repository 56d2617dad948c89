/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.vertx.core.impl.VertxThread;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The one real thread of a simulation. It plays every thread of every process in turn, so Vert.x sees an event loop thread or a worker
 * thread, depending on the loop whose task is running.
 */
public final class SimulationThread extends VertxThread {
    private @Nullable VirtualLoop loop;

    /** Odd while a loop has its turn. The watchdog reads it from another thread. */
    private final AtomicLong turns = new AtomicLong();

    private final AtomicReference<@Nullable IllegalStateException> intrusion = new AtomicReference<>();

    private volatile boolean isAbandoned;

    public SimulationThread(Runnable body) {
        super(body, "gossip-simulation", false, Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        setDaemon(true); // it is abandoned if a task blocks for good
    }

    /** {@return the process whose task the calling thread runs; null if there is none} */
    public static @Nullable VirtualProcess currentProcess() {
        return Thread.currentThread() instanceof SimulationThread thread && thread.loop != null
                ? thread.loop.process()
                : null;
    }

    /** {@return a number that grows with each turn and task, and is odd during a turn} Thread-safe. */
    public long progress() {
        return turns.getAcquire();
    }

    /** {@return the first call that another thread has made into the simulation; null if there was none} Thread-safe. */
    public @Nullable IllegalStateException intrusion() {
        return intrusion.get();
    }

    /** Asks the thread to give up its simulation, at the latest when the running task returns. Thread-safe. */
    public void abandon() {
        isAbandoned = true;
        interrupt();
    }

    public boolean isAbandoned() {
        return isAbandoned;
    }

    void requireCurrent() {
        if (!equals(Thread.currentThread())) {
            String name = Thread.currentThread().getName();
            throw fail("The thread " + name + " has called into a simulation, which would make the run unrepeatable. "
                    + (name.contains("Cleaner")
                            ? "Keep the client that it closes in a field"
                            : "Use the timers and worker pools of Vert.x instead of other threads"));
        }
    }

    /** Fails the run because of another thread, whoever catches the returned exception. Thread-safe. */
    IllegalStateException fail(String message) {
        IllegalStateException failure = new IllegalStateException(message);
        intrusion.compareAndSet(null, failure);
        isAbandoned = true;
        return failure;
    }

    /** Keeps the watchdog from adding up the waits of the tasks in one turn. */
    void beginTask() {
        turns.setRelease(turns.getPlain() + 2);
    }

    @Nullable
    VirtualLoop loop() {
        return loop;
    }

    long leadNanos() {
        return loop == null ? 0 : loop.leadNanos();
    }

    boolean isIn(VirtualLoop candidate) {
        return candidate.equals(loop);
    }

    void runAs(VirtualLoop next, Runnable turn) {
        VirtualLoop outer = loop;
        loop = next;
        if (outer == null) {
            turns.setRelease(turns.getPlain() + 1);
        }
        try {
            turn.run();
        } finally {
            loop = outer;
            if (outer == null) {
                turns.setRelease(turns.getPlain() + 1);
            }
        }
    }

    @Override
    public boolean isWorker() {
        return loop != null && loop.role() == VirtualLoop.Role.WORKER;
    }

    /** Vert.x calls this whenever it enters a context, and it is the only notice of a new one. */
    @Override
    public void setContextClassLoader(@Nullable ClassLoader loader) {
        super.setContextClassLoader(loader);
        ContextInternal context = ContextInternal.current();
        if (context != null) {
            CloseOrder.fix(context.closeFuture());
        }
    }
}

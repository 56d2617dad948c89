/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.gossip.transport.internal.timer.TimerScheduler;
import io.microraft.executor.RaftNodeExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Runs the tasks of a Raft node on the calling thread, at once but never nested. Not thread-safe. */
final class InlineRaftNodeExecutor implements RaftNodeExecutor {
    /** Decides how long a scheduled task really waits, in MicroRaft's time. */
    interface Delays {
        long millis(Runnable task, long requestedMillis);
    }

    private final TimerScheduler timers;
    private final Delays delays;
    private final UnaryOperator<Runnable> substitutes;
    private final Consumer<Throwable> bugs;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean isRunning;
    private boolean isStopped;

    /** Creates an executor. {@code substitutes} returns what to run for a scheduled task. */
    InlineRaftNodeExecutor(
            TimerScheduler timers, Delays delays, UnaryOperator<Runnable> substitutes, Consumer<Throwable> bugs) {
        this.substitutes = substitutes;
        this.delays = delays;
        this.timers = timers;
        this.bugs = bugs;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (isRunning) {
            return;
        }
        isRunning = true;
        for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
            try {
                next.run();
            } catch (RuntimeException | Error bug) { // otherwise nothing would ever run again
                bugs.accept(bug);
            }
        }
        isRunning = false;
    }

    @Override
    public void submit(Runnable task) {
        execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        Runnable actual = substitutes.apply(task);
        timers.setTimer(1 + delays.millis(task, unit.toMillis(delay)) / AcceleratedRaftClock.SPEED_FACTOR, () -> {
            if (!isStopped) {
                execute(actual);
            }
        });
    }

    /** Discards the scheduled tasks. */
    void stop() {
        isStopped = true;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.microraft.executor.RaftNodeExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** Runs the tasks of a Raft node at once, but never one within another. Confined. */
final class RaftTasks implements RaftNodeExecutor {
    private final Environment environment;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean isRunning;
    private boolean isStopped;

    RaftTasks(Environment environment) {
        this.environment = environment;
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
            } catch (RuntimeException | Error bug) { // else nothing would ever run again
                environment.failed(bug);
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
        environment.setTimer(1 + unit.toMillis(delay) / RaftClock.PACE, () -> {
            if (!isStopped) {
                execute(task);
            }
        });
    }

    /** Forgets what was to be done later. */
    void stop() {
        isStopped = true;
    }
}

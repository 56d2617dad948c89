/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.internal.vertx.SimulationThread;

/**
 * Watches the thread of a simulation from the caller's thread, and fails the run if a task or the body blocks.
 *
 * <p>A wait that ends takes no virtual time and does no harm. Only real time can tell it from one that never ends, so the limit is far
 * above a short wait on a busy machine. Samples are counted, so that a pause of the whole JVM is no verdict.
 */
final class Watchdog {
    private static final long SAMPLE_MILLIS = 100;

    /** Between the common timeouts of 5 and 10 s, so that neither is a close call. */
    private static final int MAX_WAITING_SAMPLES = 70;

    /** A task that reads a real socket looks like one that computes, and so does the loading of classes on a busy machine. */
    private static final int MAX_RUNNING_SAMPLES = 1_200;

    private static final long UNWIND_MILLIS = 2_000;

    private Watchdog() {}

    /** Starts the thread and returns when it has ended. */
    static void supervise(SimulationThread thread) {
        thread.start();
        long last = -1;
        int running = 0;
        int waiting = 0;
        while (!hasEnded(thread, SAMPLE_MILLIS)) {
            long progress = thread.progress();
            boolean isStuck = progress == last;
            last = progress;
            running = isStuck ? running + 1 : 0;
            waiting = isStuck ? waiting + (thread.getState() == Thread.State.RUNNABLE ? 0 : 1) : 0;
            boolean isBlocked = waiting > MAX_WAITING_SAMPLES;
            boolean isInTask = progress % 2 == 1;
            if (isInTask && (isBlocked || running > MAX_RUNNING_SAMPLES)) {
                throw abandon(
                        thread,
                        "A task of a simulated member " + (isBlocked ? "sleeps or waits" : "does not return")
                                + ". All members share one thread, so no task may block. Use a timer or a future"
                                + " where the stack trace points, or test this code with real processes");
            }
            if (isBlocked) {
                throw abandon(
                        thread,
                        "The test sleeps or waits in real time, during which no member runs."
                                + " Use await or runFor of the cluster where the stack trace points");
            }
        }
        if (thread.intrusion() != null) {
            throw thread.intrusion();
        }
    }

    private static BlockedTaskException abandon(SimulationThread thread, String message) {
        BlockedTaskException failure = new BlockedTaskException(message, thread.getStackTrace());
        thread.abandon();
        hasEnded(thread, UNWIND_MILLIS); // a task that ignores the interrupt keeps the thread, which is a daemon
        return failure;
    }

    private static boolean hasEnded(SimulationThread thread, long waitMillis) {
        try {
            thread.join(waitMillis);
            return !thread.isAlive();
        } catch (InterruptedException e) {
            thread.abandon();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while a simulation was running", e);
        }
    }
}

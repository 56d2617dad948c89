/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.internal.vertx.SimulationThread;

/**
 * Watches the thread of a simulation from the caller's thread, and fails the run if a task or the body blocks. It samples the thread, so it can miss
 * a wait of less than 20 ms.
 */
final class Watchdog {
    private static final long SAMPLE_MILLIS = 10;

    /** A lock of the JDK may be held briefly by another thread. Samples are counted, so that a pause of the whole JVM is no verdict. */
    private static final int MAX_WAITING_SAMPLES = 100;

    /** A task that reads a real socket looks like one that computes, and so does the loading of classes on a busy machine. */
    private static final int MAX_RUNNING_SAMPLES = 12_000;

    /** The body may wait briefly for something outside, as a mocking library does when it attaches its agent. */
    private static final int MAX_BODY_WAITING_SAMPLES = 500;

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
            Thread.State state = thread.getState();
            waiting = isStuck && state != Thread.State.RUNNABLE ? waiting + 1 : 0;
            boolean isInTask = progress % 2 == 1;
            // Nothing that a task could wait for happens before it returns, so a timed wait would only invent a
            // timeout.
            boolean isTimed = waiting > 0 && state == Thread.State.TIMED_WAITING;
            if (isInTask && (isTimed || waiting > MAX_WAITING_SAMPLES || running > MAX_RUNNING_SAMPLES)) {
                throw abandon(
                        thread,
                        "A task of a simulated member " + (waiting > 0 ? "sleeps or waits" : "does not return")
                                + ". All members share one thread, so no task may block. Use a timer or a future"
                                + " where the stack trace points, or test this code with real processes");
            }
            if (waiting > MAX_BODY_WAITING_SAMPLES) {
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

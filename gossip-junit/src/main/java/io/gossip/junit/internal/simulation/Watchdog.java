/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.internal.vertx.SimulationThread;
import java.util.OptionalLong;

/**
 * Watches the thread of a simulation from the caller's thread, and fails the run if a task blocks. It samples the thread, so it can miss
 * a wait of less than 20 ms.
 */
final class Watchdog {
    private static final long SAMPLE_MILLIS = 10;

    /** A lock of the JDK may be held briefly by another thread. Samples are counted, so that a pause of the whole JVM is no verdict. */
    private static final int MAX_WAITING_SAMPLES = 100;

    /** A task that reads a real socket looks like one that computes, and so does the loading of classes on a busy machine. */
    private static final int MAX_RUNNING_SAMPLES = 12_000;

    private Watchdog() {}

    /** Starts the thread and returns when it has ended. */
    static void supervise(SimulationThread thread) {
        thread.start();
        OptionalLong last = OptionalLong.empty();
        int running = 0;
        int waiting = 0;
        while (!hasEnded(thread)) {
            OptionalLong turn = thread.turn();
            boolean isSameTurn = turn.isPresent() && turn.equals(last);
            last = turn;
            running = isSameTurn ? running + 1 : 0;
            Thread.State state = thread.getState();
            waiting = isSameTurn && state != Thread.State.RUNNABLE ? waiting + 1 : 0;
            // Nothing that a task could wait for happens before it returns, so a timed wait would only invent a
            // timeout.
            boolean isTimed = waiting > 0 && state == Thread.State.TIMED_WAITING;
            if (isTimed || waiting > MAX_WAITING_SAMPLES || running > MAX_RUNNING_SAMPLES) {
                StackTraceElement[] stack = thread.getStackTrace();
                thread.abandon();
                throw new BlockedTaskException(waiting > 0 ? "sleeps or waits" : "does not return", stack);
            }
        }
        if (thread.intrusion() != null) {
            throw thread.intrusion();
        }
    }

    private static boolean hasEnded(SimulationThread thread) {
        try {
            thread.join(SAMPLE_MILLIS);
            return !thread.isAlive();
        } catch (InterruptedException e) {
            thread.abandon();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while a simulation was running", e);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.testkit.Waiting;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * Calls {@link Waiting} with the timeout of the selected {@link Scale}. The timeout only ends a test that hangs; it says nothing about how
 * fast the product must be.
 */
public final class Await {
    public static final Duration TIMEOUT = Duration.ofSeconds(Scale.of("timeoutSeconds", 120, 600));
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private Await() {}

    public static <T> T result(String what, Future<T> future) {
        return Waiting.result(TIMEOUT, what, future);
    }

    public static void until(Runnable assertion) {
        Waiting.untilAsserted(TIMEOUT, POLL_INTERVAL, assertion);
    }

    /** Asserts something once a second, from now until the time has passed. This is how a fault or an observation gets its length. */
    static void throughout(Duration time, Runnable assertion) {
        long end = System.nanoTime() + time.toNanos();
        do {
            assertion.run();
            LockSupport.parkNanos(Math.min(Duration.ofSeconds(1).toNanos(), end - System.nanoTime()));
        } while (end - System.nanoTime() > 0);
    }
}

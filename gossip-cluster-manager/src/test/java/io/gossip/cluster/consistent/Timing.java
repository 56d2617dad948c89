/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Measures and paces a test. No assertion depends on these times. */
final class Timing {
    private Timing() {}

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** Lets a fault or a measurement last for some time. To wait for a condition, use {@link Await}. */
    static void pass(Duration duration) {
        long endNanos = System.nanoTime() + duration.toNanos();
        while (endNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.lang.management.ManagementFactory;
import java.util.function.IntConsumer;

/** Measures work in allocated bytes, which hardly depend on the load of the machine. */
public final class Allocation {
    private static final int PASSES = 3;

    private Allocation() {}

    /** {@return the bytes that the current thread has allocated so far} */
    public static long ofThisThread() {
        return ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    /** {@return the bytes for one step in the cheapest of several passes, because the first also loads classes} */
    public static long perStep(int steps, IntConsumer step) {
        long least = Long.MAX_VALUE;
        for (int pass = 0; pass < PASSES; pass++) {
            long before = ofThisThread();
            for (int i = 0; i < steps; i++) {
                step.accept(pass * steps + i);
            }
            least = Math.min(least, (ofThisThread() - before) / steps);
        }
        return least;
    }
}

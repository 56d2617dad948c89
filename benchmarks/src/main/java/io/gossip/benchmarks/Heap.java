/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import java.lang.management.ManagementFactory;

/** Measures the heap of this JVM. */
public final class Heap {
    private Heap() {}

    /** {@return the bytes in use after a full collection} */
    public static long bytesAfterGc() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}

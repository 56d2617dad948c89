/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The resource usage of this process and machine so far. */
final class ResourceUsage {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long PAGE_BYTES = 4_096;

    private ResourceUsage() {}

    /** Returns the CPU time of all threads of this process, including the JVM's own. */
    static double cpuSeconds() {
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return system.getProcessCpuTime() / NANOS_PER_SECOND;
    }

    /** Returns the bytes that have crossed the loopback of this network namespace, with their headers. */
    static long loopbackBytes() throws IOException {
        String counters = Files.readString(Path.of("/proc/net/dev")).split(" lo:", -1)[1];
        return Long.parseLong(counters.strip().split(" ", -1)[0]);
    }

    static long residentMebibytes() throws IOException {
        String[] fields = Files.readString(Path.of("/proc/self/statm")).split(" ", -1);
        return (Long.parseLong(fields[1]) * PAGE_BYTES) >> 20;
    }

    /**
     * Returns the number of datagrams that the kernel dropped on the whole machine because a receive buffer was full.
     */
    static long receiveBufferErrors() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("/proc/net/snmp")).stream()
                .filter(line -> line.startsWith("Udp:"))
                .toList();
        int column = List.of(lines.get(0).split(" ", -1)).indexOf("RcvbufErrors");
        return Long.parseLong(lines.get(1).split(" ", -1)[column]);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;

/** Facts about the Linux machine on which the benchmark runs. */
final class MachineInfo {
    private MachineInfo() {}

    static JsonObject describe() throws IOException {
        return new JsonObject()
                .put("cpu", valueIn(Path.of("/proc/cpuinfo"), "model name"))
                .put("cores", Runtime.getRuntime().availableProcessors())
                .put("memoryMib", bytesIn(Path.of("/proc/meminfo"), "MemTotal") >> 20)
                .put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"))
                .put("jdk", System.getProperty("java.version"));
    }

    /** Returns the load average of the last minute. */
    static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    static boolean hasOnlyLoopback() throws SocketException {
        for (NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            if (!device.isLoopback()) {
                return false;
            }
        }
        return true;
    }

    /** Reads a line such as {@code VmRSS: 1024 kB} from a file in {@code /proc}. */
    static long bytesIn(Path file, String name) throws IOException {
        return Long.parseLong(valueIn(file, name).replace(" kB", "")) << 10;
    }

    private static String valueIn(Path file, String name) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse("unknown");
    }
}

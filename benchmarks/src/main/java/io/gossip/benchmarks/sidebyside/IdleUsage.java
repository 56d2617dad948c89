/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** The CPU time and traffic of a process during an idle period. */
record IdleUsage(double seconds, double cpuSeconds, long messages, long bytes) {
    static IdleUsage measure(MeteredUdpTransport transport, int seconds) throws InterruptedException {
        long messages = transport.messages.sum();
        long bytes = transport.bytes.sum();
        double cpu = ResourceUsage.cpuSeconds();
        long from = System.nanoTime();
        TimeUnit.SECONDS.sleep(seconds);
        return new IdleUsage(
                (System.nanoTime() - from) / 1e9,
                ResourceUsage.cpuSeconds() - cpu,
                transport.messages.sum() - messages,
                transport.bytes.sum() - bytes);
    }

    double percentOfACore() {
        return cpuSeconds / seconds * 100;
    }

    /** Returns the values under the field names that all sides of a comparison share. */
    JsonObject json(int members) throws IOException {
        long resident = ResourceUsage.residentMebibytes(); // Read before the JSON classes are loaded.
        return new JsonObject()
                .put("cpu_pct", LatencySamples.rounded(percentOfACore()))
                .put("msgs_per_node_s", LatencySamples.rounded(messages / seconds / members))
                .put("bytes_per_node_s", Math.round(bytes / seconds / members))
                .put("rss_mib", resident);
    }
}

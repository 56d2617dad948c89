/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.UdpTransport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** A member in its own process, which the benchmark kills. */
record VictimProcess(NodeIdentity identity, Process process) {
    static VictimProcess start(int number, int base, boolean hasLifeLine) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Bench.class.getName(),
                        "member",
                        "--number",
                        Integer.toString(number),
                        "--base",
                        Integer.toString(base),
                        "--life-line",
                        hasLifeLine ? "1" : "0")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        GossipAddress address = BenchNodes.address(base + number);
        return new VictimProcess(
                new NodeIdentity(BenchNodes.id(number), BenchNodes.FIRST_GENERATION + number, address), process);
    }

    /** Runs the member until standard input ends, so that it never outlives its parent. */
    static void run(BenchOptions options) throws Exception {
        int number = options.count("number", 1);
        int base = options.number("base", 20_000);
        GossipNodeOptions own = BenchNodes.withSeed(BenchNodes.defaultOptions(number, base + number), base)
                .setLifeLine(options.number("life-line", 1) == 1);
        BenchNodes.await(GossipNode.start(BenchNodes.vertx(options), own, BenchNodes.KEYS, new UdpTransport()));
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    /** Sends SIGKILL. Returns the milliseconds until all members have detected it, or NaN on timeout. */
    double kill(BenchCluster cluster) throws InterruptedException {
        long killed = System.nanoTime();
        process.destroyForcibly();
        return cluster.deadForAll(identity, killed);
    }
}

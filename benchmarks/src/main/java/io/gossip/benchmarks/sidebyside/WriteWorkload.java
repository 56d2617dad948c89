/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import static io.gossip.benchmarks.sidebyside.BenchNodes.await;

import io.gossip.transport.GossipNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes keys at the members of a cluster, and measures when the last member has each write. Members that join later
 * are ignored.
 */
final class WriteWorkload {
    private static final String PREFIX = "spread-";
    private static final int TIMEOUT_SECONDS = 10;

    /**
     * The number of keys that a member writes in turn. A value that is overwritten before it arrives counts as a
     * timeout.
     */
    private static final int KEYS = 20;

    /**
     * The result of writes that awaited all members: their latencies, the missing receipts, and the cluster's total
     * traffic.
     */
    record Awaited(LatencySamples times, double millis, int missing, long bytes) {
        String json() {
            return "{\"ms\":" + times.json() + ",\"missing\":" + missing + ",\"bytes\":" + bytes + "}";
        }
    }

    private final class Write {
        final long atNanos = System.nanoTime();
        final AtomicInteger arrivals = new AtomicInteger();
        volatile double millis = Double.NaN;

        void arrived() {
            if (arrivals.incrementAndGet() == nodes.size()) {
                millis = (System.nanoTime() - atNanos) / 1e6;
            }
        }
    }

    private final List<GossipNode> nodes;
    private final MeteredUdpTransport transport;
    private final Map<String, Write> byValue = new ConcurrentHashMap<>();
    private final Random random = new Random(11);

    WriteWorkload(BenchCluster cluster) throws Exception {
        nodes = List.copyOf(cluster.nodes);
        transport = cluster.transport;
        for (GossipNode node : nodes) {
            await(node.subscribe(
                    PREFIX,
                    (key, value, owner) ->
                            Objects.requireNonNull(byValue.get(value)).arrived()));
        }
    }

    /** Measures single writes by random members in an idle cluster. */
    LatencySamples oneByOne(int trials) throws InterruptedException {
        LatencySamples times = new LatencySamples();
        for (int trial = 0; trial < trials; trial++) {
            TimeUnit.MILLISECONDS.sleep(50 + random.nextInt(200));
            awaitArrival(List.of(write(random.nextInt(nodes.size()))), times);
        }
        return times;
    }

    /** Measures writes by all members in turn, at a fixed rate that does not drop if they fall behind. */
    LatencySamples paced(int perSecond, int count) throws InterruptedException {
        List<Write> writes = new ArrayList<>();
        long from = System.nanoTime();
        for (int i = 0; i < count; i++) {
            TimeUnit.NANOSECONDS.sleep(from + TimeUnit.SECONDS.toNanos(i) / perSecond - System.nanoTime());
            writes.add(write(i % nodes.size()));
        }
        LatencySamples times = new LatencySamples();
        awaitArrival(writes, times);
        return times;
    }

    private Write write(int member) {
        String key = PREFIX + (byValue.size() / nodes.size() % KEYS);
        String value = "value " + byValue.size();
        Write write = new Write();
        byValue.put(value, write);
        nodes.get(member).withState(access -> access.set(key, value));
        return write;
    }

    private static void awaitArrival(List<Write> writes, LatencySamples times) throws InterruptedException {
        BenchNodes.millisUntil(
                0, TIMEOUT_SECONDS, () -> writes.stream().noneMatch(write -> Double.isNaN(write.millis)));
        writes.forEach(write -> times.add(write.millis));
    }

    /**
     * Measures writes by random members among the first {@code writers}. Each waits until all others have acknowledged
     * it.
     */
    Awaited awaited(int trials, int writers) throws Exception {
        LatencySamples times = new LatencySamples();
        long bytes = transport.bytes.sum();
        long began = System.nanoTime();
        int missing = 0;
        for (int trial = 0; trial < trials; trial++) {
            String value = Integer.toString(random.nextInt());
            GossipNode writer = nodes.get(random.nextInt(writers));
            long from = System.nanoTime();
            missing += await(writer.withState(access -> access.set("awaited", value))
                            .compose(written -> writer.awaitKnown(
                                    written.version(), Set.of(), Duration.ofSeconds(TIMEOUT_SECONDS))))
                    .size();
            times.add((System.nanoTime() - from) / 1e6);
        }
        return new Awaited(times, (System.nanoTime() - began) / 1e6, missing, transport.bytes.sum() - bytes);
    }
}

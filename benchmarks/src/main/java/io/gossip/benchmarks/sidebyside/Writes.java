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

/** Has the members of a cluster write, and measures when the last of them knows. Those that come later are not looked at. */
final class Writes {
    private static final String PREFIX = "spread-";
    private static final int TIMEOUT_SECONDS = 10;

    /** Keys that a member writes in turn. A value that is overwritten on its way counts as one that never came. */
    private static final int KEYS = 20;

    /** Of writes that waited for all others: their times, confirmations that did not come, and all that the cluster sent. */
    record Awaited(Samples times, double millis, int missing, long bytes) {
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
    private final CountingTransport transport;
    private final Map<String, Write> byValue = new ConcurrentHashMap<>();
    private final Random random = new Random(11);

    Writes(BenchCluster cluster) throws Exception {
        nodes = List.copyOf(cluster.nodes);
        transport = cluster.transport;
        for (GossipNode node : nodes) {
            await(node.subscribe(
                    PREFIX,
                    (key, value, owner) ->
                            Objects.requireNonNull(byValue.get(value)).arrived()));
        }
    }

    /** Single writes by members at random, each into a cluster at rest. */
    Samples oneByOne(int trials) throws InterruptedException {
        Samples times = new Samples();
        for (int trial = 0; trial < trials; trial++) {
            TimeUnit.MILLISECONDS.sleep(50 + random.nextInt(200));
            follow(List.of(write(random.nextInt(nodes.size()))), times);
        }
        return times;
    }

    /** Writes by all members in turn, at a pace that does not give way if they fall behind. */
    Samples paced(int perSecond, int count) throws InterruptedException {
        List<Write> writes = new ArrayList<>();
        long from = System.nanoTime();
        for (int i = 0; i < count; i++) {
            TimeUnit.NANOSECONDS.sleep(from + TimeUnit.SECONDS.toNanos(i) / perSecond - System.nanoTime());
            writes.add(write(i % nodes.size()));
        }
        Samples times = new Samples();
        follow(writes, times);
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

    private static void follow(List<Write> writes, Samples times) throws InterruptedException {
        BenchNodes.millisUntil(
                0, TIMEOUT_SECONDS, () -> writes.stream().noneMatch(write -> Double.isNaN(write.millis)));
        writes.forEach(write -> times.add(write.millis));
    }

    /** Writes by some of the first {@code writers} members, each of which waits until all others have confirmed it. */
    Awaited awaited(int trials, int writers) throws Exception {
        Samples times = new Samples();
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

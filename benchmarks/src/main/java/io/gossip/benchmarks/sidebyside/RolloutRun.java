/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.MemberState;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.UdpTransport;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Replaces every member of a cluster in one process. Members are numbered in the order of their start, and leave in that order. */
final class RolloutRun {
    private static final int TIMEOUT_SECONDS = 60;

    /** One member's view of the others. */
    private final class Subscriber {
        private final BitSet live = new BitSet();
        private final BitSet seen = new BitSet();

        synchronized void changed(ClusterEvent event) {
            int number = event.identity().gossipAddress().port() - base;
            if (event instanceof ClusterEvent.MemberAlive) {
                falseEvents.addAndGet(seen.get(number) ? 1 : 0);
                live.set(number);
                seen.set(number);
            } else if (event instanceof ClusterEvent.MemberDead || event instanceof ClusterEvent.MemberLeft) {
                falseEvents.addAndGet(event instanceof ClusterEvent.MemberDead || number >= firstStaying.get() ? 1 : 0);
                live.clear(number);
                seen.set(number);
            }
        }

        synchronized boolean seesExactlyTheStaying() {
            return live.cardinality() == size && live.nextSetBit(0) == firstStaying.get();
        }
    }

    private record Member(GossipNode node, Subscriber subscriber) {}

    private final BenchOptions options;
    private final Vertx vertx;
    private final int size;
    private final int base;
    private final List<Member> staying = new ArrayList<>();
    private final AtomicInteger firstStaying = new AtomicInteger();
    private final AtomicInteger falseEvents = new AtomicInteger();
    private final Random random = new Random(1);

    RolloutRun(BenchOptions options) {
        this.options = options;
        this.vertx = BenchNodes.vertx(options);
        this.size = options.count("n", 100);
        this.base = options.number("base", 20_000);
    }

    void run() throws Exception {
        long spanNanos = TimeUnit.SECONDS.toNanos(options.count("seconds", 60));
        int settleSeconds = options.number("settle", 15);
        for (int number = 0; number < size; number++) {
            start(number, 0);
        }
        if (Double.isNaN(millisUntilAllAgree())) {
            throw new IllegalStateException("the members did not all join within " + TIMEOUT_SECONDS + " s");
        }
        falseEvents.set(0); // those of the warm-up count
        replaceAll(spanNanos);
        TimeUnit.SECONDS.sleep(settleSeconds);

        long bytes = ResourceUsage.loopbackBytes();
        double cpuBefore = ResourceUsage.cpuSeconds();
        long fromNanos = System.nanoTime();
        replaceAll(spanNanos);
        double rate = (ResourceUsage.loopbackBytes() - bytes) * 1e9 / (System.nanoTime() - fromNanos) / size;
        double cpu = ResourceUsage.cpuSeconds() - cpuBefore;
        double agreed = millisUntilAllAgree();
        TimeUnit.SECONDS.sleep(settleSeconds);
        System.out.printf(
                Locale.ROOT,
                "{\"bench\":\"gossip-rollout\",\"n\":%d,\"bytes_per_node_s\":%.0f,\"cpu_s\":%.1f,\"false_events\":%d,\"agreed_ms\":%s}%n",
                size,
                rate,
                cpu,
                falseEvents.get(),
                Double.isNaN(agreed) ? "null" : Long.toString(Math.round(agreed)));
    }

    private void replaceAll(long spanNanos) throws Exception {
        long fromNanos = System.nanoTime();
        for (int i = 1; i <= size; i++) {
            TimeUnit.NANOSECONDS.sleep(fromNanos + spanNanos * i / size - System.nanoTime());
            int number = firstStaying.getAndIncrement();
            staying.remove(0).node().close();
            start(size + number, number + size / 2);
        }
    }

    private void start(int number, int seed) throws Exception {
        GossipNodeOptions own = new GossipNodeOptions()
                .setNodeId(BenchNodes.text(41, random))
                .setClusterId(BenchNodes.CLUSTER_ID)
                .setListenAddress("127.0.0.1:" + (base + number));
        GossipNode node = BenchNodes.await(GossipNode.start(
                vertx, BenchNodes.withSeed(own, base + seed), BenchNodes.keys(5, 20, random), new UdpTransport()));
        Subscriber subscriber = new Subscriber();
        BenchNodes.await(node.observe(
                first -> first.members().stream()
                        .filter(member -> member.state() == MemberState.LIVE)
                        .forEach(member -> subscriber.changed(new ClusterEvent.MemberAlive(member.identity()))),
                events -> events.forEach(subscriber::changed)));
        staying.add(new Member(node, subscriber));
    }

    private double millisUntilAllAgree() throws InterruptedException {
        return BenchNodes.millisUntil(
                System.nanoTime(),
                TIMEOUT_SECONDS,
                () -> staying.stream().allMatch(member -> member.subscriber().seesExactlyTheStaying()));
    }
}

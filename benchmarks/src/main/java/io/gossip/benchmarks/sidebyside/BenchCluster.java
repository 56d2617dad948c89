/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import static io.gossip.benchmarks.sidebyside.BenchNodes.await;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** A cluster in one process. All members start at once with the first as their seed node, and each has an observer. */
final class BenchCluster {
    private static final int TIMEOUT_SECONDS = 30;

    /** One member's view of the others. It is written on the member's context and read by the measuring thread. */
    private static final class Observer {
        private final BitSet live = new BitSet(); // A set of identities per member would distort the measured memory.
        private final AtomicInteger losses = new AtomicInteger();
        private volatile boolean gone;

        synchronized void changed(List<ClusterEvent> events) {
            for (ClusterEvent event : events) {
                if (event instanceof ClusterEvent.MemberAlive) {
                    live.set(number(event.identity()));
                } else if (!(event instanceof ClusterEvent.KeysChanged) && sees(event.identity())) {
                    live.clear(number(event.identity()));
                    losses.incrementAndGet();
                }
            }
        }

        synchronized boolean sees(NodeIdentity member) {
            return live.get(number(member));
        }

        synchronized int seen() {
            return live.cardinality();
        }

        private static int number(NodeIdentity member) {
            return Math.toIntExact(member.generation() - BenchNodes.FIRST_GENERATION);
        }
    }

    final MeteredUdpTransport transport;
    final List<GossipNode> nodes = new ArrayList<>();
    private final List<Observer> observers = new ArrayList<>();
    private final long startedNanos = System.nanoTime();
    private final IntFunction<Future<GossipNode>> starter;
    private final int size;

    /**
     * Starts the members. {@code options} maps a member's number to its options, and the first listens on port
     * {@code base}.
     */
    BenchCluster(Vertx vertx, int size, int base, IntFunction<GossipNodeOptions> options, MeteredUdpTransport transport)
            throws Exception {
        this.size = size;
        this.transport = transport;
        starter = i -> GossipNode.start(vertx, BenchNodes.withSeed(options.apply(i), base), BenchNodes.KEYS, transport);
        List<Future<GossipNode>> starting = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            starting.add(start(i));
        }
        for (Future<GossipNode> one : starting) {
            nodes.add(await(one));
        }
    }

    /** Starts a member and its observer. */
    private Future<GossipNode> start(int i) {
        Observer observer = new Observer();
        observers.add(observer);
        return starter.apply(i).compose(node -> observe(node, observer).map(node));
    }

    private static Future<?> observe(GossipNode node, Observer observer) {
        return node.observe(
                snapshot -> observer.changed(snapshot.members().stream()
                        .filter(member -> member.state() == MemberState.LIVE)
                        .filter(member -> !member.node().identity().equals(node.self()))
                        .<ClusterEvent>map(member ->
                                new ClusterEvent.MemberAlive(member.node().identity()))
                        .toList()),
                observer::changed);
    }

    double millisSinceStart() {
        return (System.nanoTime() - startedNanos) / 1e6;
    }

    /** Waits until every member sees all others. Returns the milliseconds since the start, or NaN on timeout. */
    double converged(int timeoutSeconds) throws InterruptedException {
        return BenchNodes.millisUntil(startedNanos, timeoutSeconds, () -> allSee(nodes.size()));
    }

    /** Returns whether every member sees this many live members, including itself. */
    boolean allSee(int members) {
        return observers.stream().allMatch(observer -> observer.seen() == members - 1);
    }

    int losses() {
        return observers.stream().mapToInt(observer -> observer.losses.get()).sum();
    }

    int seenPairs() {
        return observers.stream().mapToInt(observer -> observer.seen()).sum();
    }

    /** Adds members one at a time, and measures how long it takes until every member sees all others. */
    LatencySamples joinMembers(int trials) throws Exception {
        LatencySamples times = new LatencySamples();
        for (int trial = 0; trial < trials; trial++) {
            long from = System.nanoTime();
            nodes.add(await(start(nodes.size())));
            times.add(BenchNodes.millisUntil(from, TIMEOUT_SECONDS, () -> allSee(nodes.size())));
            TimeUnit.MILLISECONDS.sleep(500);
        }
        return times;
    }

    String detect(int trials) throws Exception {
        LatencySamples first = new LatencySamples();
        LatencySamples all = new LatencySamples();
        for (int trial = 0; trial < trials; trial++) {
            int index = size - 1 - trial; // Skips the late joiners, whose heartbeat history differs.
            GossipNode victim = nodes.get(index);
            observers.get(index).gone = true;
            long killed = System.nanoTime();
            victim.abort();
            first.add(BenchNodes.millisUntil(
                    killed, TIMEOUT_SECONDS, () -> running().anyMatch(observer -> !observer.sees(victim.self()))));
            all.add(deadForAll(victim.self(), killed));
            TimeUnit.MILLISECONDS.sleep(500);
        }
        return "{\"all_ms\":" + all.json() + ",\"first_ms\":" + first.json() + ",\"timeouts\":" + all.timeouts() + "}";
    }

    /** Waits until no member considers the victim live. Returns the milliseconds since the kill, or NaN on timeout. */
    double deadForAll(NodeIdentity victim, long killedNanos) throws InterruptedException {
        return BenchNodes.millisUntil(
                killedNanos, TIMEOUT_SECONDS, () -> running().noneMatch(observer -> observer.sees(victim)));
    }

    private Stream<Observer> running() {
        return observers.stream().filter(observer -> !observer.gone);
    }

    void abort() throws Exception {
        await(Future.all(nodes.stream().map(GossipNode::abort).toList()));
    }
}

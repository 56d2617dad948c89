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

/** Members in one process that were all started at once with the first of them as seed node, each with an observer. */
final class BenchCluster {
    private static final int TIMEOUT_SECONDS = 30;

    /** What one member sees of the others, kept on its context and read by the thread that measures. */
    private static final class Observer {
        private final BitSet live =
                new BitSet(); // by number: sets of all pairs would show in the memory that is measured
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

    final CountingTransport transport;
    final List<GossipNode> nodes = new ArrayList<>();
    private final List<Observer> observers = new ArrayList<>();
    private final long startedNanos = System.nanoTime();
    private final IntFunction<Future<GossipNode>> starter;
    private final int size;

    /** {@code options} gives those of each member by its number; the first one listens at {@code base}. */
    BenchCluster(Vertx vertx, int size, int base, IntFunction<GossipNodeOptions> options, CountingTransport transport)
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

    /** Starts a member and an observer of it. */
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

    /** Waits until every member sees all others; returns the time since the start, ms, or NaN if it takes too long. */
    double converged(int timeoutSeconds) throws InterruptedException {
        return BenchNodes.millisUntil(startedNanos, timeoutSeconds, () -> allSee(nodes.size()));
    }

    /** Whether every member sees so many live, itself included. */
    boolean allSee(int members) {
        return observers.stream().allMatch(observer -> observer.seen() == members - 1);
    }

    int losses() {
        return observers.stream().mapToInt(observer -> observer.losses.get()).sum();
    }

    int seenPairs() {
        return observers.stream().mapToInt(observer -> observer.seen()).sum();
    }

    /** Members that come one after the other: how long until all see all. */
    Samples newcomers(int trials) throws Exception {
        Samples times = new Samples();
        for (int trial = 0; trial < trials; trial++) {
            long from = System.nanoTime();
            nodes.add(await(start(nodes.size())));
            times.add(BenchNodes.millisUntil(from, TIMEOUT_SECONDS, () -> allSee(nodes.size())));
            TimeUnit.MILLISECONDS.sleep(500);
        }
        return times;
    }

    String detect(int trials) throws Exception {
        Samples first = new Samples();
        Samples all = new Samples();
        for (int trial = 0; trial < trials; trial++) {
            int index = size - 1 - trial; // newcomers are judged by other gaps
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

    /** Waits until nobody takes a member for live; returns the time since it was killed, ms, or NaN. */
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

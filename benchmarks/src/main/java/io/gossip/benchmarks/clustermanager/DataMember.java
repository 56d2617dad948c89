/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import io.gossip.transport.GossipNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A member that executes shared data commands. Under load, it reports the start time and the milliseconds of each
 * operation.
 */
public final class DataMember {
    /** The result of a failed command. */
    static final long FAILED = -1;

    static final List<String> OPERATIONS = List.of("incrementAndGet", "putIfAbsent", "get", "getLock");

    private static final long PAUSE_MILLIS = 20;
    private static final long TIMEOUT_MILLIS = 100_000;
    private static final int IN_FLIGHT = 200;

    /** A measurement ends early when it has added this many entries, so that it stays below {@code max-consistent-bytes}. */
    private static final int MAX_ENTRIES = 200_000;

    /** On two cores the common pool has one thread by default, and Hazelcast then starts a thread for each operation. */
    static final String COMMON_POOL = "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2";

    private final Vertx vertx;
    private final ClusterManager manager;
    private final Context context;
    private final Counter counter;
    private final AsyncMap<String, String> map;
    private final String own = ProcessHandle.current().pid() + "-";
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong open = new AtomicLong();
    private volatile boolean isLoaded;
    private volatile boolean hasFailed;

    private DataMember(Vertx vertx, ClusterManager manager) {
        this.vertx = vertx;
        this.manager = manager;
        this.context = vertx.getOrCreateContext();
        this.counter = vertx.sharedData().getCounter("counter").await();
        this.map = vertx.sharedData().<String, String>getAsyncMap("map").await();
    }

    /**
     * Runs a member.
     *
     * @param args the cluster manager, the member's host, and the host of another member
     * @throws IOException if commands cannot be read
     */
    public static void main(String[] args) throws IOException {
        System.setProperty("gossip.expected-members", "3");
        ClusterManager manager = ManagerUnderTest.valueOf(args[0]).manager(args[1], args[2]);
        DataMember member = new DataMember(BenchmarkMember.join(manager, args[1]), manager);
        BenchmarkMember.serve(0, member::execute);
    }

    /** Starts a member that joins through the member at {@code seedHost}, and does not wait for it. */
    static MemberDriver start(
            Cluster<MemberDriver> cluster,
            Network hosts,
            ManagerUnderTest kind,
            String classPath,
            int host,
            int seedHost) {
        List<String> jvmOptions = List.of(COMMON_POOL, "-cp", classPath);
        List<String> arguments = List.of(kind.name(), hosts.address(host), hosts.address(seedHost));
        return MemberDriver.start(cluster, hosts, host, jvmOptions, DataMember.class, arguments);
    }

    /** {@return whether a member sees all three members and can write} */
    static boolean isWorking(MemberDriver member) {
        return member.execute("members") == 3 && member.execute("add", 0) != FAILED;
    }

    private long execute(JsonObject command) {
        return switch (command.getString("command")) {
            case "members" -> manager.getNodes().size();
            case "leads" -> leads() ? 1 : 0;
            case "add" -> outcome(counter.addAndGet(command.getLong("amount")));
            case "lock" -> outcome(vertx.sharedData().getLock("door").map(1L));
            case "win" -> outcome(map.putIfAbsent("gold", manager.getNodeId()).map(former -> former == null ? 1L : 0L));
            case "latency" -> {
                List<Long> nanos = measure(command.getString("operation"), 1, command.getLong("millis"));
                yield hasFailed ? FAILED : BusSideBySide.median(nanos);
            }
            case "throughput" -> {
                long begin = System.nanoTime();
                int count = measure(command.getString("operation"), IN_FLIGHT, command.getLong("millis"))
                        .size();
                yield hasFailed ? FAILED : count * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - begin);
            }
            case "clear" -> outcome(map.clear().map(0L));
            case "load" -> {
                isLoaded = true;
                OPERATIONS.forEach(operation -> {
                    open.incrementAndGet();
                    load(operation);
                });
                yield 0;
            }
            case "rest" -> {
                isLoaded = false;
                ClientServerCluster.await(() -> open.get() == 0, 2 * TIMEOUT_MILLIS);
                yield 0;
            }
            case "heap" -> BenchmarkMember.heapMebibytes();
            // The thread with which MemberProgram watches the parent process does not count.
            case "threads" -> ManagementFactory.getThreadMXBean().getThreadCount() - 1;
            case "leave" -> vertx.close().map(0L).await();
            default -> throw new IllegalArgumentException("Unknown command: " + command);
        };
    }

    /** Returns whether this member is the leader. In Hazelcast, that is the oldest member. */
    private boolean leads() {
        if (manager instanceof GossipClusterManager gossip) {
            GossipNode node = Objects.requireNonNull(gossip.node());
            return node.self()
                    .nodeId()
                    .equals(node.group().orElseThrow().status().await().leader());
        }
        return manager.getNodes().get(0).equals(manager.getNodeId());
    }

    private static long outcome(Future<Long> operation) {
        return operation
                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .otherwise(FAILED)
                .await();
    }

    /** Performs an uncontended operation: no other caller uses the same lock or key. */
    private Future<?> perform(String operation) {
        long number = keys.incrementAndGet();
        return switch (operation) {
            case "incrementAndGet" -> counter.incrementAndGet();
            case "putIfAbsent" -> map.putIfAbsent(own + number, "value");
            case "get" -> map.get(own + number);
            default ->
                vertx.sharedData().getLock(own + number % 1_000).andThen((lock, failure) -> {
                    if (failure == null) {
                        lock.release();
                    }
                });
        };
    }

    /** {@return the nanoseconds that each successful operation took} */
    private List<Long> measure(String operation, int inFlight, long millis) {
        List<Long> nanos = Collections.synchronizedList(new ArrayList<>());
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        List<Promise<Void>> chains =
                Stream.generate(Promise::<Void>promise).limit(inFlight).toList();
        context.runOnContext(now -> chains.forEach(chain -> repeat(operation, endNanos, nanos, chain)));
        chains.forEach(chain -> chain.future().await());
        return nanos;
    }

    private void repeat(String operation, long endNanos, List<Long> nanos, Promise<Void> chain) {
        long begin = System.nanoTime();
        if (begin - endNanos > 0 || (operation.equals("putIfAbsent") && nanos.size() >= MAX_ENTRIES)) {
            chain.complete();
            return;
        }
        perform(operation).onComplete(done -> {
            if (done.succeeded()) {
                nanos.add(System.nanoTime() - begin);
            } else {
                hasFailed = true;
            }
            context.runOnContext(now -> repeat(operation, endNanos, nanos, chain));
        });
    }

    private void load(String operation) {
        if (!isLoaded) {
            open.decrementAndGet();
            return;
        }
        long begin = System.currentTimeMillis();
        perform(operation).timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).onComplete(done -> {
            BenchmarkMember.report(
                    begin,
                    done.succeeded() ? Long.toString(System.currentTimeMillis() - begin) : BenchmarkMember.NO_RESPONSE);
            vertx.setTimer(PAUSE_MILLIS, timer -> load(operation));
        });
    }
}

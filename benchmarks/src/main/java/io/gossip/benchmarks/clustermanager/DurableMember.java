/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.common.status.ConsistentDirectory;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A member that overwrites the keys of a consistent map. A write that fails makes its command fail. */
public final class DurableMember {
    static final int MEMBERS = 3;

    private static final long START_TIMEOUT_MILLIS = 120_000;

    private final String name;
    private final Vertx vertx;
    private final ConsistentData data;
    private final Context context;
    private final AsyncMap<String, String> map;
    private final List<GossipLock> locks = new ArrayList<>();
    private final Trickle trickle = new Trickle();

    private DurableMember(String name, Vertx vertx) {
        this.name = name;
        this.vertx = vertx;
        this.data = ConsistentData.of(vertx);
        this.context = vertx.getOrCreateContext();
        this.map = vertx.sharedData().<String, String>getAsyncMap("map").await();
    }

    /**
     * Runs a member.
     *
     * @param args the member's host, and the host of another member
     * @throws IOException if commands cannot be read
     */
    public static void main(String[] args) throws IOException {
        System.setProperty("gossip.expected-members", Integer.toString(MEMBERS));
        System.setProperty("gossip.node-id", args[0]);
        Vertx vertx = BenchmarkMember.join(ManagerUnderTest.GOSSIP.manager(args[0], args[1]), args[0]);
        BenchmarkMember.serve(0, new DurableMember(args[0], vertx)::execute);
    }

    /** Starts three members, and waits until each can write. */
    static List<MemberDriver> start(
            Cluster<MemberDriver> cluster, Network hosts, int firstHost, String classPath, boolean isDurable) {
        return start(cluster, launcher(cluster, hosts, firstHost, List.of("-cp", classPath), isDurable));
    }

    /** {@return what starts the member with an index from 0 to 2, whose seed node is the next one} */
    static IntFunction<MemberDriver> launcher(
            Cluster<MemberDriver> cluster, Network hosts, int firstHost, List<String> jvmOptions, boolean isDurable) {
        return index -> {
            int host = firstHost + index;
            List<String> options = new ArrayList<>(jvmOptions);
            if (isDurable) {
                options.add("-Dgossip.consistent-data-dir=" + directory(cluster, host));
            }
            List<String> arguments = List.of(hosts.address(host), hosts.address(firstHost + (index + 1) % MEMBERS));
            return MemberDriver.start(cluster, hosts, host, options, DurableMember.class, arguments);
        };
    }

    static List<MemberDriver> start(Cluster<MemberDriver> cluster, IntFunction<MemberDriver> launcher) {
        List<MemberDriver> members =
                IntStream.range(0, MEMBERS).mapToObj(launcher).toList();
        members.forEach(MemberDriver::awaitReady);
        if (!ClientServerCluster.await(
                () -> members.stream().allMatch(member -> member.execute("voters") == MEMBERS), START_TIMEOUT_MILLIS)) {
            throw new IllegalStateException("The members did not form a group. See " + cluster.directory());
        }
        return members;
    }

    static Path directory(Cluster<?> cluster, int host) {
        return cluster.directory().resolve("data-" + host).toAbsolutePath();
    }

    static MemberDriver follower(List<MemberDriver> members) {
        return members.stream()
                .filter(member -> member.execute("leads") == 0)
                .findFirst()
                .orElseThrow();
    }

    private long execute(JsonObject command) {
        long begin = System.nanoTime();
        return switch (command.getString("command")) {
            case "voters" ->
                data.counter("starts")
                        .incrementAndGet()
                        .compose(written -> data.status())
                        .map(status -> status.voters().size())
                        .otherwise(0)
                        .await();
            case "leads" -> name.equals(data.status().await().leader()) ? 1 : 0;
            case "caughtUp" ->
                data.directory()
                        .summary()
                        .map(DurableMember::caughtUp)
                        .otherwise(0L)
                        .await();
            case "trickle" -> trickle.begin(command);
            case "endTrickle" -> trickle.end();
            case "trickleFailures" ->
                trickle.writes.stream().filter(Future::failed).count();
            case "trickleSlowest" -> trickle.slowestNanos.get();
            case "size" -> map.size().await();
            case "lock" -> {
                locks.add(data.lock(name, Duration.ofMinutes(1)).await());
                yield 0;
            }
            case "lost" ->
                locks.stream().filter(lock -> lock.lost().isComplete()).count();
            case "throughput" ->
                new Load(command).run().size() * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - begin);
            case "latency" -> BusSideBySide.median(new Load(command).run());
            case "slowest" -> Collections.max(new Load(command).run());
            default -> throw new IllegalArgumentException("Unknown command: " + command);
        };
    }

    private static long caughtUp(ConsistentDirectory.Summary summary) {
        return summary.replicas().stream()
                .filter(replica -> replica.isVoter() && Objects.equals(replica.lag(), 0L))
                .count();
    }

    /** A light load in the background, whose failures are counted. */
    private final class Trickle {
        private static final long INTERVAL_MILLIS = 100;

        private final List<Future<Void>> writes = new CopyOnWriteArrayList<>();
        private final AtomicLong slowestNanos = new AtomicLong();
        private volatile boolean hasEnded;

        long begin(JsonObject command) {
            String value = "y".repeat(command.getInteger("bytes"));
            int keys = command.getInteger("keys");
            vertx.setPeriodic(INTERVAL_MILLIS, id -> {
                if (hasEnded) {
                    return;
                }
                long begin = System.nanoTime();
                writes.add(map.put("key" + writes.size() % keys, value)
                        .andThen(ended -> slowestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max)));
            });
            return 0;
        }

        /** {@return the number of writes, once all have ended} */
        long end() {
            hasEnded = true;
            vertx.timer(INTERVAL_MILLIS).await(); // the timer's handler may be running
            Future.join(writes).otherwiseEmpty().await();
            return writes.size();
        }
    }

    /** Writes until both its time and its number of writes are reached. */
    private final class Load {
        private final List<Long> nanos = new ArrayList<>();
        private final int writers;
        private final int keys;
        private final int writes;
        private final String value;
        private final long endNanos;
        private int count;

        Load(JsonObject command) {
            writers = command.getInteger("writers");
            keys = command.getInteger("keys");
            writes = command.getInteger("writes", 1);
            value = "x".repeat(command.getInteger("bytes"));
            endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(command.getLong("millis", 0L));
        }

        /** {@return the duration of each write} */
        List<Long> run() {
            List<Promise<Void>> ends =
                    Stream.generate(Promise::<Void>promise).limit(writers).toList();
            context.runOnContext(now -> ends.forEach(this::write));
            Future.all(ends.stream().map(Promise::future).toList()).await();
            return nanos;
        }

        private void write(Promise<Void> end) {
            long begin = System.nanoTime();
            if (count >= writes && begin - endNanos >= 0) {
                end.complete();
                return;
            }
            map.put("key" + count++ % keys, value).onFailure(end::fail).onSuccess(done -> {
                nanos.add(System.nanoTime() - begin);
                write(end);
            });
        }
    }
}

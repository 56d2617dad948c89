/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ConsistentData;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An application that never retries. It counts the outcomes of each trial, under names that {@link Hiccups} reads. */
public final class HiccupMember {
    static final int MEMBERS = 3;

    /** In each round, every member gets a publication and a message to its own address. */
    static final int MESSAGES_PER_ROUND = 2;

    private static final long ROUND_MILLIS = 250;

    private final Vertx vertx;
    private final ClusterManager manager;
    private final int self;
    private final Context context;
    private final Counter counter;
    private final AsyncMap<String, String> map;
    private final AsyncMap<String, String> eventual;
    private @Nullable Lock lock;

    // These are confined to the context.
    private final Map<Integer, Map<String, Long>> figures = new HashMap<>();
    private final Set<String> received = new HashSet<>();
    private final Map<String, Long> latestRounds = new HashMap<>();
    private TimerHandle timer = TimerHandle.NONE;

    private HiccupMember(Vertx vertx, ClusterManager manager, int self) {
        this.vertx = vertx;
        this.manager = manager;
        this.self = self;
        context = vertx.getOrCreateContext();
        counter = vertx.sharedData().getCounter("counter").await();
        map = vertx.sharedData().<String, String>getAsyncMap("map").await();
        eventual = vertx.sharedData().<String, String>getAsyncMap("eventual").await();
        vertx.eventBus().consumer("all", this::receive).completion().await();
        vertx.eventBus().consumer("one" + self, this::receive).completion().await();
        vertx.eventBus()
                .consumer("echo", request -> request.reply(""))
                .completion()
                .await();
        vertx.eventBus()
                .consumer("echo" + self, request -> request.reply(""))
                .completion()
                .await();
    }

    /**
     * Runs a member.
     *
     * @param args the cluster manager, the member's host, the host of the first member, and the member's number
     * @throws IOException if commands cannot be read
     */
    public static void main(String[] args) throws IOException {
        ClusterManager manager = ManagerUnderTest.valueOf(args[0]).manager(args[1], args[2]);
        if (manager instanceof GossipClusterManager gossip) {
            gossip.setEventualMaps(Set.of("eventual"));
        }
        HiccupMember member =
                new HiccupMember(BenchmarkMember.join(manager, args[1]), manager, Integer.parseInt(args[3]));
        BenchmarkMember.serve(0, member::execute);
    }

    private long execute(JsonObject command) {
        int trial = command.getInteger("amount", 0);
        String name = command.getString("command");
        switch (name) {
            case "start" ->
                context.runOnContext(
                        now -> timer = TimerHandleFactory.setPeriodic(vertx, ROUND_MILLIS, tick -> round(trial)));
            case "stop" -> context.runOnContext(now -> timer.cancel());
            case "lock" -> lock = vertx.sharedData().getLock("lock" + trial).await();
            case "release" -> Objects.requireNonNull(lock).release();
            case "members" -> {
                return manager.getNodes().size();
            }
            case "leader" -> {
                return leader();
            }
            default -> {
                CompletableFuture<Long> value = new CompletableFuture<>();
                context.runOnContext(now -> value.complete(figures(trial).getOrDefault(name, 0L)));
                return value.join();
            }
        }
        return 0;
    }

    /** Hazelcast's leader is its oldest member. In gossip, a member's node id is its number. */
    private int leader() {
        return manager instanceof GossipClusterManager
                ? Integer.parseInt(Objects.requireNonNull(
                                ConsistentData.of(vertx).status().await().leader())
                        .substring(0, 1))
                : 0;
    }

    private Map<String, Long> figures(int trial) {
        return figures.computeIfAbsent(trial, first -> new HashMap<>());
    }

    private void round(int trial) {
        Map<String, Long> own = figures(trial);
        String body = trial + " " + self + " " + System.currentTimeMillis() + " " + own.merge("rounds", 1L, Long::sum);
        vertx.eventBus().publish("all", body);
        for (int member = 0; member < MEMBERS; member++) {
            vertx.eventBus().send("one" + member, body);
        }
        watch(own, "shared requests", vertx.eventBus().request("echo", ""));
        watch(own, "single requests", vertx.eventBus().request("echo" + (self + 1) % MEMBERS, ""));
        watch(own, "operations", counter.incrementAndGet());
        watch(own, "operations", map.putIfAbsent(body, ""));
        watch(own, "operations", map.get(body));
        watch(own, "operations", eventual.put(body, ""));
    }

    private void watch(Map<String, Long> own, String kind, Future<?> operation) {
        long startNanos = System.nanoTime();
        own.merge(kind, 1L, Long::sum);
        own.merge("open", 1L, Long::sum);
        operation.onComplete(result -> context.runOnContext(now -> {
            own.merge("open", -1L, Long::sum);
            own.merge("slowest " + kind, (System.nanoTime() - startNanos) / 1_000_000, Math::max);
            if (result.succeeded()) {
                own.merge("successful " + kind, 1L, Long::sum);
            } else {
                System.err.println("One of the " + kind + " failed: " + result.cause());
            }
        }));
    }

    private void receive(Message<String> message) {
        String[] fields = message.body().split(" ", -1);
        Map<String, Long> own = figures(Integer.parseInt(fields[0]));
        own.merge(
                received.add(message.address() + " " + message.body()) ? "from " + fields[1] : "duplicates",
                1L,
                Long::sum);
        long round = Long.parseLong(fields[3]);
        if (round < latestRounds.merge(message.address() + " " + fields[0] + " " + fields[1], round, Math::max)) {
            own.merge("reordered", 1L, Long::sum);
        }
        own.merge("slowest messages", System.currentTimeMillis() - Long.parseLong(fields[2]), Math::max);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.consistent.GossipLock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A member of {@link ConsumerBursts}. It holds a lock, publishes to one address, and registers consumers on command. */
public final class BurstMember {
    private static final String ADDRESS = "news";

    /** Keeps the numbers of direct registrations apart from those that Vert.x assigns. */
    private static final long FIRST_NUMBER = 1L << 40;

    /** The ways to register consumers. */
    enum Work {
        ONE_ADDRESS("one address"),
        MANAGER_ONLY("one address, the cluster manager alone"),
        VERTX_ONLY("one address, Vert.x without a cluster"),
        MANY_ADDRESSES("one address each");

        final String description;

        Work(String description) {
            this.description = description;
        }
    }

    private final ClusterManager manager;
    private final Vertx vertx;
    private final Vertx unclustered = Vertx.vertx();
    private final AtomicLong lostLocks = new AtomicLong();

    private BurstMember(ClusterManager manager, String host) {
        this.manager = manager;
        this.vertx = BenchmarkMember.join(manager, host);
    }

    /**
     * Runs a member.
     *
     * @param args the cluster manager, the member's host, and the first member's host
     * @throws IOException if commands cannot be read
     */
    public static void main(String[] args) throws IOException {
        BurstMember member = new BurstMember(ManagerUnderTest.valueOf(args[0]).manager(args[1], args[2]), args[1]);
        BenchmarkMember.serve(0, member::execute);
    }

    private long execute(JsonObject command) {
        return switch (command.getString("command")) {
            case "members" -> manager.getNodes().size();
            case "prepare" -> prepare();
            case "burst" -> burst(Work.valueOf(command.getString("work")), command.getInteger("amount"));
            case "lost-locks" -> lostLocks.get();
            default -> throw new IllegalArgumentException("Unknown command: " + command);
        };
    }

    /** The bus follows the consumers of an address from its first message on, for as long as there are any. */
    private long prepare() {
        vertx.eventBus().consumer(ADDRESS, message -> {}).completion().await();
        vertx.eventBus().publisher(ADDRESS).write("").await();
        if (vertx.sharedData().getLockWithTimeout(manager.getNodeId(), 60_000).await() instanceof GossipLock lock) {
            lock.lost().onSuccess(lost -> lostLocks.incrementAndGet());
        }
        return 0;
    }

    private long burst(Work work, int count) {
        Vertx owner = work == Work.VERTX_ONLY ? unclustered : vertx;
        Context context = owner.getOrCreateContext();
        if (work == Work.MANAGER_ONLY) {
            String nodeId = manager.getNodeId();
            IntFunction<RegistrationInfo> info = i -> new RegistrationInfo(nodeId, FIRST_NUMBER + i, false);
            atOnce(context, count, i -> Future.future(done -> manager.addRegistration(ADDRESS, info.apply(i), done)));
            atOnce(
                    context,
                    count,
                    i -> Future.future(done -> manager.removeRegistration(ADDRESS, info.apply(i), done)));
        } else {
            List<MessageConsumer<Object>> consumers = new ArrayList<>();
            atOnce(context, count, i -> {
                String address = work == Work.MANY_ADDRESSES ? "user-" + i : ADDRESS;
                consumers.add(owner.eventBus().consumer(address, message -> {}));
                return consumers.get(i).completion();
            });
            atOnce(context, count, i -> consumers.get(i).unregister());
        }
        return count;
    }

    private static void atOnce(Context context, int count, IntFunction<Future<Void>> operation) {
        Promise<List<Future<Void>>> started = Promise.promise();
        context.runOnContext(now ->
                started.complete(IntStream.range(0, count).mapToObj(operation).toList()));
        started.future().compose(Future::all).await();
    }
}

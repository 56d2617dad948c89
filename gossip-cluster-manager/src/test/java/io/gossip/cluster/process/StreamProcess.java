/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.common.internal.status.BusUsage;
import io.gossip.testkit.MemberProgram;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The commands of a {@link MemberProgram} that publishes or consumes 3 MB of numbered messages a second, and can hang. */
public final class StreamProcess {
    static final int MESSAGES_PER_SECOND = 300;

    private final GossipClusterManager manager =
            new GossipClusterManager(GossipNodeOptions.ofProcess().setListenAddress("127.0.0.1:0"));
    private final Vertx vertx = MemberProgram.join(
            manager,
            new VertxOptions().setEventLoopPoolSize(1).setBlockedThreadCheckInterval(TimeUnit.HOURS.toMillis(1)));
    private final GossipNode node = Objects.requireNonNull(manager.node());
    private final Semaphore resumed = new Semaphore(0);
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger received = new AtomicInteger();
    private final AtomicInteger highest = new AtomicInteger();

    private StreamProcess() {}

    /** Runs a member that is configured by system properties. */
    public static void main(String[] args) throws IOException {
        StreamProcess member = new StreamProcess();
        MemberProgram.serve(
                JsonObject.of("address", member.node.listenAddress().toString()),
                Runnable::run,
                command -> member.execute(command).map(done -> member.status()));
    }

    private Future<?> execute(JsonObject command) {
        return switch (command.getString("command")) {
            case "consume" ->
                vertx.eventBus()
                        .<Buffer>consumer("news", message -> {
                            received.incrementAndGet();
                            highest.accumulateAndGet(message.body().getInt(0), Math::max);
                        })
                        .completion();
            case "publish" -> Future.<Void>future(done -> publish(10, done));
            case "hang" ->
                Future.future(hung -> vertx.runOnContext(now -> {
                    hung.complete();
                    resumed.acquireUninterruptibly();
                }));
            case "resume" -> {
                resumed.release();
                yield Future.succeededFuture();
            }
            case "status" -> Future.succeededFuture();
            default -> Future.failedFuture("Unknown command: " + command);
        };
    }

    private void publish(int tenthsLeft, Promise<Void> done) {
        if (tenthsLeft == 0) {
            done.complete();
            return;
        }
        vertx.setTimer(100, timer -> publish(tenthsLeft - 1, done));
        for (int i = 0; i < MESSAGES_PER_SECOND / 10; i++) {
            vertx.eventBus().publish("news", Buffer.buffer(new byte[10_000]).setInt(0, sent.incrementAndGet()));
        }
    }

    private JsonObject status() {
        BusUsage usage = BusUsage.of(node);
        return JsonObject.of("sent", sent.get(), "received", received.get(), "highest", highest.get())
                .put("queued", usage.queuedBytes())
                .put("rejected", usage.rejectedMessages());
    }
}

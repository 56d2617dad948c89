/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * One side of {@code benchmarks/bus-release}: a sender and a consumer at two members in this JVM, so every message crosses a TCP connection.
 * For each input line {@code LANES SENDS MILLISECONDS}, it prints the messages per second. Each lane repeats that many sends and one request.
 *
 * <p>Without an offer, this class also runs with the jars of the last release.
 */
public final class BusTurns {
    private static final String ADDRESS = "portfolio";
    private static final String BODY = "x".repeat(100);

    private BusTurns() {}

    /**
     * Runs turns until the input ends.
     *
     * @param args {@code offer} to offer the consumer as a service, or any other name of the side
     * @throws IOException if the input cannot be read
     */
    public static void main(String[] args) throws IOException {
        GossipClusterManager first = new GossipClusterManager(options());
        Vertx server = start(first);
        GossipNode node = Objects.requireNonNull(first.node());
        MessageConsumer<String> consumer = server.eventBus().consumer(ADDRESS, message -> {
            if (message.replyAddress() != null) {
                message.reply(BODY);
            }
        });
        consumer.completion().await();
        if (args[0].equals("offer")) {
            Offering.offer(server, node, consumer);
        }
        Vertx sender = start(new GossipClusterManager(
                options().addSeedNode(node.self().gossipAddress().toString())));
        Context context = sender.getOrCreateContext();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            Turn turn = new Turn(sender.eventBus(), Integer.parseInt(words[1]), Long.parseLong(words[2]));
            System.out.println(turn.run(context, Integer.parseInt(words[0])));
        }
        sender.close().await();
        server.close().await();
    }

    private static GossipNodeOptions options() {
        return new GossipNodeOptions().setListenAddress("127.0.0.1:0");
    }

    private static Vertx start(GossipClusterManager manager) {
        return Vertx.builder().withClusterManager(manager).buildClustered().await();
    }

    /** A class of its own, so that the last release never loads it. */
    private static final class Offering {
        private Offering() {}

        static void offer(Vertx vertx, GossipNode node, MessageConsumer<String> consumer) {
            vertx.deployVerticle(new GossipVerticle(new GossipOptions(), node)).await();
            ServiceRegistry.create(vertx).offer(ADDRESS, consumer).await();
        }
    }

    /** Confined to the sender's context. */
    private static final class Turn {
        private final EventBus bus;
        private final int sends;
        private final long nanos;
        private final long startNanos = System.nanoTime();
        private long delivered;

        Turn(EventBus bus, int sends, long millis) {
            this.bus = bus;
            this.sends = sends;
            this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        }

        long run(Context context, int lanes) {
            Future<Void> all = Future.succeededFuture();
            for (int i = 0; i < lanes; i++) {
                Promise<Void> lane = Promise.promise();
                context.runOnContext(now -> next(lane));
                all = all.compose(others -> lane.future());
            }
            return all.map(done -> delivered * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNanos))
                    .await();
        }

        // Messages keep their order, so the reply also confirms the sends.
        private void next(Promise<Void> lane) {
            for (int i = 0; i < sends; i++) {
                bus.send(ADDRESS, BODY);
            }
            bus.request(ADDRESS, BODY).onComplete(reply -> replied(lane), lane::fail);
        }

        private void replied(Promise<Void> lane) {
            delivered += sends + 1;
            if (System.nanoTime() - startNanos < nanos) {
                next(lane);
            } else {
                lane.complete();
            }
        }
    }
}

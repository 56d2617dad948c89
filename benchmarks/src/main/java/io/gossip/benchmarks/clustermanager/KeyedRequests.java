/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.cluster.KeyedBus;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Compares keyed requests with plain ones. One member sends, and three others in the same JVM share the consumers, so every
 * request crosses a TCP connection. The two sides alternate, and the ratio is the median of the ratios of all rounds.
 */
public final class KeyedRequests {
    private static final int SERVERS = 3;
    private static final int WARM_UP_ROUNDS = 6;
    private static final String BODY = "x".repeat(100);
    private static final List<String> KEYS =
            IntStream.range(0, 10_000).mapToObj(i -> "customer-" + i).toList();

    private record Node(Vertx vertx, GossipClusterManager manager, Context context) {}

    private KeyedRequests() {}

    /**
     * Prints a Markdown table.
     *
     * @param args the number of rounds, and the milliseconds per measurement
     */
    public static void main(String[] args) {
        int rounds = Integer.parseInt(args[0]);
        long nanos = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(args[1]));
        List<Node> nodes = new ArrayList<>();
        try {
            while (nodes.size() <= SERVERS) {
                nodes.add(start(nodes));
            }
            System.out.println("| consumers | in flight | plain, us per request | keyed, us per request | ratio |");
            System.out.println("| --- | --- | --- | --- | --- |");
            for (int consumers : new int[] {3, 100}) {
                String name = "orders-" + consumers;
                for (int i = 0; i < consumers; i++) {
                    listen(nodes.get(1 + i % SERVERS), name);
                }
                for (int inFlight : new int[] {64, 1}) {
                    System.out.println("| " + consumers + " | " + inFlight + " | "
                            + compare(nodes.get(0), name, inFlight, rounds, nanos) + " |");
                }
            }
        } finally {
            nodes.forEach(node -> node.vertx.close().await());
        }
    }

    private static Node start(List<Node> others) {
        GossipNodeOptions options = new GossipNodeOptions().setListenAddress("127.0.0.1:0");
        others.forEach(other -> options.addSeedNode(Objects.requireNonNull(other.manager.node())
                .self()
                .gossipAddress()
                .toString()));
        GossipClusterManager manager = new GossipClusterManager(options);
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        return new Node(vertx, manager, vertx.getOrCreateContext());
    }

    private static void listen(Node server, String name) {
        Future.all(
                        server.vertx
                                .eventBus()
                                .consumer(name, request -> request.reply(BODY))
                                .completion(),
                        KeyedBus.create(server.manager, name)
                                .consumer(request -> request.reply(BODY))
                                .completion())
                .await();
    }

    private static String compare(Node sender, String name, int inFlight, int rounds, long nanos) {
        KeyedBus bus = KeyedBus.create(sender.manager, name);
        List<IntFunction<Future<Message<String>>>> sides = List.of(
                i -> sender.vertx.eventBus().request(name, BODY), i -> bus.request(KEYS.get(i % KEYS.size()), BODY));
        double[][] micros = new double[2][rounds];
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (int turn = 0; turn < 2; turn++) {
                int side = (round + turn) & 1;
                double measured = new Measurement(sides.get(side), inFlight, nanos).run(sender.context);
                if (round >= 0) {
                    micros[side][round] = measured;
                }
            }
        }
        double[] ratios = IntStream.range(0, rounds)
                .mapToDouble(round -> micros[1][round] / micros[0][round])
                .toArray();
        return String.format(Locale.ROOT, "%.1f | %.1f | %.2f", median(micros[0]), median(micros[1]), median(ratios));
    }

    private static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Keeps a fixed number of requests in flight for some time. Confined to the sender's context. */
    private static final class Measurement {
        private final IntFunction<Future<Message<String>>> request;
        private final long nanos;
        private final long startNanos = System.nanoTime();
        private final Promise<Double> microsPerRequest = Promise.promise();
        private int inFlight;
        private int sent;

        Measurement(IntFunction<Future<Message<String>>> request, int inFlight, long nanos) {
            this.request = request;
            this.inFlight = inFlight;
            this.nanos = nanos;
        }

        double run(Context context) {
            context.runOnContext(now -> IntStream.range(0, inFlight).forEach(lane -> next()));
            return microsPerRequest.future().await();
        }

        private void next() {
            request.apply(sent++).onComplete(reply -> replied(), microsPerRequest::tryFail);
        }

        private void replied() {
            long elapsedNanos = System.nanoTime() - startNanos;
            if (elapsedNanos < nanos) {
                next();
            } else if (--inFlight == 0) {
                microsPerRequest.tryComplete(elapsedNanos / 1_000.0 / sent);
            }
        }
    }
}

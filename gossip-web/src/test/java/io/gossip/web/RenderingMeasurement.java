/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.InMemoryNetwork;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.Proxy;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

/**
 * Prints the CPU time of rendering a state of 200,000 keys after one has changed, for {@code benchmarks/polling}. It
 * counts the rendering threads and the node's event loop, but not the event loop that sends the bytes. It uses only released
 * API. The arguments are the name of the side and the number of turns.
 */
final class RenderingMeasurement {
    private static final int KEYS = 200_000;
    private static final int WARM_UP_TURNS = 20;
    private static final long PAUSE_MILLIS = 1_100; // longer than a gossip interval, so that no heartbeat is cached

    private RenderingMeasurement() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(8));
        try {
            measure(vertx, args[0], Integer.parseInt(args[1]));
        } finally {
            vertx.close().await();
        }
    }

    private static void measure(Vertx vertx, String side, int turns) throws IOException, InterruptedException {
        Map<String, String> keys = new LinkedHashMap<>();
        for (int i = 0; i < KEYS; i++) {
            keys.put("shard:" + i, new UUID(i, i).toString());
        }
        GossipVerticle member = new GossipVerticle(
                new GossipOptions().setInitialKeyValues(keys), new InMemoryNetwork(new Random(1)).transport());
        GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
        vertx.deployVerticle(member).await();
        vertx.deployVerticle(web).await();
        Thread node = member.node().withState(access -> Thread.currentThread()).await();
        GossipService service = GossipService.create(vertx, "gossip");
        Random random = new Random(1);
        for (String path : List.of("/", "/api/v1/keys")) {
            URI uri = URI.create("http://127.0.0.1:" + web.actualPort() + path);
            for (int turn = -WARM_UP_TURNS; turn < turns; turn++) {
                service.set("shard:" + random.nextInt(KEYS), new UUID(random.nextLong(), 0).toString())
                        .await();
                Thread.sleep(turn < 0 ? 20 : PAUSE_MILLIS);
                long before = cpuNanos(node);
                try (InputStream body =
                        uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                    body.transferTo(OutputStream.nullOutputStream());
                }
                if (turn >= 0) {
                    System.out.printf(
                            Locale.ROOT,
                            "rendering `%s` after one change\t%s\tms\t%.3f%n",
                            path,
                            side,
                            (cpuNanos(node) - before) / 1e6);
                }
            }
        }
    }

    private static long cpuNanos(Thread node) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.equals(node) || thread.getName().startsWith("gossip-render"))
                .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
                .sum();
    }
}

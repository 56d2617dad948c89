/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.breadth;

import com.sun.management.ThreadMXBean;
import io.gossip.benchmarks.Heap;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A member with both verticles. It answers each line of its input with a number:
 *
 * <ul>
 *   <li>{@code OPERATION MILLISECONDS} repeats one of the {@link Operations} for that time, at least once, and prints the count;
 *   <li>{@code allocated} prints the bytes that its threads have allocated;
 *   <li>{@code heap} prints the bytes in use after a full collection.
 * </ul>
 */
public final class MeasuredMember {
    private static final int MAX_CLIENTS = 2_000;

    private MeasuredMember() {}

    /**
     * Runs commands until the input ends.
     *
     * @param args the port for gossip and HTTP, the number of {@link Peers}, and the number of keys
     * @throws IOException if the input cannot be read
     */
    public static void main(String[] args) throws IOException {
        int port = Integer.parseInt(args[0]);
        Vertx vertx = Vertx.vertx();
        JsonObject web = JsonObject.of("port", port, "maxEventStreams", MAX_CLIENTS, "maxHeldAnswers", MAX_CLIENTS);
        vertx.deployVerticle(new GossipWebVerticle(), new DeploymentOptions().setConfig(web))
                .await();
        vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(Peers.options("measured", port, port))))
                .await();
        Operations operations = new Operations(vertx, Integer.parseInt(args[1]), Integer.parseInt(args[2]));
        Map<Long, Long> allocated = new HashMap<>();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String[] words = line.split(" ", -1);
                long answer = switch (words[0]) {
                    case "allocated" -> allocatedBytes(allocated);
                    case "heap" -> Heap.bytesAfterGc();
                    default -> repeat(operations.named(words[0]), Long.parseLong(words[1]));
                };
                System.out.println(answer);
            }
        } finally {
            System.out.close(); // reports a failure, after which the threads of Vert.x keep the process alive
        }
        vertx.close().await();
    }

    private static long repeat(Runnable operation, long millis) {
        long startNanos = System.nanoTime();
        long count = 0;
        do {
            operation.run();
            count++;
        } while (System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(millis));
        return count;
    }

    /** Remembers each thread's bytes, so that the sum does not fall when an idle worker ends. */
    private static long allocatedBytes(Map<Long, Long> byThread) {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        for (long thread : threads.getAllThreadIds()) {
            byThread.merge(thread, threads.getThreadAllocatedBytes(thread), Math::max);
        }
        return byThread.values().stream().mapToLong(Long::longValue).sum();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One side of {@code benchmarks/bus-release publications}: a member writes its keys in bursts, and two verticles consume the
 * publications. For each input line {@code ADDRESS MILLISECONDS}, it prints the writes per second that both consumers of that address
 * have received. Each address has a member of its own, which publishes JSON only if the address needs it.
 *
 * <p>This class also runs with the jars of the last release.
 */
public final class PublicationTurns {
    private static final int BURST = 1_000;
    private static final int KEYS = 100;
    private static final int CONSUMERS = 2;

    private final Vertx vertx = Vertx.vertx();
    private final Semaphore receivedBursts = new Semaphore(0);
    private final GossipService service;
    private long writes;

    private PublicationTurns(String address) {
        GossipOptions options = new GossipOptions().setJsonPublications(address.endsWith(".json"));
        options.getNode().setClusterId(address).setListenAddress("127.0.0.1:0");
        vertx.deployVerticle(new GossipVerticle(options)).await();
        service = GossipService.create(vertx, "gossip");
        for (int i = 0; i < CONSUMERS; i++) {
            long[] count = {0};
            vertx.deployVerticle(context -> vertx.eventBus()
                            .localConsumer(address, message -> {
                                if (++count[0] % BURST == 0) {
                                    receivedBursts.release();
                                }
                            })
                            .completion())
                    .await();
        }
    }

    /**
     * Runs turns until the input ends.
     *
     * @param args the name of the side, which is not used
     * @throws IOException if the input cannot be read
     * @throws InterruptedException if interrupted while waiting for the consumers
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        PublicationTurns records = new PublicationTurns("gossip.keys");
        PublicationTurns json = new PublicationTurns("gossip.keys.json");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            System.out.println((words[0].endsWith(".json") ? json : records).run(Long.parseLong(words[1])));
        }
        records.vertx.close().await();
        json.vertx.close().await();
    }

    private long run(long millis) throws InterruptedException {
        long first = writes;
        long startNanos = System.nanoTime();
        do {
            for (int i = 0; i < BURST; i++) {
                service.set("k" + i % KEYS, "value-" + writes++);
            }
            if (!receivedBursts.tryAcquire(CONSUMERS, 30, TimeUnit.SECONDS)) {
                throw new IllegalStateException("The consumers have missed publications");
            }
        } while (System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(millis));
        return (writes - first) * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNanos);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.startup;

import io.gossip.cluster.GossipClusterManager;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.lang.management.ManagementFactory;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * A member for {@code benchmarks/start-stop}, which also runs it on the jars of a release. It prints {@code ready MILLIS} with the time
 * since the JVM started, {@code stored N} with the size of the map after it has added its sessions, and {@code counted} when consistent
 * data works. It leaves on SIGTERM.
 */
public final class StartStopMember {
    private static final int SESSIONS = 1_000;

    private StartStopMember() {}

    /**
     * Runs until the process is ended.
     *
     * @param args none; the settings are system properties
     */
    public static void main(String[] args) {
        Vertx vertx = Vertx.builder()
                .withClusterManager(new GossipClusterManager())
                .buildClustered()
                .await();
        long readyMillis = System.currentTimeMillis();
        System.out.println(
                "ready " + (readyMillis - ManagementFactory.getRuntimeMXBean().getStartTime()));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));

        AsyncMap<String, String> sessions = vertx.sharedData()
                .<String, String>getAsyncMap("vertx-web.sessions")
                .await();
        String value = "x".repeat(1_000);
        Future.all(IntStream.range(0, SESSIONS)
                        .mapToObj(i -> sessions.put(UUID.randomUUID().toString(), value))
                        .toList())
                .await();
        System.out.println("stored " + sessions.size().await());

        if (System.getProperty("gossip.expected-members") != null) {
            Counter counter = vertx.sharedData().getCounter("starts").await();
            while (!counter.get().map(true).otherwise(false).await()) {
                vertx.timer(100).await();
            }
            System.out.println("counted");
        }
    }
}

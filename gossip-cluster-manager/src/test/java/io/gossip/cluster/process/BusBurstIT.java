/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.common.internal.status.BusUsage;
import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A sender with the default queue limit, in a process that ends when its small heap is exhausted. */
@Tag("slow")
@Timeout(300)
class BusBurstIT {
    @Test
    void aSenderSurvivesABurstToAHungMemberAndLosesNothing(@TempDir Path directory) throws Exception {
        run("hung", "-Xmx256m", directory.resolve("log"));
    }

    @Test
    void aSenderSurvivesAnEndlessBurstOfJsonToASlowReader(@TempDir Path directory) throws Exception {
        run("slow", "-Xmx64m", directory.resolve("log"));
    }

    private static void run(String reader, String heap, Path log) throws Exception {
        List<String> flags = List.of(
                heap,
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"));
        Process process = new ProcessBuilder(ChildProcess.java(flags, Application.class, List.of(reader)))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(280, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Two members. The event loop of the consumer blocks until it is permitted to read the next message. */
    static final class Application {
        private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

        private final GossipNodeOptions options = new GossipNodeOptions()
                .setClusterId(UUID.randomUUID().toString())
                .setListenAddress("127.0.0.1:0")
                .setPhiThreshold(1_000);
        private final Vertx sender = start();
        private final Vertx consumer = start();
        private final Semaphore permits = new Semaphore(0);
        private final AtomicInteger received = new AtomicInteger();
        private int sent;

        public static void main(String[] arguments) {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
                thread.getThreadGroup().uncaughtException(thread, failure);
                System.exit(1);
            });
            new Application().run(arguments[0]);
            System.exit(0);
        }

        private void run(String reader) {
            consumer.eventBus()
                    .consumer("work", message -> {
                        permits.acquireUninterruptibly();
                        received.incrementAndGet();
                    })
                    .completion()
                    .await();
            if (reader.equals("hung")) {
                send(100_000, number -> "product-" + number);
                Waiting.until(permits::hasQueuedThreads, () -> "no message has arrived");
                assertThat(usage().rejectedMessages()).isZero();
            } else {
                outrunReader();
            }
            permits.release(sent);
            Waiting.until(
                    () -> received.get() + usage().rejectedMessages() == sent,
                    () -> received + " of " + sent + " have arrived: " + usage());
            Waiting.until(() -> usage().queuedBytes() == 0, () -> usage().toString());
        }

        /** Sends four times as fast as the consumer reads, until the rejected messages alone would have filled the heap. */
        private void outrunReader() {
            sender.eventBus().sender("work").write(order(sent++)).await();
            long messageBytes = order(0).encode().length();
            while (usage().rejectedMessages() * messageBytes < HEAP_BYTES) {
                send(100, Application::order);
                permits.release(25);
                assertThat(usage().queuedBytes()).isLessThan(HEAP_BYTES / 16 * 5);
            }
        }

        /** {@return a document that is several times larger on the heap than on the wire} */
        private static JsonObject order(int number) {
            JsonArray lines = new JsonArray();
            for (int i = 0; i < 20; i++) {
                lines.add(JsonObject.of("description", "x".repeat(80), "tags", JsonArray.of("new")));
            }
            return JsonObject.of("order", number, "lines", lines);
        }

        private void send(int count, IntFunction<Object> body) {
            Future.future(done -> sender.runOnContext(now -> {
                        for (int i = 0; i < count; i++) {
                            sender.eventBus().send("work", body.apply(sent++));
                        }
                        done.complete();
                    }))
                    .await();
        }

        private BusUsage usage() {
            return BusUsage.of(node(sender));
        }

        private static GossipNode node(Vertx member) {
            return Objects.requireNonNull(GossipClusterManager.of(member).node());
        }

        private Vertx start() {
            VertxOptions own = new VertxOptions().setEventLoopPoolSize(1);
            own.getEventBusOptions().setClusterPingInterval(3_600_000); // a slow machine must not abort the connection
            Vertx vertx = Vertx.builder()
                    .with(own)
                    .withClusterManager(new GossipClusterManager(options))
                    .buildClustered()
                    .await();
            options.addSeedNode(node(vertx).listenAddress().toString());
            return vertx;
        }
    }
}

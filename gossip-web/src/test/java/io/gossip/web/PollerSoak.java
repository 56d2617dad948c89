/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.KeyEvent;
import io.gossip.testkit.Waiting;
import io.gossip.transport.InMemoryNetwork;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * One member, of whose keys 100 change each second, with a blocked subscriber and 20 clients that poll the whole state at
 * 20 Mbit/s. The arguments are the number of keys, the minutes and the random seed. With 0 minutes, the run ends when each
 * client has a response, and asserts nothing about time.
 */
final class PollerSoak {
    static final String PASSED = "no response was truncated, and the subscriber ended at the final state";
    private static final int POLLERS = 20;
    private static final long NANOS_PER_BYTE = 400;
    private static final int CHANGES_PER_SECOND = 100;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setMaxWorkerExecuteTime(TimeUnit.DAYS.toNanos(1)));
    private final GossipService service = GossipService.create(vertx, "gossip");
    private final GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
    private final AtomicIntegerArray completed = new AtomicIntegerArray(POLLERS);
    private final AtomicLong longestWaitNanos = new AtomicLong();
    private final AtomicLong changes = new AtomicLong();
    private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
    private volatile boolean isSubscriberBlocked;
    private volatile boolean hasSeenLastKey;

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        new PollerSoak().run(Integer.parseInt(args[0]), Integer.parseInt(args[1]), new Random(Long.parseLong(args[2])));
        System.out.println(PASSED);
        Runtime.getRuntime().halt(0);
    }

    private void run(int keys, int minutes, Random random) {
        deploy(keys);
        new Thread(() -> write(keys, random)).start();
        Waiting.until(() -> isSubscriberBlocked, () -> "the subscriber got no change");
        for (int i = 0; i < POLLERS; i++) {
            int poller = i;
            new Thread(() -> poll(poller)).start();
            pauseUntil(System.nanoTime() + 5L * keys * NANOS_PER_BYTE); // spreads them over the time of one response
        }
        if (minutes == 0) {
            Waiting.until(() -> IntStream.range(0, POLLERS).allMatch(i -> completed.get(i) > 0), () -> completed);
        } else {
            long first = observeMinute(1);
            for (int minute = 2; minute <= minutes; minute++) {
                assertThat(observeMinute(minute)).as("MiB of live heap").isLessThanOrEqualTo(first + 16);
            }
        }
        Waiting.result(service.set("last", "1"));
        unblocked.complete(true);
        Waiting.until(() -> hasSeenLastKey, () -> "the subscriber did not reach the final state");
    }

    private void deploy(int keys) {
        Map<String, String> initial = new LinkedHashMap<>();
        for (int i = 0; i < keys; i++) {
            initial.put(key(i), new UUID(i, i).toString());
        }
        Waiting.result(vertx.deployVerticle(new GossipVerticle(
                new GossipOptions().setInitialKeyValues(initial), new InMemoryNetwork(new Random(1)).transport())));
        Waiting.result(vertx.deployVerticle(web));
        Waiting.result(vertx.deployVerticle(
                context -> ClusterView.follow(vertx, "gossip").onSuccess(view -> view.onKeys("", this::onKey)),
                new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
    }

    private void onKey(KeyEvent event) {
        isSubscriberBlocked = true;
        unblocked.join();
        if (event.key().equals("last")) {
            hasSeenLastKey = true;
        }
    }

    private static String key(int index) {
        return "shard:" + (1_000_000 + index);
    }

    private void write(int keys, Random random) {
        long start = System.nanoTime();
        while (!unblocked.isDone()) {
            Waiting.result(service.set(key(random.nextInt(keys)), new UUID(random.nextLong(), 0).toString()));
            pauseUntil(start + TimeUnit.SECONDS.toNanos(changes.incrementAndGet()) / CHANGES_PER_SECOND);
        }
    }

    /** Returns the mean live heap in MiB. Single samples vary with the responses in progress. */
    private long observeMinute(int minute) {
        int samples = 6;
        long start = System.nanoTime();
        long sum = 0;
        for (int i = 1; i <= samples; i++) {
            pauseUntil(start + TimeUnit.MINUTES.toNanos(i) / samples);
            System.gc();
            sum += Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        }
        long heap = (sum / samples) >> 20;
        int[] counts = IntStream.range(0, POLLERS)
                .map(i -> completed.getAndSet(i, 0))
                .sorted()
                .toArray();
        System.out.printf(
                "minute %d: %d to %d responses per poller, longest wait %d ms, heap %d MiB, %d changes so far%n",
                minute, counts[0], counts[POLLERS - 1], longestWaitNanos.getAndSet(0) / 1_000_000, heap, changes.get());
        assertThat(counts).as("responses in this minute").doesNotContain(0);
        return heap;
    }

    private void poll(int poller) {
        try (Socket socket = new Socket()) {
            socket.setReceiveBufferSize(256 * 1024);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), web.actualPort()));
            InputStream in = socket.getInputStream();
            byte[] buffer = new byte[128 * 1024];
            while (!unblocked.isDone()) {
                long asked = System.nanoTime();
                socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
                long length = contentLength(in);
                long start = System.nanoTime();
                longestWaitNanos.accumulateAndGet(start - asked, Math::max);
                for (long received = 0; received < length; ) {
                    int read = in.read(buffer);
                    if (read < 0) {
                        throw new EOFException("truncated after " + received + " of " + length + " bytes");
                    }
                    received += read;
                    pauseUntil(start + received * NANOS_PER_BYTE);
                }
                completed.incrementAndGet(poller);
                pauseUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(100L * poller)); // keeps them out of step
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long contentLength(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("closed after: " + head);
            }
            head.append((char) next);
        }
        assertThat(head).startsWith("HTTP/1.1 200");
        return Long.parseLong(head.toString().replaceAll("(?is).*content-length: (\\d+).*", "$1"));
    }

    private static void pauseUntil(long nanos) {
        while (nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }
}

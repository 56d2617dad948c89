/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.core.event.ClusterEvent;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** The two members of {@code testing/system/lossy-catch-up}, with default settings. */
public final class LossyCatchUp {
    private static final String OWNER = "127.0.1.1:7280";
    private static final String JOINER = "127.0.1.2:7280";
    private static final int VALUE_BYTES = 500;

    private LossyCatchUp() {}

    /**
     * Runs the member that owns the keys until the process is ended, or the one that joins. The latter prints the number of keys
     * that it has received with the right value, and the seconds since its node had started.
     *
     * @param args {@code owner KEYS}, or {@code joiner KEYS TIMEOUT_SECONDS}
     * @throws InterruptedException if the wait is interrupted
     */
    public static void main(String[] args) throws InterruptedException {
        Map<String, String> keys = randomKeys(Integer.parseInt(args[1]));
        Vertx vertx = Vertx.vertx();
        if (args[0].equals("owner")) {
            GossipNode.start(vertx, new GossipNodeOptions().setListenAddress(OWNER), keys)
                    .await();
            System.out.println("ready");
        } else {
            join(vertx, keys, Long.parseLong(args[2]));
            System.exit(0);
        }
    }

    private static void join(Vertx vertx, Map<String, String> keys, long timeoutSeconds) throws InterruptedException {
        Map<String, String> missing = new ConcurrentHashMap<>(keys);
        CountDownLatch complete = new CountDownLatch(1);
        GossipNodeOptions options =
                new GossipNodeOptions().setListenAddress(JOINER).addSeedNode(OWNER);
        GossipNode node = GossipNode.start(vertx, options).await();
        long startNanos = System.nanoTime();
        BiConsumer<String, String> received = (key, value) -> {
            if (missing.remove(key, value) && missing.isEmpty()) {
                complete.countDown();
            }
        };
        node.observe(
                        snapshot -> snapshot.members().stream()
                                .flatMap(member -> member.node().entries().stream())
                                .forEach(entry -> received.accept(entry.key(), entry.value())),
                        events -> events.stream()
                                .filter(ClusterEvent.KeysChanged.class::isInstance)
                                .flatMap(event -> ((ClusterEvent.KeysChanged) event).changes().stream())
                                .forEach(change -> received.accept(change.key(), change.value())))
                .await();
        complete.await(timeoutSeconds, TimeUnit.SECONDS);
        System.out.printf(
                Locale.ROOT, "%d %.2f%n", keys.size() - missing.size(), (System.nanoTime() - startNanos) / 1e9);
    }

    private static Map<String, String> randomKeys(int count) {
        Random random = new Random(1);
        Map<String, String> keys = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            StringBuilder value = new StringBuilder(VALUE_BYTES);
            random.ints(VALUE_BYTES, '!', '~' + 1).forEach(value::appendCodePoint);
            keys.put("key-" + i, value.toString());
        }
        return keys;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.event.ClusterEvent;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The members on one side of the network that {@code testing/system/small-datagrams} creates. They limit datagrams to 1,232 bytes,
 * and otherwise use the settings of the process.
 */
public final class SmallDatagrams {
    private static final int FIRST_PORT = 7_300;
    private static final int LARGE_KEYS = 10;

    /** A strong reference, without which the logger would lose its level. */
    private static final Logger LOGGER = Logger.getLogger("io.gossip");

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final List<GossipNode> nodes = new ArrayList<>();
    private final AtomicInteger deaths = new AtomicInteger();

    private SmallDatagrams() {}

    /**
     * Prints a line per step, and finally the number of members that were declared dead. The members keep running until
     * the process is terminated.
     *
     * @param args the local host, the seed node, the number of local members, the total number of members, and the idle
     *     seconds
     */
    public static void main(String[] args) {
        LOGGER.setLevel(Level.SEVERE);
        SmallDatagrams side = new SmallDatagrams();
        int total = Integer.parseInt(args[3]);
        for (int i = 0; i < Integer.parseInt(args[2]); i++) {
            side.start(args[0] + ":" + (FIRST_PORT + i), args[1]);
        }
        side.until("all see " + total + " live members and their keys", state -> liveWith(state, "zone") == total);
        int whileJoining = side.deaths.getAndSet(0);
        side.vertx.timer(1_000 * Long.parseLong(args[4])).await();
        side.writeMoreThanADatagram();
        side.until("all have 10 kB that each side wrote", state -> liveWith(state, "large-" + LARGE_KEYS) == 2);
        System.out.printf("deaths: %d while joining, %d since%n", whileJoining, side.deaths.get());
    }

    private void start(String address, String seedNode) {
        GossipNodeOptions options = GossipNodeOptions.ofProcess()
                .setListenAddress(address)
                .addSeedNode(seedNode)
                .setMaxDatagramBytes(1_232);
        nodes.add(GossipNode.start(vertx, options, Map.of("zone", address))
                .await()
                .changeHandler(events -> events.stream()
                        .filter(ClusterEvent.MemberDead.class::isInstance)
                        .forEach(death -> deaths.incrementAndGet())));
    }

    private void writeMoreThanADatagram() {
        Random random = new Random(1);
        for (int i = 1; i <= LARGE_KEYS; i++) {
            String key = "large-" + i;
            byte[] noise = new byte[750];
            random.nextBytes(noise);
            nodes.get(0)
                    .withState(state -> state.set(key, Base64.getEncoder().encodeToString(noise)))
                    .await();
        }
    }

    private static long liveWith(ClusterAccess state, String key) {
        return state.liveNodes().stream()
                .filter(member -> state.getVersioned(member, key).isPresent())
                .count();
    }

    private void until(String what, Predicate<ClusterAccess> condition) {
        long fromNanos = System.nanoTime();
        while (!nodes.stream().allMatch(node -> node.withState(condition::test).await())) {
            vertx.timer(200).await();
        }
        System.out.printf(Locale.ROOT, "%s after %.1f s%n", what, (System.nanoTime() - fromNanos) / 1e9);
    }
}

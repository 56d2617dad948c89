/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.AsyncMap;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The behaviour of the cluster manager that the official suites do not cover. */
@Tag("smoke")
class GossipClusterManagerIT {
    private final List<Vertx> running = new ArrayList<>();

    @AfterEach
    void closeAll() {
        running.forEach(vertx -> Waiting.result(vertx.close()));
    }

    private Vertx start(String nodeId, int port, int seedPort) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setNodeId(nodeId)
                .setListenAddress("127.0.0.1:" + port)
                .addSeedNode("127.0.0.1:" + seedPort);
        Vertx vertx = Waiting.result(Vertx.builder()
                .withClusterManager(new GossipClusterManager(options))
                .buildClustered());
        running.add(vertx);
        return vertx;
    }

    @Test
    void entriesSurviveARollingRestart() {
        int[] ports = {FreePorts.next(), FreePorts.next(), FreePorts.next()};
        List<Vertx> members = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            members.add(start("n" + i, ports[i], ports[0]));
        }
        AsyncMap<String, String> first =
                Waiting.result(members.get(0).sharedData().getAsyncMap("sessions"));
        List<Future<Void>> puts = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            puts.add(first.put("session" + i, "user" + i));
        }
        Waiting.result(Future.all(puts));

        for (int i = 0; i < 3; i++) {
            Vertx stopped = members.get(i);
            running.remove(stopped);
            Waiting.result(stopped.close());
            members.set(i, start("n" + i, ports[i], ports[(i + 1) % 3]));
        }

        for (Vertx member : members) {
            AsyncMap<String, String> map = Waiting.result(member.sharedData().getAsyncMap("sessions"));
            assertThat(Waiting.result(map.size())).isEqualTo(1_000);
            assertThat(Waiting.result(map.get("session999"))).isEqualTo("user999");
        }
    }

    /** Stands for a value whose class the next release of an application no longer has. */
    private static final class Unreadable implements Serializable {
        private static final long serialVersionUID = 1;

        private static volatile boolean isGone;

        private void readObject(ObjectInputStream stream) throws ClassNotFoundException {
            if (isGone) {
                throw new ClassNotFoundException();
            }
        }
    }

    @Test
    void replacesAValueThatCannotBeRead() {
        int port = FreePorts.next();
        AsyncMap<String, Object> map =
                Waiting.result(start("n", port, port).sharedData().getAsyncMap("m"));
        Unreadable.isGone = false;
        Waiting.result(map.put("a", new Unreadable()));
        Unreadable.isGone = true;

        Waiting.result(map.put("a", "new"));

        assertThat(Waiting.result(map.get("a"))).isEqualTo("new");
    }

    @Test
    void rejectsLocksAndConditionalWritesWithoutConsistentData() {
        int port = FreePorts.next();
        Vertx vertx = start("n", port, port);

        assertThat(vertx.sharedData().getLock("l").toCompletionStage().toCompletableFuture())
                .failsWithin(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .withThrowableThat()
                .withMessageContaining("Cannot use a lock: consistent data is not enabled");
        AsyncMap<String, String> map = Waiting.result(vertx.sharedData().getAsyncMap("m"));
        assertThat(map.putIfAbsent("a", "b").toCompletionStage().toCompletableFuture())
                .failsWithin(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .withThrowableThat()
                .withMessageContaining("Cannot use AsyncMap.putIfAbsent: this map is eventually consistent");
    }

    @Test
    void failsLocksAndCountersLikeMapsAfterTheLeave() {
        int port = FreePorts.next();
        Vertx vertx = start("n", port, port);
        Waiting.result(Future.<Void>future(GossipClusterManager.of(vertx)::leave));

        assertThat(List.of(
                        vertx.sharedData().withLock("l", Future::succeededFuture),
                        vertx.sharedData().getCounter("c"),
                        vertx.sharedData().getAsyncMap("m")))
                .allSatisfy(result -> assertThat(Waiting.failure(result)).isInstanceOf(IllegalStateException.class));
    }

    @Test
    void rejectsHighAvailabilityAtTheStart() {
        int port = FreePorts.next();
        GossipNodeOptions options = new GossipNodeOptions().setListenAddress("127.0.0.1:" + port);

        assertThatThrownBy(() -> Waiting.result(Vertx.builder()
                        .with(new VertxOptions().setHAEnabled(true))
                        .withClusterManager(new GossipClusterManager(options))
                        .buildClustered()))
                .hasStackTraceContaining("High availability (setHAEnabled) is not supported")
                .hasStackTraceContaining("ClusterSingleton");
        start("n", port, port); // the failed start has released the port
    }

    @Test
    void readsItsSettingsFromTheFileOfTheProcessWhenItJoins(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("gossip.properties");
        System.setProperty("gossip.config", file.toString());
        try {
            GossipClusterManager unused = new GossipClusterManager();
            assertThatThrownBy(() -> Waiting.result(
                            Vertx.builder().withClusterManager(unused).buildClustered()))
                    .hasStackTraceContaining("cannot read " + file + ": no such file");

            Files.writeString(file, "node-id=filed\ngossip-addr=127.0.0.1:0\n");
            GossipClusterManager manager = new GossipClusterManager();
            running.add(
                    Waiting.result(Vertx.builder().withClusterManager(manager).buildClustered()));
            assertThat(manager.getNodeId()).startsWith("filed@");
        } finally {
            System.clearProperty("gossip.config");
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.spi.cluster.ClusterManager;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member that lacks gossip-consistent. The explorer's {@code MapConflictsTest} has the conflicts between members. */
@Timeout(300)
class MapConflictsIT {
    private static final String SESSIONS = "vertx-web.sessions";

    private final List<Vertx> running = new ArrayList<>();

    @AfterEach
    void closeAll() {
        for (Vertx vertx : running) {
            Waiting.result(vertx.close());
        }
    }

    @Test
    void aMemberWithoutTheModuleServesOnlyListedMaps() throws Exception {
        try (URLClassLoader loader = new WithoutConsistentModule()) {
            Class<?> type = loader.loadClass(GossipClusterManager.class.getName());
            Object manager = type.getConstructor(GossipNodeOptions.class)
                    .newInstance(options().setExpectedMembers(3));
            type.getMethod("setEventualMaps", Set.class).invoke(manager, Set.of(SESSIONS, "cache"));
            Vertx vertx = build((ClusterManager) manager);

            assertThatThrownBy(() -> Waiting.result(vertx.sharedData().getAsyncMap("orders")))
                    .cause()
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContainingAll("orders", "io.gossip:gossip-consistent");
            assertServes(vertx, SESSIONS);
            assertServes(vertx, "cache");
            Waiting.result(vertx.close());
        }
    }

    /** Loads the cluster manager again, as on a class path that lacks gossip-consistent. */
    private static final class WithoutConsistentModule extends URLClassLoader {
        WithoutConsistentModule() {
            super(
                    new URL[] {
                        GossipClusterManager.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                    },
                    GossipClusterManager.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("io.gossip.consistent.")) {
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("io.gossip.cluster.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    private static void assertServes(Vertx vertx, String name) {
        AsyncMap<String, String> map = Waiting.result(vertx.sharedData().getAsyncMap(name));
        Waiting.result(map.put("key", "value"));
        assertThat(Waiting.result(map.get("key"))).isEqualTo("value");
    }

    private static GossipNodeOptions options() {
        return new GossipNodeOptions().setListenAddress("127.0.0.1:0");
    }

    private Vertx build(ClusterManager manager) {
        Vertx vertx = Waiting.result(Vertx.builder().withClusterManager(manager).buildClustered());
        running.add(vertx);
        return vertx;
    }
}

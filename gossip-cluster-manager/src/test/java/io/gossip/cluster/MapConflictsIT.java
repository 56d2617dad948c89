/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.spi.cluster.ClusterManager;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members that are configured differently never serve one name as two kinds of map. */
@Timeout(300)
class MapConflictsIT {
    private static final String SESSIONS = "vertx-web.sessions";

    private final List<Vertx> running = new ArrayList<>();

    private record Member(Vertx vertx, GossipNode node) {
        AsyncMap<String, String> map(String name) throws Exception {
            return await(vertx.sharedData().getAsyncMap(name));
        }
    }

    @AfterEach
    void closeAll() throws Exception {
        for (Vertx vertx : running) {
            await(vertx.close());
        }
    }

    @Test
    void aMemberWithoutTheSettingRejectsEveryOperationOnAConsistentMap() throws Exception {
        Member consistent = start(options().setExpectedMembers(1));
        await(consistent.map("orders").put("key", "value"));
        Member plain = start(seededBy(consistent));
        AsyncMap<String, String> map = plain.map("orders");

        List<Future<?>> operations = List.of(
                map.get("key"),
                map.put("key", "other"),
                map.put("key", "other", 1_000),
                map.putIfAbsent("key", "other"),
                map.putIfAbsent("key", "other", 1_000),
                map.remove("key"),
                map.removeIfPresent("key", "value"),
                map.replace("key", "other"),
                map.replace("key", "other", 1_000),
                map.replaceIfPresent("key", "value", "other"),
                map.replaceIfPresent("key", "value", "other", 1_000),
                map.clear(),
                map.size(),
                map.keys(),
                map.values(),
                map.entries());

        for (Future<?> operation : operations) {
            assertConflict(operation, consistent, "expectedMembers");
        }
        assertThat(await(consistent.map("orders").get("key"))).isEqualTo("value");
        assertShared(SESSIONS, plain, consistent);
    }

    @Test
    void aRollingSwitchOnKeepsListedMapsAndStopsOthersUntilItIsRolledBack() throws Exception {
        Member old = start(options());
        AsyncMap<String, String> cache = old.map("cache");
        AsyncMap<String, String> orders = old.map("orders");
        await(cache.put("before", "kept"));
        await(orders.put("before", "kept"));

        Member updated = start(seededBy(old).setExpectedMembers(3), SESSIONS, "cache");

        awaitOutcome(orders, false);
        assertConflict(orders.put("during", "lost"), updated, "setEventualMaps");
        assertThat(await(cache.get("before"))).isEqualTo("kept");
        assertShared("cache", old, updated);
        assertShared(SESSIONS, updated, old);

        await(updated.vertx().close());

        awaitOutcome(orders, true);
        assertThat(await(orders.keys())).containsExactly("before");
    }

    @Test
    void aNameThatOneMemberListsIsNotAConsistentMapAtAnother() throws Exception {
        Member consistent = start(options().setExpectedMembers(1));
        AsyncMap<String, String> cache = consistent.map("cache");
        await(cache.put("key", "value"));

        Member listing = start(seededBy(consistent), SESSIONS, "cache");

        awaitOutcome(cache, false);
        assertConflict(cache.get("key"), listing, "setEventualMaps");
        await(listing.map("cache").put("key", "other"));
        await(consistent.map("orders").put("key", "value"));
    }

    @Test
    void aMemberWithoutTheModuleServesOnlyListedMaps() throws Exception {
        try (URLClassLoader loader = new WithoutConsistentModule()) {
            Class<?> type = loader.loadClass(GossipClusterManager.class.getName());
            Object manager = type.getConstructor(GossipNodeOptions.class)
                    .newInstance(options().setExpectedMembers(3));
            type.getMethod("setEventualMaps", Set.class).invoke(manager, Set.of(SESSIONS, "cache"));
            Vertx vertx = build((ClusterManager) manager);
            Member member =
                    new Member(vertx, (GossipNode) type.getMethod("node").invoke(manager));

            assertThatThrownBy(() -> member.map("orders"))
                    .cause()
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContainingAll("orders", "io.gossip:gossip-consistent");
            assertShared(SESSIONS, member, member);
            assertShared("cache", member, member);
            await(vertx.close());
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

    private static void assertConflict(Future<?> operation, Member other, String setting) {
        assertThatThrownBy(() -> await(operation))
                .cause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(other.node().self().nodeId(), setting);
    }

    private static void assertShared(String name, Member writer, Member reader) throws Exception {
        await(writer.map(name).put("shared", "value"));
        while (await(reader.map(name).get("shared")) == null) {
            pause();
        }
    }

    private static void awaitOutcome(AsyncMap<String, String> map, boolean succeeds) throws Exception {
        while (await(map.size().map(true).otherwise(false)) != succeeds) {
            pause();
        }
    }

    /** The class's timeout ends a wait by an interrupt. */
    private static void pause() throws InterruptedException {
        LockSupport.parkNanos(MILLISECONDS.toNanos(10));
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private static GossipNodeOptions options() {
        return new GossipNodeOptions().setListenAddress("127.0.0.1:0");
    }

    private static GossipNodeOptions seededBy(Member seed) {
        return options().addSeedNode(seed.node().listenAddress().toString());
    }

    private Member start(GossipNodeOptions options, String... eventualMaps) throws Exception {
        GossipClusterManager manager = new GossipClusterManager(options);
        if (eventualMaps.length > 0) {
            manager.setEventualMaps(Set.of(eventualMaps));
        }
        return new Member(build(manager), Objects.requireNonNull(manager.node()));
    }

    private Vertx build(ClusterManager manager) throws Exception {
        Vertx vertx = await(Vertx.builder().withClusterManager(manager).buildClustered());
        running.add(vertx);
        return vertx;
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, SECONDS);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Members that are configured differently never serve one name as two kinds of map. */
class MapConflictsTest {
    private static final String SESSIONS = "vertx-web.sessions";

    @Test
    void aMemberWithoutTheSettingRejectsEveryOperationOnAConsistentMap() {
        Simulation.run(1, simulation -> {
            Member consistent = start(simulation, "consistent", new GossipNodeOptions().setExpectedMembers(1));
            MapHandle orders = new MapHandle(simulation, consistent, "orders");
            orders.put("key", "value");
            Member plain = start(simulation, "plain", seededBy(consistent));
            MapHandle conflicting = new MapHandle(simulation, plain, "orders");

            List<Function<AsyncMap<String, String>, Future<?>>> operations = List.of(
                    map -> map.get("key"),
                    map -> map.put("key", "other"),
                    map -> map.put("key", "other", 1_000),
                    map -> map.putIfAbsent("key", "other"),
                    map -> map.putIfAbsent("key", "other", 1_000),
                    map -> map.remove("key"),
                    map -> map.removeIfPresent("key", "value"),
                    map -> map.replace("key", "other"),
                    map -> map.replace("key", "other", 1_000),
                    map -> map.replaceIfPresent("key", "value", "other"),
                    map -> map.replaceIfPresent("key", "value", "other", 1_000),
                    AsyncMap::clear,
                    AsyncMap::size,
                    AsyncMap::keys,
                    AsyncMap::values,
                    AsyncMap::entries);

            for (var operation : operations) {
                assertConflict(conflicting.call(operation), consistent, "expectedMembers");
            }
            assertThat(orders.get("key").result()).isEqualTo("value");
            assertShared(simulation, SESSIONS, plain, consistent);
        });
    }

    @Test
    void aRollingSwitchOnKeepsListedMapsAndStopsOthersUntilItIsRolledBack() {
        Simulation.run(1, simulation -> {
            Member old = start(simulation, "old", new GossipNodeOptions());
            MapHandle cache = new MapHandle(simulation, old, "cache");
            MapHandle orders = new MapHandle(simulation, old, "orders");
            cache.put("before", "kept");
            orders.put("before", "kept");

            Member updated = start(simulation, "updated", seededBy(old).setExpectedMembers(3), SESSIONS, "cache");
            simulation.sleep(ofSeconds(2));

            assertConflict(orders.call(map -> map.put("during", "lost")), updated, "setEventualMaps");
            assertThat(cache.get("before").result()).isEqualTo("kept");
            assertShared(simulation, "cache", old, updated);
            assertShared(simulation, SESSIONS, updated, old);

            simulation.await(updated.stop());
            simulation.sleep(ofSeconds(2));

            assertThat(orders.call(AsyncMap::keys).result()).isEqualTo(Set.of("before"));
        });
    }

    @Test
    void aNameThatOneMemberListsIsNotAConsistentMapAtAnother() {
        Simulation.run(1, simulation -> {
            Member consistent = start(simulation, "consistent", new GossipNodeOptions().setExpectedMembers(1));
            MapHandle cache = new MapHandle(simulation, consistent, "cache");
            cache.put("key", "value");

            Member listing = start(simulation, "listing", seededBy(consistent), SESSIONS, "cache");
            simulation.sleep(ofSeconds(2));

            assertConflict(cache.get("key"), listing, "setEventualMaps");
            new MapHandle(simulation, listing, "cache").put("key", "other");
            new MapHandle(simulation, consistent, "orders").put("key", "value");
        });
    }

    private static void assertConflict(Future<?> operation, Member other, String setting) {
        assertThat(operation.cause())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(
                        "member " + Objects.requireNonNull(other.node()).self().nodeId(), setting);
    }

    private static void assertShared(Simulation simulation, String name, Member writer, Member reader) {
        new MapHandle(simulation, writer, name).put("shared", "value");
        simulation.sleep(ofSeconds(1));
        assertThat(new MapHandle(simulation, reader, name).get("shared").result())
                .isEqualTo("value");
    }

    private static GossipNodeOptions seededBy(Member seed) {
        return new GossipNodeOptions().addSeedNode(seed.host().gossipAddress());
    }

    private static Member start(Simulation simulation, String name, GossipNodeOptions options, String... eventualMaps) {
        Host host = simulation.addHost(name);
        Member member = host.start(options.setListenAddress(host.gossipAddress()));
        if (eventualMaps.length > 0) {
            member.manager().setEventualMaps(Set.of(eventualMaps));
        }
        simulation.await(member.ready());
        return member;
    }

    /** A map that the application has obtained once, possibly before the conflict. */
    private record MapHandle(Simulation simulation, Member member, AsyncMap<String, String> map) {
        MapHandle(Simulation simulation, Member member, String name) {
            this(
                    simulation,
                    member,
                    simulation.<AsyncMap<String, String>>await(
                            member.call(vertx -> vertx.sharedData().getAsyncMap(name))));
        }

        /** {@return the completed operation} */
        Future<?> call(Function<AsyncMap<String, String>, Future<?>> operation) {
            Future<?> result = member.call(vertx -> operation.apply(map));
            simulation.await(result::isComplete);
            return result;
        }

        Future<?> get(String key) {
            return call(entries -> entries.get(key));
        }

        void put(String key, String value) {
            simulation.await(call(entries -> entries.put(key, value)));
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.ClusterSerializable;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sessions of vertx-web in both kinds of map, at a member that cannot read one of their attributes. */
@Tag("slow")
class UnreadableSessionTest {
    /** An attribute that the next version of the application lacks. */
    public static class Cart implements ClusterSerializable {
        @Override
        public void writeToBuffer(Buffer buffer) {}

        @Override
        public int readFromBuffer(int position, Buffer buffer) {
            return position;
        }
    }

    /** An attribute whose format has changed. */
    public static final class Incompatible extends Cart {
        @Override
        public int readFromBuffer(int position, Buffer buffer) {
            throw new IllegalArgumentException("private data");
        }
    }

    private static <T> T withoutCart(Supplier<T> call) {
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(new ClassLoader(original) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                if (name.equals(Cart.class.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name);
            }
        });
        try {
            return call.get();
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vertx-web.sessions", "consistent sessions"})
    void anUnreadableSessionIsAbsentAndKeptWithOneWarningPerClass(String name) {
        Simulation.run(1, simulation -> {
            Member member = simulation.addHost("a").start(new GossipNodeOptions().setExpectedMembers(1));
            simulation.await(member.ready());
            Supplier<AsyncMap<String, Object>> maps = () ->
                    simulation.await(member.call(vertx -> vertx.sharedData().getAsyncMap(name)));
            SessionStore store = ClusteredSessionStore.create(Objects.requireNonNull(member.vertx()), name);
            Session renamed = store.createSession(60_000).put("cart", new Cart());
            Session changed = store.createSession(60_000).put("cart", new Incompatible());
            simulation.await(member.call(vertx -> Future.all(store.put(renamed), store.put(changed))));

            for (int i = 0; i < 2; i++) {
                AsyncMap<String, Object> map = maps.get();
                assertThat(simulation.await(withoutCart(() -> map.get(renamed.id()))))
                        .isNull();
                assertThat(simulation.await(store.get(changed.id()))).isNull();
                assertThat(simulation.await(withoutCart(map::values))).isEmpty();
            }

            assertThat(simulation.await(maps.get().entries())).containsOnlyKeys(renamed.id());
            assertThat(simulation.await(store.size())).isEqualTo(2);
            String log = simulation.timeline().toString();
            assertThat(log).doesNotContain("private data", renamed.id());
            assertThat(log.lines().filter(line -> line.contains("Cannot read a web session")))
                    .satisfiesExactly(
                            line -> assertThat(line).contains(Cart.class.getName()),
                            line -> assertThat(line).contains(Incompatible.class.getName()));

            simulation.await(maps.get().put("no session", new Incompatible()));
            Future<?> read = maps.get().get("no session");
            simulation.await(read::isComplete);
            assertThat(read.cause()).isInstanceOf(IllegalStateException.class);
        });
    }
}

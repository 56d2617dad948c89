/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Shop.HOUR;
import static io.gossip.explorer.Shop.Kind.CONSISTENT;
import static io.gossip.explorer.Shop.Kind.EVENTUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.gossip.cluster.GossipSessionStore;
import io.gossip.cluster.MapFullException;
import io.gossip.explorer.Shop.Kind;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.ClusterSerializable;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of {@link GossipSessionStore}. */
@Tag("slow")
class SessionStoreTest {
    private static void assertEverywhere(Shop shop, String id, String name, Object value) {
        assertThat(shop.copies(id)).extracting(copy -> copy.get(name)).containsExactly(value, value, value);
    }

    private static void changeInParallel(Shop shop, String id) {
        List<Session> page =
                IntStream.range(0, 6).mapToObj(i -> shop.load(i % 3, id)).toList();
        page.get(0).<JsonObject>get("cart").put("book", 1);
        page.get(1).put("language", "en");
        page.get(2).remove("user");
        page.get(3).put("theme", "dark");

        shop.simulation.await(Future.all(IntStream.range(0, 6)
                .mapToObj(i -> shop.flush(i % 3, page.get(i)))
                .toList()));

        assertThat(shop.copies(id))
                .hasSize(3)
                .allMatch(Map.of("cart", JsonObject.of("book", 1), "language", "en", "theme", "dark")::equals);
    }

    @ParameterizedTest
    @EnumSource
    void parallelChangesOfDifferentAttributesAllLast(Kind kind) {
        Shop.run(kind, shop -> {
            for (int page = 0; page < 10; page++) {
                changeInParallel(shop, shop.logIn(HOUR));
            }
        });
    }

    @Test
    void itWorksWithASecret(@TempDir Path folder) throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(4));
        Shop.run(
                EVENTUAL,
                options -> options.setSecretFile(secret.toString()),
                shop -> changeInParallel(shop, shop.logIn(HOUR)));
    }

    @ParameterizedTest
    @EnumSource
    void ofParallelChangesOfOneAttributeExactlyOneSucceeds(Kind kind) {
        Shop.run(kind, Tolerance.NONE::applyTo, shop -> {
            String id = shop.logIn(HOUR);
            for (int page = 0; page < 100; page++) {
                Session one = shop.load(0, id).put("user", "one " + page);
                Session other = shop.load(page % 3, id).put("user", "other " + page);
                Future<Void> first = shop.flush(0, one);
                shop.simulation.sleep(Duration.ofNanos(page * 10_000L));
                Future<Void> second = shop.flush(page % 3, other);

                assertThat(shop.failureOf(Future.join(first, second))).isInstanceOf(IllegalStateException.class);
                assertThat(first.succeeded()).isNotEqualTo(second.succeeded());
                assertEverywhere(shop, id, "user", (first.succeeded() ? one : other).get("user"));
            }
        });
    }

    @Test
    void aRequestThatBuildsOnAnUnconfirmedChangeIsNoRival() {
        Shop.run(EVENTUAL, shop -> {
            String id = shop.logIn(HOUR);
            shop.simulation.network().delay(shop.member(2).host(), Duration.ofMillis(50));
            Future<Void> first = shop.flush(0, shop.load(0, id).put("user", "bob"));
            shop.sleep(10);
            shop.store(1, shop.load(1, id).put("user", "ada"));

            assertThat(shop.failureOf(first)).isNull();
            assertEverywhere(shop, id, "user", "ada");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aReaderWritesNothingEvenIfAnAttributeSerializesDifferently(Kind kind) {
        Shop.run(kind, shop -> {
            String id = shop.logIn(HOUR);
            shop.store(0, shop.load(0, id).put("cart", JsonObject.of("price", new BigDecimal("1.50"))));
            shop.sleep(1_000);
            Session reader = shop.load(2, id);
            assertThat(reader.data()).containsKey("cart");
            shop.store(2, reader.put("user", "ada"));

            assertThat(shop.load(1, id).lastAccessed()).isEqualTo(reader.lastAccessed());
        });
    }

    @ParameterizedTest
    @EnumSource
    void overlappingFlushesOfOneRequestKeepTheirOrder(Kind kind) {
        Shop.run(kind, shop -> {
            String id = shop.at(2, store -> {
                Buffer log = Buffer.buffer("a");
                Session session = store.createSession(HOUR).put("log", log).put("step", 1);
                Future<Void> first = store.put(session);
                Future<Void> second = store.put(session.put("step", 2));
                log.appendString("b");
                return Future.all(first, second, store.put(session.put("step", 1)))
                        .map(session.id());
            });

            assertThat(shop.load(0, id).data()).isEqualTo(Map.of("log", Buffer.buffer("ab"), "step", 1));
        });
    }

    @ParameterizedTest
    @EnumSource
    void nothingStoresASessionThatHasEnded(Kind kind) {
        Shop.run(kind, shop -> {
            for (String end : List.of("delete", "clear", "regenerate")) {
                String id = shop.logIn(100_000);
                Session reader = shop.load(1, id);
                Session writer = shop.load(2, id).put("language", "en");
                Session mover = shop.load(0, id).regenerateId();
                shop.sleep(5_000);
                switch (end) {
                    case "delete" -> shop.at(0, store -> store.delete(id));
                    case "clear" -> shop.at(0, SessionStore::clear);
                    default -> shop.store(0, shop.load(0, id).regenerateId());
                }

                shop.store(1, reader);
                assertThat(shop.failureOf(shop.flush(2, writer))).isInstanceOf(IllegalStateException.class);
                assertThat(shop.failureOf(shop.flush(0, mover))).isInstanceOf(IllegalStateException.class);
                assertThat(shop.copies(id)).isEmpty();
                assertThat(shop.<Integer>at(1, SessionStore::size)).isEqualTo(end.equals("regenerate") ? 1 : 0);
            }
        });
    }

    @Test
    void aLogoutBeatsASimultaneousNewId() {
        Shop.run(EVENTUAL, shop -> {
            String id = shop.logIn(HOUR);
            shop.simulation.network().delay(shop.member(0).host(), Duration.ofMillis(5));
            Session mover = shop.load(0, id).regenerateId();
            Future<Void> move = shop.flush(0, mover);
            shop.at(1, store -> store.delete(id));

            assertThat(shop.failureOf(move)).isInstanceOf(IllegalStateException.class);
            assertThat(shop.copies(mover.id())).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aNewIdKeepsParallelChangesUnlessTheSessionWasDestroyed(Kind kind) {
        Shop.run(kind, shop -> {
            String id = shop.logIn(HOUR);
            Session login = shop.load(2, id).regenerateId().put("role", "admin");
            shop.store(1, shop.load(1, id).put("language", "en"));
            shop.store(2, login);
            Session logout = shop.load(0, login.id());
            assertThat(logout.data()).containsOnlyKeys("user", "cart", "role", "language");

            logout.destroy();
            shop.store(0, logout.put("message", "goodbye"));

            assertThat(shop.load(1, logout.id()).data()).containsOnlyKeys("message");
            assertThat(shop.<Integer>at(1, SessionStore::size)).isOne();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, 700_000})
    void aPartitionUndoesNoLogoutAndNoChange(int millis) {
        Shop.run(EVENTUAL, shop -> {
            String ended = shop.logIn(HOUR);
            String changed = shop.logIn(HOUR);
            Fault partition =
                    shop.simulation.network().partition(List.of(shop.member(2).host()));
            shop.sleep(20_000);
            shop.at(0, store -> store.delete(ended));
            shop.store(0, shop.load(0, changed).put("user", null).put("theme", "dark"));
            shop.sleep(millis);
            shop.store(2, shop.load(2, ended).put("language", "en"));
            shop.store(2, shop.load(2, changed).put("language", "en").put("theme", "light"));
            partition.end();
            shop.sleep(40_000);

            assertThat(shop.copies(ended)).isEmpty();
            assertThat(shop.copies(changed))
                    .hasSize(3)
                    .allMatch(Map.of("cart", new JsonObject(), "language", "en", "theme", "light")::equals);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aSessionExpiresNeitherEarlyNorMoreThanFivePercentLate(Kind kind) {
        Shop.run(kind, shop -> {
            for (long lastUse : new long[] {150, 250, 9_900}) {
                List<String> ids =
                        List.of(shop.logIn(10_000), shop.withGenericStore(0, store -> Shop.logIn(store, 10_000)));
                shop.sleep(lastUse);
                ids.forEach(id -> shop.store(2, shop.load(2, id)));
                shop.sleep(10_000);
                ids.forEach(id -> assertThat(shop.copies(id)).hasSize(3));
                shop.sleep(460);
                ids.forEach(id -> assertThat(shop.copies(id)).isEmpty());
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aChangeWithASlowClockBeatsARenewal(Kind kind) {
        Shop.run(kind, shop -> {
            String id = shop.logIn(100_000);
            shop.member(1).host().jumpClock(Duration.ofHours(-1));
            shop.sleep(5_000);
            Session reader = shop.load(0, id);
            Session writer = shop.load(1, id).put("user", "bob");
            shop.simulation.await(Future.all(shop.flush(0, reader), shop.flush(1, writer)));

            assertEverywhere(shop, id, "user", "bob");
        });
    }

    @ParameterizedTest
    @EnumSource
    void sessionsSurviveTheSwitchInBothDirections(Kind kind) {
        Shop.run(kind, shop -> {
            String id = shop.withGenericStore(0, store -> Shop.logIn(store, HOUR));
            Session stale = shop.withGenericStore(0, store -> store.get(id));
            changeInParallel(shop, id);
            assertThatThrownBy(() -> shop.withGenericStore(0, store -> store.put(stale)))
                    .hasStackTraceContaining("version mismatch");

            Session own = shop.load(2, id).put("own", 1);
            Session generic = shop.withGenericStore(1, store -> store.get(id));
            assertThat(generic.data()).containsOnlyKeys("cart", "language", "theme");
            shop.withGenericStore(1, store -> store.put(generic.put("theme", "light")));
            shop.store(2, own);
            assertEverywhere(shop, id, "theme", "light");
            assertEverywhere(shop, id, "own", 1);

            shop.withGenericStore(1, store -> store.delete(id));
            assertThat(shop.failureOf(shop.flush(2, own.put("own", 2)))).isInstanceOf(IllegalStateException.class);
            assertThat(shop.copies(id)).isEmpty();
        });
    }

    @Test
    void aSessionThatWasRevivedCanEndForGood() {
        Shop.run(EVENTUAL, shop -> {
            String id = shop.logIn(HOUR);
            Session generic = shop.withGenericStore(1, store -> store.get(id));
            shop.at(0, store -> store.delete(id));
            shop.fleet.at( // revives the session, past the rules of the stores
                    shop.member(1),
                    vertx -> vertx.sharedData()
                            .getAsyncMap(shop.map)
                            .compose(map -> map.put(id, "no session").compose(stored -> map.put(id, generic))));
            shop.simulation.network().delay(shop.member(0).host(), Duration.ofMillis(100));
            Future<Void> logout = shop.submit(0, store -> store.delete(id));
            IntStream.range(0, 5).forEach(i -> shop.flush(1, shop.load(1, id).put("change " + i, i)));
            shop.simulation.await(logout);

            assertThat(shop.copies(id)).isEmpty();
        });
    }

    @Test
    void durableSessionsAndLogoutsSurviveAPowerCut() {
        Shop.run(CONSISTENT, options -> options.setConsistentDataDir("/data"), shop -> {
            String kept = shop.logIn(HOUR);
            String ended = shop.logIn(HOUR);
            changeInParallel(shop, kept);
            shop.at(2, store -> store.delete(ended));
            shop.fleet.data.forEach(member -> member.host().powerOff());
            shop.fleet.data.replaceAll(member -> shop.fleet.launch(member.host()));
            shop.sleep(30_000);

            assertEverywhere(shop, kept, "language", "en");
            assertThat(shop.copies(ended)).isEmpty();
        });
    }

    @Test
    void aFullMapTakesRenewalsAndLogoutsAndARejectedChangeCanBeRepeated() {
        Shop.run(EVENTUAL, options -> options.setMaxMapBytes(1L << 20), shop -> {
            String large = shop.logIn(HOUR);
            shop.store(0, shop.load(0, large).put("photo", new byte[1_040_000]));
            String id = shop.logIn(100_000);
            assertThat(IntStream.range(0, 100)
                            .mapToObj(i -> shop.failureOf(shop.submit(0, store -> Shop.logIn(store, HOUR)))))
                    .last()
                    .isInstanceOf(MapFullException.class);
            shop.sleep(5_000);
            shop.store(1, shop.load(1, id));
            Session writer = shop.load(1, id).put("note", "x".repeat(1_000));
            assertThat(shop.failureOf(shop.flush(1, writer))).isInstanceOf(MapFullException.class);

            shop.at(2, store -> store.delete(large));
            shop.store(1, writer);

            assertEverywhere(shop, id, "note", "x".repeat(1_000));
        });
    }

    @Test
    void aWriteThatNoOtherMemberHasFails() {
        Shop.run(EVENTUAL, options -> Tolerance.NONE.applyTo(options).setPhiThreshold(1_000), shop -> {
            Session session = shop.load(0, shop.logIn(HOUR)).put("language", "en");
            shop.member(1).pause();
            shop.member(2).pause();

            assertThat(shop.failureOf(shop.flush(0, session))).isInstanceOf(TimeoutException.class);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aLogoutAfterTheFlushNeedsNoFurtherOne(Kind kind) {
        Shop.run(kind, shop -> {
            String id = shop.logIn(HOUR);
            shop.at(
                    1,
                    store ->
                            store.get(id).compose(session -> store.put(session).andThen(flushed -> session.destroy())));
            shop.sleep(100);

            assertThat(shop.copies(id)).isEmpty();
        });
    }

    @Test
    void aRequestPaysOnlyForTheAttributesThatItUses() {
        Shop.run(EVENTUAL, shop -> {
            String id = shop.logIn(HOUR);
            Session large = shop.load(0, id);
            IntStream.range(0, 500).forEach(i -> large.put("item" + i, i % 2 == 0 ? "value" : i));
            shop.store(0, large);

            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long bytes = Long.MAX_VALUE;
            for (int request = 0; request < 10; request++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                Session session = shop.load(0, id).putIfAbsent("item7", 0).computeIfAbsent("item9", name -> 0);
                assertThat(session.<String>get("item250")).isEqualTo("value");
                shop.store(0, session);
                bytes = Math.min(bytes, threads.getCurrentThreadAllocatedBytes() - before);
            }

            assertThat(bytes).isLessThan(50_000); // decoding every attribute takes ten times as much
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"é", "\uFF21"}) // the last one precedes the emoji in UTF-8, and follows it in a Java string
    void attributesThatNobodyHasReadBehaveLikeAllOthers(String name) {
        Shop.run(EVENTUAL, shop -> {
            Map<String, Object> expected = new HashMap<>(Map.of("", 'c', name, 1.5f, "🙂", 2.5, "b", (byte) 1));
            expected.putAll(Map.of("s", (short) 2, "l", 3L, "t", true, "buffer", Buffer.buffer("a"), "user", "ada"));
            String id = shop.logIn(HOUR);
            Session first = shop.load(0, id);
            first.remove("cart");
            expected.forEach(first::put);
            shop.store(0, first);
            expected.forEach((key, value) ->
                    assertThat(shop.load(1, id).<Object>get(key)).isEqualTo(value));

            Session session = shop.load(1, id);
            assertThat(session.isEmpty()).isFalse();
            assertThat(session.<Object>get("cart")).isNull();
            assertThat(session.<Long>remove("l")).isEqualTo(3L);
            assertThat(session.<Object>get("l")).isNull();
            session.put("t", null).put("s", 4).putIfAbsent("b", 5).computeIfAbsent("copy", key -> session.get("user"));
            session.<Buffer>get("buffer").appendString("b");
            shop.store(1, session);

            expected.keySet().removeAll(List.of("l", "t"));
            expected.putAll(Map.of("s", 4, "copy", "ada", "buffer", Buffer.buffer("ab")));
            assertThat(session.data()).isEqualTo(expected);
            assertThat(shop.copies(id)).containsExactly(expected, expected, expected);

            Session ended = shop.load(2, id);
            shop.at(2, store -> Future.succeededFuture(ended).andThen(loaded -> ended.destroy()));
            assertThat(ended.put("new", 1).data()).containsOnlyKeys("new");
        });
    }

    /** An attribute without the constructor that a reader calls. */
    public record Price(int cents) implements ClusterSerializable {
        @Override
        public void writeToBuffer(Buffer buffer) {}

        @Override
        public int readFromBuffer(int position, Buffer buffer) {
            return position;
        }
    }

    @Test
    void aWriteThatCouldNotBeReadOrRenewedFails() {
        Shop.run(CONSISTENT, shop -> {
            String id = shop.logIn(HOUR);
            for (Object value : List.of(new Price(1), new byte[250_000])) {
                assertThat(shop.failureOf(shop.flush(0, shop.load(0, id).put("user", value))))
                        .isInstanceOf(IllegalArgumentException.class);
            }
            Session session = shop.load(0, id);
            assertThat(shop.failureOf(shop.member(0)
                            .call(vertx ->
                                    GossipSessionStore.create(vertx, "other").put(session))))
                    .isInstanceOf(IllegalArgumentException.class);
            shop.store(0, session.put("photo", new byte[180_000]));
            shop.store(0, session.put("language", "en"));

            assertEverywhere(shop, id, "user", "ada");
        });
    }

    /** An attribute whose class has changed incompatibly. */
    public static final class Unreadable implements ClusterSerializable {
        @Override
        public void writeToBuffer(Buffer buffer) {}

        @Override
        public int readFromBuffer(int position, Buffer buffer) {
            throw new IllegalStateException("her password");
        }
    }

    @Test
    void anUnwritableAttributeFailsTheFlushAndAnUnreadableOneHidesTheSession() {
        Shop.run(EVENTUAL, shop -> {
            String id = shop.logIn(HOUR);
            Session session = shop.load(0, id).put("a", 1).put("b", List.of());
            assertThat(shop.failureOf(shop.flush(0, session))).isInstanceOf(IllegalArgumentException.class);
            shop.store(0, session.put("b", 2));
            assertEverywhere(shop, id, "a", 1);

            shop.store(0, session.put("b", new Unreadable()));

            assertThat(shop.copies(id)).isEmpty();
            assertThat(shop.simulation.timeline().toString())
                    .contains("Unreadable")
                    .doesNotContain("her password", id);
        });
    }

    @Test
    void aLiteMemberRefusesTheDefaultMapAndNoStoreIsRegistered() {
        Shop.run(CONSISTENT, shop -> {
            assertThatThrownBy(() -> GossipSessionStore.create(
                            Objects.requireNonNull(shop.member(2).vertx())))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("use a consistent map");
            SessionStore found =
                    shop.fleet.at(shop.member(0), vertx -> Future.succeededFuture(SessionStore.create(vertx)));
            assertThat(found).isNotInstanceOf(GossipSessionStore.class);
        });
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Shop.HOUR;
import static io.gossip.explorer.Shop.Kind.EVENTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.Shop.Kind;
import io.gossip.explorer.run.Tolerance;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a session keeps when its write meets a conflict, a pause or a full map. */
@Tag("slow")
class SessionWritesTest {
    @Test
    void ofWritesInOneMillisecondOneWinsAllAttributes() {
        Shop.run(EVENTUAL, Tolerance.NONE::applyTo, shop -> {
            for (int page = 0; page < 12; page++) {
                String id = shop.logIn(HOUR);
                Session one = shop.load(0, id).put("a", 1).put("b", 2);
                Session other = shop.load(0, id).put("a", 2).put("b", 1);
                Future<Void> first = shop.flush(page % 3, one);
                Future<Void> second = shop.flush((page + 1) % 3, other);
                shop.failureOf(Future.join(first, second));

                assertThat(first.succeeded()).isNotEqualTo(second.succeeded());
                assertThat(shop.copies(id)).containsOnly((first.succeeded() ? one : other).data());
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aCopyThatLivesOnContinuesFromTheWinnerOfAConflict(Kind kind) {
        Shop.run(kind, Tolerance.NONE::applyTo, shop -> {
            String id = shop.logIn(HOUR);
            Session socket = shop.load(1, id).put("count", 1).put("user", "bob").put("theme", "dark");
            shop.store(0, shop.load(0, id).put("count", 5).put("user", null));
            for (int flush = 0; flush < 2; flush++) {
                assertThat(shop.failureOf(shop.flush(1, socket))).isInstanceOf(IllegalStateException.class);
                assertThat(shop.load(0, id).data()).containsOnlyKeys("cart", "count");
            }

            shop.store(1, socket.put("count", socket.<Integer>get("count") + 1));

            assertThat(shop.copies(id)).containsOnly(Map.of("cart", new JsonObject(), "count", 6));
        });
    }

    @ParameterizedTest
    @EnumSource
    void whenLenientTheLastChangeWinsAndARemovalCostsOnlyItsAttribute(Kind kind) {
        Shop.run(kind, shop -> {
            String id = shop.logIn(HOUR);
            Session last = shop.load(1, id).put("cart", "last");
            Session loser = shop.load(2, id).put("user", "bob").put("theme", "dark");
            shop.store(0, shop.load(0, id).put("cart", "first").put("user", null));

            shop.store(1, last);

            assertThat(shop.failureOf(shop.flush(2, loser))).isInstanceOf(IllegalStateException.class);
            assertThat(shop.copies(id)).containsOnly(Map.of("cart", "last", "theme", "dark"));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewIdDoesNotWaitForAPausedMember(boolean destroys) {
        Shop.run(EVENTUAL, shop -> {
            Session session = shop.load(0, shop.logIn(HOUR));
            shop.member(2).pause().endAfter(Duration.ofMillis(400));
            if (destroys) {
                session.destroy();
            }
            Future<Void> flush = shop.flush(0, session.regenerateId().put("user", "bob"));
            shop.sleep(20);

            assertThat(shop.load(1, session.id()).data()).containsEntry("user", "bob");
            assertThat(flush.isComplete()).isFalse();
            assertThat(shop.failureOf(flush)).isNull();
            assertThat(shop.<Integer>at(2, SessionStore::size)).isOne();
        });
    }

    @ParameterizedTest
    @EnumSource
    void destroyNeedsNoFlushAndAnOldIdEndsDespiteAnUnwritableAttribute(Kind kind) {
        Shop.run(kind, shop -> {
            String id = shop.logIn(HOUR);
            shop.at(1, store -> store.get(id).onSuccess(Session::destroy));
            Session moved = shop.load(0, shop.logIn(HOUR)).regenerateId().put("list", List.of());

            assertThat(shop.failureOf(shop.flush(0, moved))).isInstanceOf(IllegalArgumentException.class);
            assertThat(shop.<Integer>at(2, SessionStore::size)).isZero();
        });
    }

    @ParameterizedTest
    @EnumSource
    void inAFullMapALoginKeepsTheSessionAndItsRemovals(Kind kind) {
        Shop.run(kind, options -> options.setMaxMapBytes(1L << 20).setMaxConsistentBytes(1L << 20), shop -> {
            String id = shop.logIn(HOUR);
            byte[] photo = new byte[100_000];
            assertThat(IntStream.range(0, 11)
                            .mapToObj(i -> shop.failureOf(shop.submit(
                                    0,
                                    store -> store.put(store.createSession(HOUR).put("photo", photo))))))
                    .last()
                    .isNotNull();
            Session session = SessionSafetyTest.logIn(shop.load(1, id), "bob")
                    .put("user", null)
                    .put("photo", new byte[120_000]);

            assertThat(shop.failureOf(shop.flush(1, session))).isInstanceOf(IllegalStateException.class);
            assertThat(shop.failureOf(shop.flush(1, session))).isInstanceOf(IllegalStateException.class);
            assertThat(shop.copies(id)).isEmpty();
            assertThat(shop.copies(session.id())).containsOnly(Map.of("cart", new JsonObject()));
        });
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Shop.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.Shop.Kind;
import io.gossip.junit.Fault;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A logout is final with vertx-web's {@link ClusteredSessionStore}, in both kinds of map. No map here has the default name. */
@Tag("slow")
class GenericSessionStoreTest {
    private static final String MAP = "logins";

    private record Site(Shop shop) {
        <T extends @Nullable Object> Future<T> submit(int member, Function<SessionStore, Future<T>> code) {
            return shop.member(member).call(vertx -> code.apply(ClusteredSessionStore.create(vertx, MAP)));
        }

        <T extends @Nullable Object> T at(int member, Function<SessionStore, Future<T>> code) {
            return shop.simulation.await(submit(member, code));
        }

        <T extends @Nullable Object> T inMap(Function<AsyncMap<String, Object>, Future<T>> code) {
            return shop.simulation.await(shop.member(0)
                    .call(vertx ->
                            vertx.sharedData().<String, Object>getAsyncMap(MAP).compose(code)));
        }

        Session logIn() {
            return at(0, store -> {
                Session session = store.createSession(HOUR).put("user", "ada");
                return store.put(session).map(session);
            });
        }

        Session load(int member, String id) {
            return Objects.requireNonNull(at(member, store -> store.get(id)), "the session");
        }

        void assertRefused(int member, Session session) {
            assertThat(shop.failureOf(submit(member, store -> store.put(session))))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageNotContaining(session.id());
        }

        void assertEnded(String id) {
            for (int member = 0; member < 3; member++) {
                Session found = at(member, store -> store.get(id));
                assertThat(found).isNull();
            }
        }
    }

    private static void run(Kind kind, Consumer<Site> body) {
        Shop.run(kind, shop -> body.accept(new Site(shop)));
    }

    @ParameterizedTest
    @EnumSource
    void aSlowRequestStoresNoSessionThatHasEnded(Kind kind) {
        run(kind, site -> {
            for (String end : List.of("delete", "clear", "regenerate")) {
                Session created = site.logIn();
                String id = created.id();
                Session reader = site.load(1, id);
                Session writer = site.load(2, id).put("language", "en");
                switch (end) {
                    case "delete" -> site.at(1, store -> store.delete(id));
                    case "clear" -> site.at(1, SessionStore::clear);
                    default -> {
                        Session moved = site.load(1, id).regenerateId();
                        site.at(1, store -> store.delete(id).compose(deleted -> store.put(moved)));
                        assertThat(site.load(2, moved.id()).data()).containsEntry("user", "ada");
                    }
                }

                site.assertRefused(0, created);
                site.assertRefused(1, reader);
                site.assertRefused(2, writer);
                site.assertEnded(id);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aLogoutBeatsAWriteThatHasNotSeenIt(Kind kind) {
        run(kind, site -> {
            Shop shop = site.shop();
            shop.simulation.network().delay(shop.member(1).host(), Duration.ofMillis(20));
            for (int millis = 0; millis <= 60; millis += 5) {
                String id = site.logIn().id();
                Session writer = site.load(2, id).put("language", "en");

                Future<Void> logout = site.submit(1, store -> store.delete(id));
                shop.sleep(millis);
                shop.failureOf(site.submit(2, store -> store.put(writer)));
                shop.simulation.await(logout);

                site.assertEnded(id);
            }
        });
    }

    @Test
    void aPartitionUndoesNoLogout() {
        run(Kind.EVENTUAL, site -> {
            Shop shop = site.shop();
            String id = site.logIn().id();
            Fault partition =
                    shop.simulation.network().partition(List.of(shop.member(2).host()));
            shop.sleep(20_000);
            site.at(0, store -> store.delete(id));
            shop.sleep(1_000);
            Session cutOff = site.load(2, id);
            site.at(2, store -> store.put(cutOff));

            partition.end();
            shop.sleep(40_000);

            site.assertEnded(id);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aLiveSessionIsChangedAndRenewed(Kind kind) {
        run(kind, site -> {
            String id = site.at(0, store -> Shop.logIn(store, 10_000));
            for (int page = 0; page < 3; page++) {
                site.shop().sleep(6_000);
                Session session = site.load(page, id).put("page", page);
                site.at(page, store -> store.put(session));
            }

            assertThat(site.load(0, id).data()).containsEntry("page", 2);
        });
    }

    @ParameterizedTest
    @EnumSource
    void otherKeysCanBeWrittenAgainEvenWithASession(Kind kind) {
        run(kind, site -> {
            for (Object value : List.of("text", site.logIn())) {
                site.inMap(map -> map.put("latest", value)
                        .compose(stored -> map.remove("latest"))
                        .compose(removed -> map.put("latest", value)));

                Object found = site.inMap(map -> map.get("latest"));
                assertThat(found).hasSameClassAs(value);
            }
        });
    }
}

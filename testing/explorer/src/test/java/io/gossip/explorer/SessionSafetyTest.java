/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Shop.HOUR;
import static io.gossip.explorer.Shop.Kind.EVENTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.explorer.run.Tolerance;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.impl.UserHolder;
import io.vertx.ext.web.sstore.SessionStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Neither a pause nor a limit undoes a logout, or stores a part of a refused write. */
@Tag("slow")
class SessionSafetyTest {
    private static final Duration PAUSE = Duration.ofMillis(400);

    @Test
    void aLoginAtAPausedMemberEndsWithItsSibling() {
        run(Tolerance.FULL, shop -> {
            for (int i = 0; i < 16; i++) {
                String old = guest(shop);
                Session first = logIn(shop.load(0, old), "ada");
                Session second = logIn(shop.load(1, old), "ada");
                shop.member(1).pause().endAfter(PAUSE);
                Future<?> logins = Future.join(shop.flush(1, second), shop.flush(0, first));
                shop.sleep(200);
                if (i % 2 == 0) {
                    shop.at(0, store -> store.delete(first.id()));
                } else {
                    Session next = shop.load(0, first.id()).regenerateId();
                    shop.store(0, next);
                    assertThat(shop.copies(next.id())).hasSize(3);
                }

                assertThat(shop.copies(second.id())).isEmpty();
                shop.failureOf(logins);
                assertThat(shop.copies(second.id())).isEmpty();
                shop.sleep(1_000);
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NO_WAITS"})
    void aChainOfNewIdsLastsUnlessItsFirstIdIsLoggedOut(Tolerance tolerance) {
        run(tolerance, shop -> {
            for (int i = 0; i < 12; i++) {
                boolean logsOut = i < 6;
                String old = shop.logIn(HOUR);
                Session session = shop.load(0, old).regenerateId();
                shop.member(2).pause().endAfter(PAUSE);
                Future<Void> logout = logsOut ? shop.submit(1, store -> store.delete(old)) : Future.succeededFuture();
                List<Future<Void>> moves = new ArrayList<>(List.of(shop.flush(0, session)));
                for (int link = 0; link <= i % 3; link++) {
                    shop.sleep(50);
                    int member = (i + link) % 2;
                    if (logsOut && !exists(shop, session.id())) {
                        break; // the previous member already knew of the logout
                    }
                    session = shop.load(member, session.id()).regenerateId();
                    moves.add(shop.flush(member, session));
                }
                shop.failureOf(Future.join(moves));

                assertThat(shop.failureOf(logout)).isNull();
                assertThat(shop.copies(session.id())).as("round %d", i).hasSize(logsOut ? 0 : 3);
                shop.sleep(1_000);
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NO_WAITS"})
    void aFullMapKeepsNoEarlierIdentity(Tolerance tolerance) {
        run(tolerance, shop -> {
            Session ada = logIn(shop.load(0, guest(shop)), "ada").put("otpPending", true);
            shop.store(0, ada);
            Session bob = logIn(shop.load(1, ada.id()), "bob").put("otpPending", null);
            Session demoted = shop.load(1, shop.logIn(HOUR)).regenerateId().put("user", "guest");
            Session locked = shop.load(1, shop.logIn(HOUR)).regenerateId().put("locked", true);
            Session unchanged = shop.load(1, shop.logIn(HOUR)).regenerateId();
            for (int size = 100_000; size > 0; ) {
                byte[] photo = new byte[size];
                Future<Void> put = shop.submit(
                        0, store -> store.put(store.createSession(HOUR).put("photo", photo)));
                size = shop.failureOf(put) == null ? size : size / 10;
            }

            shop.store(1, unchanged);
            for (Session session : List.of(bob, demoted, locked)) {
                assertThat(shop.failureOf(shop.flush(1, session.put("photo", new byte[9_000]))))
                        .isNotNull();
            }

            assertThat(shop.copies(unchanged.id())).hasSize(3);
            assertThat(shop.copies(bob.id())).containsOnly(Map.of("basket", 1));
            assertThat(shop.copies(demoted.id())).isEmpty();
            assertThat(shop.copies(locked.id())).isEmpty();
        });
    }

    @Test
    void aLaterFlushStoresNoPartOfARefusedWrite() {
        run(Tolerance.NO_WAITS, shop -> {
            String id = guest(shop);
            Session order = shop.load(1, id).put("basket", 2).put("items", 1);
            Session withUser = setUser(shop.load(1, id), "ada").put("basket", 3);
            shop.store(0, shop.load(0, id).put("basket", 4));
            assertThat(shop.failureOf(shop.flush(1, order))).isNotNull();
            assertThat(shop.failureOf(shop.flush(1, withUser))).isNotNull();

            shop.store(1, order.put("flash", "retry"));

            assertThat(shop.failureOf(shop.flush(1, withUser.put("flash", "retry"))))
                    .isNotNull();
            assertThat(shop.copies(id)).containsOnly(Map.of("basket", 4, "flash", "retry"));
        });
    }

    @Test
    void aSlowLoginFailsAfterTheTombstoneOfALogoutWasEvicted() {
        run(Tolerance.FULL, shop -> {
            List<Session> slow = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                String old = guest(shop);
                Session first = logIn(shop.load(0, old), "ada");
                slow.add(logIn(shop.load(1, old), "ada"));
                shop.store(0, first);
                String ended = i % 2 == 0 ? first.id() : old;
                shop.at(0, store -> store.delete(ended));
            }
            shop.at(
                    0,
                    store -> Future.join(IntStream.range(0, 40)
                            .mapToObj(i -> store.delete(i + "x".repeat(20_000)))
                            .toList()));

            for (Session login : slow) {
                assertThat(shop.failureOf(shop.flush(1, login))).isNotNull();
                assertThat(shop.copies(login.id())).isEmpty();
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NO_WAITS"})
    void aNewIdSurvivesTheEvictionOfItsOldIdsTombstone(Tolerance tolerance) {
        run(tolerance, shop -> {
            for (int i = 0; i < 40; i++) {
                // Only a few tombstones of such long ids fit, so that a new one is often evicted at once.
                Session session = shop.at(0, store -> Future.succeededFuture(store.createSession(HOUR, 20_000)));
                shop.store(0, session.put("basket", 1));

                shop.store(0, session.regenerateId());

                assertThat(shop.copies(session.id())).hasSize(3);
                shop.at(0, store -> store.delete(session.id()));
            }
        });
    }

    @Test
    void notesEndWithTheirSessions() {
        run(Tolerance.FULL, shop -> {
            for (String end : List.of("logout", "new id", "clear")) {
                String old = guest(shop);
                Session first = logIn(shop.load(0, old), "ada");
                Session second = logIn(shop.load(1, old), "ada");
                Session late = logIn(shop.load(2, old), "ada");
                shop.store(0, first);
                shop.store(1, second);
                if (end.equals("new id")) {
                    shop.store(0, first.regenerateId());
                }
                shop.at(2, store -> end.equals("clear") ? store.clear() : store.delete(first.id()));
                assertThat(shop.failureOf(shop.flush(2, late))).isNotNull();
                shop.sleep(2_000);

                assertThat(shop.<Integer>at(1, SessionStore::size)).as(end).isZero();
                assertThat(Health.managerStatus(
                                        Objects.requireNonNull(shop.member(1).node()))
                                .orElseThrow()
                                .bytes())
                        .as(end)
                        .isZero();
            }
        });
    }

    private static void run(Tolerance tolerance, Consumer<Shop> body) {
        Shop.run(EVENTUAL, options -> tolerance.applyTo(options).setMaxMapBytes(1L << 20), body);
    }

    private static boolean exists(Shop shop, String id) {
        return shop.at(0, store -> store.get(id).map(Objects::nonNull));
    }

    private static String guest(Shop shop) {
        return shop.at(0, store -> {
            Session session = store.createSession(HOUR).put("basket", 1);
            return store.put(session).map(session.id());
        });
    }

    static Session logIn(Session session, String name) {
        return setUser(session.regenerateId(), name);
    }

    /** Without a request, a holder gets its user only from the serialized form. */
    private static Session setUser(Session session, String name) {
        User user = User.fromName(name);
        String type = user.getClass().getName();
        Buffer form =
                Buffer.buffer().appendByte((byte) 1).appendInt(type.length()).appendString(type);
        ((ClusterSerializable) user).writeToBuffer(form);
        UserHolder holder = new UserHolder();
        holder.readFromBuffer(0, form);
        return session.put("__vertx.userHolder", holder);
    }
}

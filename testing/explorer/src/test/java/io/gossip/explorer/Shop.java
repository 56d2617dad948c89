/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Three members that use the session store as vertx-web's handler does. With a consistent map, the last one is lite. */
final class Shop {
    static final long HOUR = 3_600_000;

    /** The kind of the sessions' map. */
    enum Kind {
        EVENTUAL,
        CONSISTENT
    }

    final Fleet fleet;
    final Simulation simulation;
    final String map;

    private Shop(Fleet fleet, Kind kind) {
        this.fleet = fleet;
        this.simulation = fleet.simulation;
        this.map = kind == Kind.EVENTUAL ? Fleet.SESSIONS : "consistent-sessions";
    }

    static void run(Kind kind, Consumer<Shop> body) {
        run(kind, options -> {}, body);
    }

    static void run(Kind kind, Consumer<GossipNodeOptions> settings, Consumer<Shop> body) {
        run(Long.getLong("gossip.seed", 1), kind, settings, body);
    }

    static void run(long seed, Kind kind, Consumer<GossipNodeOptions> settings, Consumer<Shop> body) {
        Fleet.run(seed, fleet -> {
            settings.accept(fleet.options.setExpectedMembers(kind == Kind.EVENTUAL ? null : 2));
            int workers = kind == Kind.EVENTUAL ? 0 : 1;
            fleet.start(3 - workers, workers);
            body.accept(new Shop(fleet, kind));
        });
    }

    Member member(int index) {
        return index < fleet.data.size() ? fleet.data.get(index) : fleet.workers.get(0);
    }

    <T extends @Nullable Object> Future<T> submit(int member, Function<SessionStore, Future<T>> code) {
        return member(member).call(vertx -> code.apply(GossipSessionStore.create(vertx, map)));
    }

    <T extends @Nullable Object> T at(int member, Function<SessionStore, Future<T>> code) {
        return simulation.await(submit(member, code));
    }

    <T extends @Nullable Object> T withGenericStore(int member, Function<SessionStore, Future<T>> code) {
        return simulation.await(member(member).call(vertx -> code.apply(ClusteredSessionStore.create(vertx, map))));
    }

    /** {@return the id of a new session with a user and a cart} */
    static Future<String> logIn(SessionStore store, long timeoutMillis) {
        Session session = store.createSession(timeoutMillis).put("user", "ada").put("cart", new JsonObject());
        return store.put(session).map(session.id());
    }

    String logIn(long timeoutMillis) {
        return at(0, store -> logIn(store, timeoutMillis));
    }

    Session load(int member, String id) {
        return Objects.requireNonNull(at(member, store -> store.get(id)), "the session");
    }

    Future<Void> flush(int member, Session session) {
        return submit(
                member,
                store -> session.isRegenerated()
                        ? store.delete(session.oldId()).compose(deleted -> store.put(session))
                        : store.put(session));
    }

    void store(int member, Session session) {
        simulation.await(flush(member, session));
    }

    @Nullable
    Throwable failureOf(Future<?> flush) {
        simulation.await(flush::isComplete);
        return flush.cause();
    }

    /** {@return the attributes at each member that has the session} */
    List<Map<String, Object>> copies(String id) {
        return IntStream.range(0, 3)
                .mapToObj(member -> at(member, store -> store.get(id)))
                .filter(Objects::nonNull)
                .map(Session::data)
                .toList();
    }

    void sleep(long millis) {
        simulation.sleep(Duration.ofMillis(millis));
    }
}

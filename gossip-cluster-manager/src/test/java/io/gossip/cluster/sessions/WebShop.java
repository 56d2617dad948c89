/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.transport.GossipNode;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A web application in a {@link SessionProcess}. It also runs with the jars of the previous release. */
final class WebShop extends VerticleBase {
    private static final int EVENT_LOOPS = 4;

    /** Instead of a time, makes a request work until the action {@code release}. The action {@code held} waits for such a request. */
    static final int HOLD = -1;

    enum Store {
        GENERIC,
        GOSSIP
    }

    private final GossipNode node;
    private final Store kind;
    private final List<Integer> ports;
    private Promise<Void> held = Promise.promise();
    private Promise<Void> released = Promise.promise();

    private WebShop(GossipNode node, Store kind, List<Integer> ports) {
        this.node = node;
        this.kind = kind;
        this.ports = ports;
    }

    /** Deploys several instances, each with its own store and port, and returns the ports. */
    static Future<List<Integer>> deploy(Vertx vertx, GossipNode node, Store kind) {
        List<Integer> ports = new CopyOnWriteArrayList<>();
        return vertx.deployVerticle(
                        () -> new WebShop(node, kind, ports), new DeploymentOptions().setInstances(EVENT_LOOPS))
                .map(ports);
    }

    @Override
    public Future<?> start() {
        SessionStore store = switch (kind) {
            case GENERIC -> ClusteredSessionStore.create(vertx, 250);
            case GOSSIP -> GossipSessionStore.create(vertx);
        };
        SessionHandler sessions = SessionHandler.create(store);
        Router router = Router.router(vertx);
        router.get("/stored/:id")
                .respond(request -> store.get(request.pathParam("id")).map(WebShop::describe));
        router.get("/guest/:timeoutMillis").respond(request -> {
            Session guest = store.createSession(Long.parseLong(request.pathParam("timeoutMillis")))
                    .put("cart", JsonObject.of("book", true));
            return store.put(guest).map(describe(guest));
        });
        router.get("/held/0").respond(request -> held.future().map(describe(null)));
        router.get("/release/0").respond(request -> {
            held = Promise.promise();
            released.complete();
            return Future.succeededFuture(describe(null));
        });
        router.route().handler(sessions);
        router.get("/:action/:millis")
                .respond(request ->
                        work(Long.parseLong(request.pathParam("millis"))).compose(done -> act(request, sessions)));
        return vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .map(server -> ports.add(server.actualPort()));
    }

    private Future<Void> work(long millis) {
        if (millis == HOLD) {
            released = Promise.promise();
            held.complete();
            return released.future();
        }
        return millis == 0 ? Future.succeededFuture() : vertx.timer(millis);
    }

    private Future<JsonObject> act(RoutingContext request, SessionHandler sessions) {
        Session session = request.session();
        String action = request.pathParam("action");
        boolean isLogin = action.equals("login") || action.equals("click");
        if (request.user() == null && !isLogin) {
            request.response().setStatusCode(401);
            return Future.succeededFuture(describe(null));
        }
        JsonObject loaded = describe(session);
        switch (action) {
            case "read" -> {}
            case "login" ->
                session.put("profile", "x".repeat(1_000))
                        .put("cart", new JsonObject())
                        .put("coupon", true);
            case "click" -> loaded.put("id", session.regenerateId().id());
            case "logout" -> request.userContext().clear();
            case "book" -> session.<JsonObject>get("cart").put("book", true);
            case "redeem" -> session.remove("coupon");
            default -> session.put(action, true);
        }
        AcknowledgementProbe probe = new AcknowledgementProbe(node);
        Future<Void> flush = isLogin ? sessions.setUser(request, User.fromName("ada")) : sessions.flush(request);
        return flush.map("")
                .otherwise(Throwable::toString)
                .map(failure -> loaded.put("failure", failure).put("acknowledged", probe.allAcknowledged()));
    }

    /** Lists the actions whose effects the session shows, among the names of its other attributes. */
    private static JsonObject describe(@Nullable Session session) {
        List<String> effects = new ArrayList<>();
        if (session != null && !session.isEmpty()) {
            effects.addAll(session.data().keySet());
            effects.addAll(session.<JsonObject>get("cart").fieldNames());
            if (!effects.contains("coupon")) {
                effects.add("redeem");
            }
        }
        return JsonObject.of("id", session == null ? "" : session.id(), "effects", new JsonArray(effects));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.gossip.cluster.GossipSessionStore;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.Random;

/** The application of {@link BrowsingComparison}. A request's path selects the store, and its query the action. */
final class BrowsingServer extends VerticleBase {
    private static final int MAX_WORK_MILLIS = 20;
    private static final String VISITS = "visits";

    enum Store {
        GOSSIP,
        GENERIC,
        NONE;

        String path() {
            return "/" + name();
        }
    }

    private final int port;
    private final Random random;
    private long pending;
    private long updated;

    BrowsingServer(int port) {
        this.port = port;
        this.random = new Random(port);
    }

    @Override
    public Future<?> start() {
        Router router = Router.router(vertx);
        router.get(Store.NONE.path()).handler(request -> request.end("0123456789abcdef0123456789abcdef"));
        mount(router, Store.GENERIC, ClusteredSessionStore.create(vertx));
        if (ClassLoader.getSystemResource("io/gossip/cluster/GossipSessionStore.class") != null) {
            mount(router, Store.GOSSIP, GossipSessionStore.create(vertx, "gossip-sessions"));
        }
        router.get("/counters")
                .respond(request -> Future.succeededFuture(JsonObject.of(
                        "pending",
                        pending,
                        "updated",
                        updated,
                        "jitMillis",
                        ManagementFactory.getCompilationMXBean().getTotalCompilationTime())));
        router.get("/members")
                .respond(request -> Future.succeededFuture(
                        ((VertxInternal) vertx).clusterManager().getNodes().size()));
        return vertx.createHttpServer().requestHandler(router).listen(port, SessionServer.HOST);
    }

    private void mount(Router router, Store kind, SessionStore store) {
        SessionHandler sessions = SessionHandler.create(store).setNagHttps(false);
        router.get(kind.path())
                .handler(request -> {
                    pending++;
                    sessions.handle(request);
                })
                .handler(request -> respond(request, sessions))
                .failureHandler(request -> {
                    pending--;
                    request.next();
                });
        // Responds with the stored visits of the sessions in the body. A missing session adds nothing.
        router.post(kind.path())
                .last()
                .respond(request -> request.request()
                        .body()
                        .compose(ids -> Future.all(
                                ids.toString().lines().map(store::get).toList()))
                        .map(all -> all.<Session>list().stream()
                                .filter(Objects::nonNull)
                                .mapToLong(session -> session.<Integer>get(VISITS))
                                .sum()));
    }

    /** Every request waits for the store, so that no side leaves work for after the measurement. */
    private void respond(RoutingContext request, SessionHandler sessions) {
        Session session = request.session();
        String action = request.request().query();
        act(session, action).compose(done -> sessions.flush(request)).onComplete(flush -> {
            pending--;
            if (flush.succeeded() && action.equals("write")) {
                updated++;
            }
            request.response().setStatusCode(flush.succeeded() ? 200 : 500).end(session.id());
        });
    }

    private Future<?> act(Session session, String action) {
        if (action.equals("login")) {
            byte[] cart = new byte[SessionServer.VALUE_BYTES];
            random.nextBytes(cart);
            return Future.succeededFuture(
                    session.put("cart", Buffer.buffer(cart)).put(VISITS, 1));
        }
        Integer visits = session.get(VISITS);
        if (visits == null) {
            return Future.failedFuture("The session was not found");
        }
        return switch (action) {
            case "read" -> Future.succeededFuture();
            case "write" -> Future.succeededFuture(session.put(VISITS, visits + 1));
            case "slow-read" -> work();
            case "logout" -> work().andThen(done -> session.destroy());
            default -> Future.failedFuture("Unknown action " + action);
        };
    }

    private Future<Void> work() {
        return vertx.timer(1 + random.nextInt(MAX_WORK_MILLIS));
    }
}

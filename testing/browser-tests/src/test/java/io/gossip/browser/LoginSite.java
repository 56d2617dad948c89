/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import io.gossip.cluster.GossipSessionStore;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.CSRFHandler;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;

/** A site with vertx-web's own handlers for a form login, and a route that its page polls. */
final class LoginSite extends VerticleBase {
    @SuppressWarnings("InlineFormatString") // the page is too long for its call
    private static final String PAGE = """
            <!doctype html><title>Shop</title><link rel="icon" href="data:,">
            <h1>%s</h1>
            <form method="post" action="%s">
              <input type="hidden" name="X-XSRF-TOKEN" value="%s">
              <input name="username" value="ada"><button>Go</button>
            </form>
            """;

    /** How the polled route treats a request without a user. */
    enum Poll {
        /** Status 401, before the CSRF handler. */
        REFUSED,
        /** Status 200, without any use of the session. */
        PLAIN,
        /** Status 200, after the CSRF handler, which uses the session. */
        BEHIND_CSRF
    }

    private final Poll poll;
    private final boolean lazy;
    private volatile int port;

    LoginSite(Poll poll, boolean lazy) {
        this.poll = poll;
        this.lazy = lazy;
    }

    int port() {
        return port;
    }

    @Override
    public Future<?> start() {
        Router router = Router.router(vertx);
        router.route().handler(BodyHandler.create(false));
        SessionHandler sessions =
                SessionHandler.create(GossipSessionStore.create(vertx)).setLazySession(lazy);
        router.route().handler(sessions);
        if (poll != Poll.BEHIND_CSRF) {
            router.get("/poll").handler(this::poll);
        }
        router.route().handler(CSRFHandler.create(vertx, "the secret of all members"));
        router.get("/poll").handler(this::poll);
        // FormLoginHandler would redirect before the session is stored, and a stalled machine could outlast the retry.
        router.post("/login")
                .handler(SimpleAuthenticationHandler.create()
                        .authenticate(request -> Future.succeededFuture(
                                User.fromName(request.request().getFormAttribute("username")))))
                .handler(request -> sessions.flush(request).onComplete(stored -> request.redirect("/"), request::fail));
        router.get("/").handler(request -> sessions.flush(request).onComplete(stored -> request.next(), request::fail));
        router.post("/logout").handler(request -> request.userContext().logout("/"));
        router.get("/")
                .handler(request -> request.response()
                        .putHeader("Content-Type", "text/html")
                        .putHeader("Cache-Control", "no-store")
                        .end(PAGE.formatted(
                                name(request),
                                request.user() == null ? "/login" : "/logout",
                                request.<String>get("X-XSRF-TOKEN"))));
        return vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .map(server -> port = server.actualPort());
    }

    /** The timer stands for a query, during which a login or a logout can happen. */
    private void poll(RoutingContext request) {
        vertx.setTimer(
                20,
                done -> request.response()
                        .setStatusCode(request.user() == null && poll == Poll.REFUSED ? 401 : 200)
                        .end(name(request)));
    }

    private static String name(RoutingContext request) {
        return request.user() == null ? "anonymous" : request.user().subject();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;

import io.gossip.cluster.GossipSessionStore;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.CSRFHandler;
import io.vertx.ext.web.handler.SessionHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** The guide's login at several members. Both clicks of a double click load the session, and then end in their order. */
final class DoubleClickSite {
    @SuppressWarnings("InlineFormatString") // the page is too long for its call
    private static final String PAGE = """
            <!doctype html><title>Shop</title><link rel="icon" href="data:,">
            <h1>%s, %s</h1>
            <form method="post" action="%s"><input type="hidden" name="X-XSRF-TOKEN" value="%s"><button>Go</button></form>
            """;

    private final CompletableFuture<Boolean> firstClick = new CompletableFuture<>();
    private final CompletableFuture<Boolean> secondClick = new CompletableFuture<>();
    private final CompletableFuture<Boolean> firstEnded = new CompletableFuture<>();
    private final List<String> logins = new CopyOnWriteArrayList<>();

    /** {@return the ids of the logins that have been stored} */
    List<String> logins() {
        return List.copyOf(logins);
    }

    /** {@return the port of a server that responds when the first click has arrived} */
    int serveSignal(Vertx vertx) {
        return listen(
                vertx,
                request -> Future.fromCompletionStage(firstClick, vertx.getOrCreateContext())
                        .onSuccess(arrived -> request.response().end()));
    }

    /** {@return the port of the site at one member} */
    int serve(Vertx vertx) {
        SessionHandler sessions = SessionHandler.create(GossipSessionStore.create(vertx));
        Router router = Router.router(vertx);
        router.route().handler(sessions).handler(BodyHandler.create(false));
        router.route().handler(CSRFHandler.create(vertx, "the secret of all members"));
        router.post("/login")
                .handler(context -> checkPassword(vertx)
                        .compose(correct -> {
                            context.session().regenerateId();
                            return sessions.setUser(context, User.fromName("ada"));
                        })
                        .onComplete(any -> firstEnded.complete(true))
                        .onSuccess(stored -> logins.add(context.session().id()))
                        .onComplete(stored -> context.redirect("/"), context::fail));
        router.post("/logout").handler(context -> {
            context.session().destroy();
            sessions.flush(context).onComplete(ended -> context.redirect("/"), context::fail);
        });
        router.get("/").handler(context -> {
            context.queryParam("buy").forEach(item -> context.session().put("basket", item));
            sessions.flush(context).onComplete(stored -> show(context), context::fail);
        });
        return listen(vertx, router);
    }

    private Future<Boolean> checkPassword(Vertx vertx) {
        boolean isFirst = firstClick.complete(true);
        if (!isFirst) {
            secondClick.complete(true);
        }
        return Future.fromCompletionStage(isFirst ? secondClick : firstEnded, vertx.getOrCreateContext());
    }

    private static void show(RoutingContext context) {
        context.response()
                .putHeader("Content-Type", "text/html")
                .putHeader("Cache-Control", "no-store")
                .end(PAGE.formatted(
                        context.user() == null ? "anonymous" : context.user().subject(),
                        context.session().data().getOrDefault("basket", "empty"),
                        context.user() == null ? "/login" : "/logout",
                        context.<String>get("X-XSRF-TOKEN")));
    }

    private static int listen(Vertx vertx, Handler<HttpServerRequest> handler) {
        return await(vertx.createHttpServer().requestHandler(handler).listen(0, "127.0.0.1"))
                .actualPort();
    }
}

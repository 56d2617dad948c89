/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.explorer.BrowserScript.Action;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.authentication.AuthenticationProvider;
import io.vertx.ext.auth.oauth2.OAuth2Auth;
import io.vertx.ext.auth.oauth2.OAuth2Options;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.BasicAuthHandler;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.CSRFHandler;
import io.vertx.ext.web.handler.FormLoginHandler;
import io.vertx.ext.web.handler.OAuth2AuthHandler;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.List;

/** A site with vertx-web's own handlers and a mock OAuth2 provider. It is written for one machine, and never awaits a flush. */
final class ScriptedSite {
    static final String TOKEN = "X-XSRF-TOKEN";

    private final Vertx vertx;
    private final SessionStore store;
    private final Router router;

    private ScriptedSite(Vertx vertx, SessionStore store) {
        this.vertx = vertx;
        this.store = store;
        this.router = Router.router(vertx);
    }

    static Future<HttpServer> serve(Vertx vertx, SessionStore store, String address, int port) {
        ScriptedSite site = new ScriptedSite(vertx, store);
        site.router.post().handler(BodyHandler.create(false));
        site.addProvider();
        site.router.route().handler(SessionHandler.create(new VirtualRetryStore(vertx, store)));
        site.addSockets();
        site.router
                .route()
                .handler(context ->
                        vertx.setTimer(Long.parseLong(context.request().getHeader("Work")), done -> context.next()));
        site.addLogins("http://" + address + ":" + port);
        site.addLogouts();
        site.addPages();
        site.router
                .route()
                .failureHandler(context ->
                        context.response().setStatusCode(context.statusCode()).end());
        return vertx.createHttpServer().requestHandler(site.router).listen(port);
    }

    private void addProvider() {
        router.get("/oauth/authorize")
                .handler(context -> context.redirect(
                        "/callback?code=1&state=" + context.request().getParam("state")));
        router.post("/oauth/token")
                .handler(context -> context.json(
                        JsonObject.of("access_token", "opaque", "token_type", "Bearer", "username", "olga")));
    }

    private void addLogins(String origin) {
        AuthenticationProvider users = credentials ->
                Future.succeededFuture(User.fromName(credentials.toJson().getString("username")));
        on(Action.FORM_LOGIN, FormLoginHandler.create(users).setDirectLoggedInOKURL(Action.VIEW.path()));
        on(Action.BASIC_LOGIN, BasicAuthHandler.create(users));
        OAuth2Auth provider = OAuth2Auth.create(
                vertx,
                new OAuth2Options()
                        .setClientId("shop")
                        .setClientSecret("secret")
                        .setSite(origin));
        on(
                Action.OAUTH_LOGIN,
                OAuth2AuthHandler.create(vertx, provider, origin + "/callback").setupCallback(router.get("/callback")));
        change(Action.NEW_ID, context -> context.session().regenerateId());
    }

    private void addLogouts() {
        on(Action.LOGOUT, context -> context.userContext().logout(Action.VIEW.path()));
        change(Action.LOGOUT_AND_REROUTE, context -> context.userContext().clear());
        on(Action.LOGOUT_AND_REROUTE, context -> context.reroute(Action.VIEW.path()));
        change(Action.LOGOUT_WITH_401, context -> context.session().destroy());
        on(Action.LOGOUT_WITH_401, context -> context.fail(401));
    }

    private void addSockets() {
        onMessage(Action.SOCKET_SET, context -> store.put(set(context)));
        onMessage(Action.SOCKET_LOGOUT, context -> context.session().destroy());
    }

    private void addPages() {
        List.of(Action.SET, Action.SET_AND_FAIL, Action.SET_AND_REROUTE)
                .forEach(action -> change(action, ScriptedSite::set));
        on(Action.SET_AND_FAIL, context -> context.fail(422));
        on(Action.SET_AND_REROUTE, context -> context.reroute(Action.VIEW.path()));
        change(
                Action.REMOVE,
                context -> context.session().remove(context.request().getParam("name")));
        change(
                Action.ADD_TO_BASKET,
                context -> context.session()
                        .putIfAbsent("basket", new JsonObject())
                        .<JsonObject>get("basket")
                        .put(context.request().getParam("value"), 1));
        on(Action.OPEN_FORM, CSRFHandler.create(vertx, "a secret for the tokens"));
        on(Action.OPEN_FORM, context -> context.end(context.<String>get(TOKEN)));
        router.route().last().handler(context -> {
            JsonObject state = JsonObject.of(
                    "user", context.user() == null ? null : context.user().subject());
            List.of("basket", "language", "theme", "draft")
                    .forEach(name -> state.put(name, context.session().get(name)));
            context.json(state);
        });
    }

    private static Session set(RoutingContext context) {
        return context.session()
                .put(context.request().getParam("name"), context.request().getParam("value"));
    }

    private void on(Action action, Handler<RoutingContext> handler) {
        router.route(action.path()).handler(handler);
    }

    private void change(Action action, Handler<RoutingContext> change) {
        on(action, context -> {
            change.handle(context);
            context.next();
        });
    }

    private void onMessage(Action action, Handler<RoutingContext> change) {
        on(
                action,
                context -> context.request()
                        .toWebSocket()
                        .onSuccess(socket -> socket.textMessageHandler(message -> {
                            change.handle(context);
                            socket.close();
                        })));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipSessionStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.CSRFHandler;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.impl.UserContextInternal;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The session store behind vertx-web's own handlers, which keep the user in an attribute that is bound to the request. */
@Tag("slow")
class SessionHandlerTest {
    private static final String COOKIE = "vertx-web.session";

    private static Router routes(Vertx vertx, String map) {
        SessionHandler sessions =
                SessionHandler.create(new VirtualRetryStore(vertx, GossipSessionStore.create(vertx, map)));
        Router router = Router.router(vertx);
        router.route().handler(sessions);
        router.route("/form").handler(CSRFHandler.create(vertx, "a secret for the tokens"));
        router.route("/slow").handler(context -> vertx.setTimer(500, timer -> context.next()));
        router.route("/logout").handler(context -> context.userContext().logout());
        router.route("/login").handler(context -> {
            context.session().regenerateId();
            sessions.setUser(context, User.fromName("ada"));
            context.next(); // flushes again while the first flush is under way
        });
        router.route("/refresh").handler(context -> {
            ((UserContextInternal) context.userContext()).setUser(User.fromName("refreshed"));
            sessions.flush(context)
                    .compose(first -> {
                        context.session().put("language", "en");
                        return sessions.flush(context);
                    })
                    .onComplete(second -> context.next(), context::fail);
        });
        router.route()
                .handler(context -> context.end(
                        context.user() == null ? "anonymous" : context.user().subject()));
        return router;
    }

    /** Sends each request to the next member. */
    private static final class Browser {
        final Map<String, String> cookies = new TreeMap<>();
        private final Shop shop;
        private final HttpClient http;
        private int requests;

        Browser(Shop shop) {
            this.shop = shop;
            this.http = shop.fleet.at(shop.member(0), vertx -> Future.succeededFuture(vertx.createHttpClient()));
        }

        Future<String> send(HttpMethod method, String path) {
            String address = shop.member(requests++ % 3).host().address();
            String header = cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
            return shop.member(0)
                    .call(vertx -> http.request(method, 8080, address, path)
                            .compose(request -> request.putHeader("Cookie", header)
                                    .putHeader("X-XSRF-TOKEN", cookies.getOrDefault("XSRF-TOKEN", ""))
                                    .send())
                            .compose(response -> {
                                for (String cookie : response.cookies()) {
                                    String[] pair = cookie.split(";", 2)[0].split("=", 2);
                                    cookies.put(pair[0], pair[1]);
                                }
                                return response.body().map(Object::toString);
                            }));
        }

        String open(HttpMethod method, String path) {
            String body = shop.simulation.await(send(method, path));
            shop.sleep(50);
            return body;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLoginARefreshAFormAndALogoutLastWhileThePagePolls(Shop.Kind kind) {
        Shop.run(kind, shop -> {
            for (int i = 0; i < 3; i++) {
                shop.fleet.at(
                        shop.member(i),
                        vertx -> vertx.createHttpServer()
                                .requestHandler(routes(vertx, shop.map))
                                .listen(8080));
            }
            Browser browser = new Browser(shop);
            browser.open(HttpMethod.GET, "/");
            String anonymous = browser.cookies.getOrDefault(COOKIE, "");
            assertThat(shop.copies(anonymous)).hasSize(3);
            browser.open(HttpMethod.GET, "/login");
            String id = browser.cookies.getOrDefault(COOKIE, "");
            assertThat(shop.copies(anonymous)).isEmpty();
            long written = shop.load(0, id).lastAccessed();
            assertThat(browser.open(HttpMethod.GET, "/")).isEqualTo("ada");
            assertThat(shop.load(0, id).lastAccessed()).isEqualTo(written);

            Future<String> poll = browser.send(HttpMethod.GET, "/slow");
            browser.open(HttpMethod.GET, "/form");
            browser.open(HttpMethod.GET, "/refresh");
            assertThat(browser.open(HttpMethod.POST, "/form")).isEqualTo("refreshed");
            assertThat(shop.simulation.await(poll)).isEqualTo("ada");
            assertThat(browser.open(HttpMethod.POST, "/form")).isEqualTo("refreshed");
            assertThat(shop.load(0, id).data()).containsKey("language");

            poll = browser.send(HttpMethod.GET, "/slow");
            shop.sleep(50);
            browser.open(HttpMethod.GET, "/logout");
            assertThat(shop.simulation.await(poll)).isEqualTo("refreshed");
            shop.sleep(50);
            assertThat(shop.copies(id)).isEmpty();
            assertThat(shop.simulation.timeline().toString()).doesNotContain("Failed to flush");
        });
    }
}

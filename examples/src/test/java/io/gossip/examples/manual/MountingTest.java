/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.examples.manual.ManualCluster.Setup;
import io.gossip.web.GossipRouter;
import io.gossip.web.WebAccess;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The blocks of {@code guides/mounting.md}. */
@Tag("slow")
class MountingTest {
    private static final String TOKEN = "a-token-for-the-dashboard";
    private static final String MEMBERS = "/gossip/api/v1/members?state=live";
    private static final String KEY = "/gossip/api/v1/keys/color";

    @ParameterizedTest
    @EnumSource
    void theMountedApiAdmitsOnlyItsReadersAndWriters(Setup setup) {
        ManualCluster.of(setup, "tokens", "users")
                .deploy(
                        2,
                        app -> app.serve(
                                app.name().equals("tokens") ? withToken(app.vertx(), TOKEN) : withLogin(app.vertx())))
                .check(cluster -> {
                    Client tokens = new Client(cluster, "tokens", "shop.example");
                    assertThat(tokens.send(HttpMethod.GET, MEMBERS, TOKEN)
                                    .bodyAsJsonObject()
                                    .getJsonArray("members"))
                            .hasSize(2);
                    assertThat(tokens.status(HttpMethod.GET, MEMBERS, "wrong")).isEqualTo(401);
                    assertThat(tokens.status(HttpMethod.GET, "/gossip/dashboard", TOKEN))
                            .isEqualTo(200);
                    assertThat(tokens.status(HttpMethod.PUT, KEY, TOKEN)).isEqualTo(405);
                    assertThat(new Client(cluster, "tokens", "other.example").status(HttpMethod.GET, MEMBERS, TOKEN))
                            .isEqualTo(403);

                    Client users = new Client(cluster, "users", "shop.example");
                    assertThat(users.status(HttpMethod.GET, MEMBERS, "operations"))
                            .isEqualTo(200);
                    assertThat(users.status(HttpMethod.GET, MEMBERS, "sales")).isEqualTo(403);
                    assertThat(users.status(HttpMethod.PUT, KEY, "operations")).isEqualTo(403);
                    assertThat(users.status(HttpMethod.PUT, KEY, "ada")).isBetween(200, 204);
                });
    }

    private record Client(ManualCluster cluster, String member, String host) {
        HttpResponse<Buffer> send(HttpMethod method, String path, String token) {
            HttpRequest<Buffer> request = cluster.web()
                    .request(method, ManualCluster.PORT, cluster.app(member).address(), path)
                    .virtualHost(host)
                    .bearerTokenAuthentication(token);
            return cluster.await(
                    method.equals(HttpMethod.GET)
                            ? request.send()
                            : request.putHeader("Content-Type", "text/plain").sendBuffer(Buffer.buffer("blue")));
        }

        int status(HttpMethod method, String path, String token) {
            return send(method, path, token).statusCode();
        }
    }

    private static Router withToken(Vertx vertx, String dashboardToken) {
        Router router = Router.router(vertx);
        router.route("/gossip/*")
                .subRouter(GossipRouter.builder(vertx)
                        .allowedHosts("shop.example")
                        .readers(WebAccess.tokens(dashboardToken))
                        .build());
        return router;
    }

    /** The login takes the bearer token for the user's name and team. */
    private static Router withLogin(Vertx vertx) {
        Router router = Router.router(vertx);
        router.route("/gossip/*").handler(SimpleAuthenticationHandler.create().authenticate(context -> {
            String name = context.request().getHeader("Authorization").substring("Bearer ".length());
            return Future.succeededFuture(User.create(JsonObject.of("username", name, "team", name)));
        }));
        router.route("/gossip/*")
                .subRouter(GossipRouter.builder(vertx)
                        .allowedHosts("shop.example")
                        .readers(WebAccess.users(user -> "operations".equals(user.get("team"))))
                        .writers(WebAccess.users(user -> "ada".equals(user.subject())))
                        .build());
        return router;
    }
}

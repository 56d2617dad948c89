/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.handler.SessionHandler;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The blocks about web sessions. */
@Tag("slow")
class SessionsTest {
    private String cookie = "";
    private int visits;

    @Test
    void aSessionIsSharedAndSurvivesRestarts() {
        ManualCluster.bare(Setup.MANAGER, "a", "b")
                .deploy(2, app -> app.serve(counting(shared(app.vertx()))))
                .check(this::visitAll);
    }

    @Test
    void aDurableSessionSurvivesARestartOfAllMembers() {
        ConsistentDataTest.durableCluster()
                .deploy(2, app -> app.serve(counting(durable(app.vertx()))))
                .check(cluster -> {
                    visitAll(cluster);
                    cluster.restart("a", "b", "c");
                    visitAll(cluster);
                });
    }

    @Test
    void theNextRequestSeesALoginOrLogoutAtAnyMember() {
        ManualCluster.bare(Setup.MANAGER, "a", "b")
                .deploy(2, app -> app.serve(withLogin(app.vertx())))
                .check(cluster -> {
                    assertThat(send(cluster, "a", "/").bodyAsString())
                            .isEqualTo(cluster.hasRestarted() ? "ada" : "nobody");
                    String beforeLogout = cookie;
                    assertThat(send(cluster, "a", "/logout").statusCode()).isEqualTo(302);
                    cookie = beforeLogout;
                    assertThat(send(cluster, "b", "/").bodyAsString()).isEqualTo("nobody");
                    assertThat(send(cluster, "b", "/login").statusCode()).isEqualTo(302);
                    assertThat(send(cluster, "a", "/").bodyAsString()).isEqualTo("ada");
                });
    }

    @Test
    void aRequestWithAnUnknownIdWaitsBrieflyForItsSession() {
        ManualCluster.bare(Setup.MANAGER, "a", "b")
                .deploy(2, app -> app.serve(counting(shared(app.vertx()))))
                .check(cluster -> {
                    cookie = "vertx-web.session=" + "0".repeat(32);
                    long beginNanos = cluster.simulation().nowNanos();
                    assertThat(send(cluster, "a", "/").bodyAsString()).isEqualTo("visit 1");
                    assertThat(Duration.ofNanos(cluster.simulation().nowNanos() - beginNanos))
                            .as("virtual time")
                            .isBetween(Duration.ofMillis(249), Duration.ofMillis(300));
                });
    }

    private void visitAll(ManualCluster cluster) {
        for (App app : cluster.apps()) {
            assertThat(send(cluster, app.name(), "/").bodyAsString()).isEqualTo("visit " + ++visits);
            cluster.settle();
        }
    }

    private HttpResponse<Buffer> send(ManualCluster cluster, String member, String path) {
        HttpResponse<Buffer> response = cluster.await(cluster.web()
                .post(ManualCluster.PORT, cluster.app(member).address(), path)
                .putHeader("Cookie", cookie)
                .send());
        response.cookies().forEach(set -> cookie = set.split(";", 2)[0]);
        return response;
    }

    private static Router counting(Router router) {
        router.post("/").handler(context -> {
            int count = Objects.requireNonNullElse(context.session().<Integer>get("visits"), 0) + 1;
            context.session().put("visits", count);
            context.end("visit " + count);
        });
        return router;
    }

    private static Router shared(Vertx vertx) {
        Router router = Router.router(vertx);
        router.route().handler(SessionHandler.create(GossipSessionStore.create(vertx)));
        return router;
    }

    private static Router durable(Vertx vertx) {
        Router router = Router.router(vertx);
        router.route().handler(SessionHandler.create(GossipSessionStore.create(vertx, "durable-sessions")));
        return router;
    }

    private static Router withLogin(Vertx vertx) {
        Router router = Router.router(vertx);
        SessionHandler sessions = SessionHandler.create(GossipSessionStore.create(vertx));
        router.route().handler(sessions);
        router.post("/login").handler(context -> {
            // Check the password first.
            context.session().regenerateId();
            sessions.setUser(context, User.fromName("ada")) // also flushes
                    .onSuccess(stored -> context.redirect("/"))
                    .onFailure(context::fail);
        });
        router.post("/logout").handler(context -> {
            context.session().destroy();
            sessions.flush(context).onSuccess(ended -> context.redirect("/")).onFailure(context::fail);
        });
        router.post("/")
                .handler(context -> context.end(
                        context.user() == null ? "nobody" : context.user().subject()));
        return router;
    }
}

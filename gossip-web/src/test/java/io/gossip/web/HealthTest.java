/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.event.MemberState;
import io.gossip.eventbus.Readiness;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HealthTest {
    private final WebFixture web = new WebFixture();

    @AfterEach
    void close() {
        web.close();
    }

    private void startWithANode() {
        web.node.with(member(SELF, MemberState.LIVE, 1));
        web.start();
    }

    /** Retries, because a stalled machine can delay the node beyond the timeout of a probe. */
    private HttpResponse<Buffer> getOnceUp(String uri) {
        return retryUntil(HttpMethod.GET, uri, response -> response.statusCode() == 200);
    }

    private HttpResponse<Buffer> retryUntil(HttpMethod method, String uri, Predicate<HttpResponse<Buffer>> wanted) {
        HttpResponse<Buffer> response = web.send(method, uri);
        for (int again = 0; again < 20 && !wanted.test(response); again++) {
            response = web.send(method, uri);
        }
        return response;
    }

    private static void assertHealth(HttpResponse<Buffer> response, int status, String reason) {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.getHeader("Content-Type")).isEqualTo("application/json");
        assertThat(response.getHeader("Cache-Control")).isEqualTo("no-store");
        JsonObject body = response.bodyAsJsonObject();
        assertThat(body.getString("status")).isEqualTo(status == 200 ? "UP" : "DOWN");
        assertThat(body.getString("reason", "")).contains(reason);
    }

    @Test
    void isUpWhenTheNodeRespondsAndIsReady() {
        startWithANode();

        assertHealth(getOnceUp("/health/live"), 200, "");
        assertHealth(getOnceUp("/health/ready"), 200, "fake");
        HttpResponse<Buffer> head =
                retryUntil(HttpMethod.HEAD, "/health/ready", response -> response.statusCode() == 200);
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.body()).isNull();
    }

    @Test
    void reportsWhyTheNodeIsNotReady() {
        startWithANode();
        web.node.readiness = new Readiness(false, "no peer has answered yet");

        String reason = "no peer has answered yet";
        assertHealth(
                retryUntil(
                        HttpMethod.GET,
                        "/health/ready",
                        response -> response.bodyAsString().contains(reason)),
                503,
                reason);
        assertHealth(getOnceUp("/health/live"), 200, "");
        assertThat(web.send(HttpMethod.HEAD, "/health/ready").statusCode()).isEqualTo(503);
    }

    @Test
    void withoutANodeTheProcessIsAliveButNotReady() {
        web.startWebOnly();

        assertHealth(web.get("/health/live"), 200, "");
        assertHealth(web.get("/health/ready"), 503, "no node responds");
    }

    @Test
    void aNodeWhoseProblemsCannotBeReadFailsBothProbes() {
        startWithANode();
        web.node.problemsFailure = new ReplyException(ReplyFailure.RECIPIENT_FAILURE, 503, "broken");

        assertHealth(web.get("/health/live"), 503, "broken");
        assertHealth(web.get("/health/ready"), 503, "broken");
    }

    @Test
    void aServiceThatDoesNotKnowTheRequestForProblemsHasNone() {
        startWithANode();
        web.node.problemsFailure = new ReplyException(ReplyFailure.RECIPIENT_FAILURE, 400, "unknown action");

        assertHealth(web.get("/health/live"), 200, "");
        assertHealth(getOnceUp("/health/ready"), 200, "fake");
    }

    @Test
    void anUnresponsiveNodeIsNotReady() {
        startWithANode();
        web.node.silent = true;

        assertHealth(web.get("/health/ready"), 503, "has not responded for 2 s");
    }

    @Test
    void probesAndVitalsShareOneQuery() {
        startWithANode();
        web.node.silent = true;
        int before = web.node.statuses.get();

        List<Future<HttpResponse<Buffer>>> probes = Stream.of("/health/ready", "/health/ready", "/health/ready")
                .map(path -> web.request(HttpMethod.GET, path).send())
                .toList();
        Future<HttpResponse<Buffer>> unanswered =
                web.request(HttpMethod.GET, "/api/v1/vitals").send();

        assertThat(WebFixture.await(Future.all(probes)).<HttpResponse<Buffer>>list())
                .allSatisfy(response -> assertHealth(response, 503, "has not responded for 2 s"));
        assertThat(unanswered.isComplete()).isFalse();
        assertThat(web.node.statuses.get() - before).isEqualTo(1);
    }

    @Test
    void theKindOfAProblemDecidesBothProbesWithoutTheNodesEventLoop() {
        startWithANode();

        for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.LOOP_BLOCKED))) {
            web.node.problems = List.of(new Problem(kind, "why"));
            web.node.silent = kind.isDown();

            assertHealth(web.get("/health/live"), kind.needsRestart() ? 503 : 200, "");
            if (kind.isDown()) {
                assertHealth(web.get("/health/ready"), 503, "down (" + kind.label() + "): why");
            } else {
                assertHealth(getOnceUp("/health/ready"), 200, "");
            }
            assertThat(web.get("/api/v1/problems").bodyAsJsonObject().getJsonArray("problems"))
                    .containsExactly(JsonObject.of("kind", kind.label(), "down", kind.isDown(), "message", "why"));
        }
    }

    @Test
    void livenessWaitsForTheEndOfABlock() {
        startWithANode();
        web.node.problems = List.of(new Problem(Kind.LOOP_BLOCKED, "late"));

        Future<HttpResponse<Buffer>> live =
                web.request(HttpMethod.GET, "/health/live").send();
        assertHealth(web.get("/health/ready"), 503, "loop_blocked");
        web.node.problems = List.of();

        assertHealth(WebFixture.await(live), 200, "");
    }
}

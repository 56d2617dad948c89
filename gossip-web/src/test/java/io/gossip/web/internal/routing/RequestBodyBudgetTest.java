/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import static io.gossip.web.WebFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.web.internal.rendering.FailureResponder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the bound on the sum of request bodies, with room for two of the largest. */
class RequestBodyBudgetTest {
    private static final int LARGE = RequestBodyReader.MAX_BYTES;

    private final Vertx vertx = Vertx.vertx();
    private final RequestBodyBudget budget = new RequestBodyBudget(2L * LARGE);
    private final Promise<RoutingContext> waiting = Promise.promise();
    private @Nullable HttpClient client;
    private int port;

    enum Server {
        OWN,
        MOUNT,
        MOUNT_WITH_HTTP_2
    }

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @ParameterizedTest
    @EnumSource
    void unfinishedUploadsRefuseOnlyOtherLargeBodies(Server server) {
        start(server);
        HttpClientRequest announced = stall(request(HttpMethod.PUT, "/key").putHeader("Content-Length", "" + LARGE));
        HttpClientRequest chunked = stall(request(HttpMethod.PUT, "/key").setChunked(true));
        awaitReserved(2 * LARGE);

        HttpClientResponse refused = send(HttpMethod.PUT, RequestBodyBudget.SMALL_BYTES + 1);
        assertThat(refused.statusCode()).isEqualTo(503);
        assertThat(refused.getHeader("Retry-After")).isEqualTo("1");
        assertThat(send(HttpMethod.PUT, RequestBodyBudget.SMALL_BYTES).statusCode())
                .isEqualTo(200);
        assertThat(send(HttpMethod.GET, 0).statusCode()).isEqualTo(200);

        announced.end("x".repeat(LARGE - 1));
        assertThat(await(announced.response()).statusCode()).isEqualTo(200);
        awaitReserved(LARGE);
        assertThat(send(HttpMethod.PUT, LARGE).statusCode()).isEqualTo(200);

        chunked.reset();
        awaitReserved(0);
    }

    @ParameterizedTest
    @EnumSource
    void aCompleteBodyKeepsOnlyItsLengthUntilItsResponse(Server server) {
        start(server);

        stall(request(HttpMethod.PUT, "/wait").setChunked(true)).end("x".repeat(9_999));

        RoutingContext held = await(waiting.future());
        assertThat(budget.reservedBytes()).isEqualTo(10_000);
        held.end();
        awaitReserved(0);
    }

    @Test
    void theBodyOfAReadIsNotKept() {
        start(Server.OWN);

        HttpClientRequest read = stall(request(HttpMethod.GET, "/wait").putHeader("Content-Length", "" + LARGE));

        assertThat(await(waiting.future()).body().available()).isFalse();
        assertThat(budget.reservedBytes()).isZero();
        read.reset();
    }

    private void start(Server server) {
        ResourceRouter resources = new ResourceRouter((context, required) -> {})
                .add(HttpResource.at("/key").read(RoutingContext::end).write(HttpMethod.PUT, RoutingContext::end))
                .add(HttpResource.at("/wait").read(waiting::complete).write(HttpMethod.PUT, waiting::complete));
        Router router = Router.router(vertx);
        router.route()
                .failureHandler(context ->
                        HttpProblemException.of(context.failure(), 400).respond(context));
        if (server == Server.OWN) {
            resources.addTo(router, budget);
        } else {
            resources.mountOn(router, budget, Runnable::run, FailureResponder::send);
        }
        port = await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                .actualPort();
        client = vertx.createHttpClient(
                new HttpClientOptions()
                        .setProtocolVersion(
                                server == Server.MOUNT_WITH_HTTP_2 ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1)
                        .setHttp2ClearTextUpgrade(false),
                new PoolOptions().setHttp1MaxSize(10));
    }

    private Future<HttpClientRequest> open(HttpMethod method, String path) {
        return Objects.requireNonNull(client).request(method, port, "127.0.0.1", path);
    }

    private HttpClientRequest request(HttpMethod method, String path) {
        return await(open(method, path)).exceptionHandler(reset -> {});
    }

    /** Sends the head and the first byte. */
    private static HttpClientRequest stall(HttpClientRequest request) {
        await(request.write("x"));
        return request;
    }

    private HttpClientResponse send(HttpMethod method, int bytes) {
        return await(open(method, "/key").compose(request -> request.send("x".repeat(bytes))));
    }

    private void awaitReserved(int bytes) {
        await(bytes + " bytes are reserved", () -> budget.reservedBytes() == bytes);
    }
}

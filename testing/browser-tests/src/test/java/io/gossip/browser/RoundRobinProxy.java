/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.util.List;

/** A load balancer that sends each request to the next server. It stops when Vert.x is closed. */
final class RoundRobinProxy {
    private final HttpClient client;
    private final List<Integer> ports;
    private final HttpServer server;
    private final Promise<Void> held = Promise.promise();
    private final Promise<Void> released = Promise.promise();
    private int requests;

    RoundRobinProxy(Vertx vertx, List<Integer> ports) {
        this.ports = ports;
        client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(50));
        server = await(vertx.createHttpServer().requestHandler(this::forward).listen(0, "127.0.0.1"));
    }

    String url(String path) {
        return "http://127.0.0.1:" + server.actualPort() + path;
    }

    /** Waits for a request with the query {@code held}, which goes no further until {@link #release}. */
    void awaitHeldRequest() {
        await(held.future());
    }

    void release() {
        released.complete();
    }

    private void forward(HttpServerRequest request) {
        RequestOptions options = new RequestOptions()
                .setMethod(request.method())
                .setHost("127.0.0.1")
                .setPort(ports.get(requests++ % ports.size()))
                .setURI(request.uri())
                .setHeaders(request.headers());
        boolean hold = "held".equals(request.query()) && held.tryComplete();
        request.body()
                .compose(body -> hold ? released.future().map(body) : Future.succeededFuture(body))
                .compose(body -> client.request(options)
                        .compose(upstream -> upstream.send(body).compose(response -> {
                            request.response()
                                    .setStatusCode(response.statusCode())
                                    .headers()
                                    .setAll(response.headers());
                            return response.body();
                        })))
                .onSuccess(request.response()::end)
                .onFailure(failure -> request.response().reset());
    }
}

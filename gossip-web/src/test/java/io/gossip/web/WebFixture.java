/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A Vert.x instance with a fake node, the web verticle on a free port, and an HTTP client. */
public final class WebFixture implements AutoCloseable {
    public static final int TIMEOUT_SECONDS = 60;

    public final Vertx vertx = Vertx.vertx();
    public final FakeNode node = new FakeNode(vertx);
    public final WebClient client = WebClient.create(
            vertx, new WebClientOptions().setDefaultHost("127.0.0.1"), new PoolOptions().setHttp1MaxSize(50));
    public final GossipWebOptions options =
            new GossipWebOptions().setPort(0).setGossipIntervalMillis(3_600_000); // heartbeats are read once
    private @Nullable ApiContract contract;
    private GossipWebVerticle verticle = new GossipWebVerticle(options);

    public static <T> T await(Future<T> future) {
        return await(TIMEOUT_SECONDS, future);
    }

    public static <T> T await(int timeoutSeconds, Future<T> future) {
        try {
            return future.await(timeoutSeconds, TimeUnit.SECONDS);
        } catch (java.util.concurrent.TimeoutException late) {
            throw new AssertionError("no result within " + timeoutSeconds + " s", late);
        }
    }

    public static void await(String what, BooleanSupplier condition) {
        await(TIMEOUT_SECONDS, what, condition);
    }

    public static void await(int timeoutSeconds, String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("did not happen within " + timeoutSeconds + " s: " + what);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1)); // yields the CPU on small machines
        }
    }

    public WebFixture start() {
        await(node.serve());
        return startWebOnly();
    }

    public WebFixture startWebOnly() {
        verticle = new GossipWebVerticle(options);
        contract = null;
        await(vertx.deployVerticle(verticle));
        return this;
    }

    public GossipWebVerticle verticle() {
        return verticle;
    }

    public WebApiRuntime api() {
        return java.util.Objects.requireNonNull(verticle.api());
    }

    public long fragmentsRendered() {
        return api().fragmentsRendered();
    }

    public int port() {
        return verticle.actualPort();
    }

    public HttpRequest<Buffer> request(HttpMethod method, String uri) {
        return client.request(method, port(), "127.0.0.1", uri);
    }

    public HttpResponse<Buffer> get(String uri) {
        return get(uri, Map.of());
    }

    public HttpResponse<Buffer> get(String uri, Map<String, String> headers) {
        return send(HttpMethod.GET, uri, headers, null);
    }

    public HttpResponse<Buffer> send(HttpMethod method, String uri) {
        return send(method, uri, Map.of(), null);
    }

    public HttpResponse<Buffer> send(
            HttpMethod method, String uri, Map<String, String> headers, @Nullable Buffer body) {
        HttpRequest<Buffer> request = request(method, uri);
        headers.forEach(request::putHeader);
        return contract().check(method, uri, await(body == null ? request.send() : request.sendBuffer(body)));
    }

    public HttpResponse<Buffer> form(HttpMethod method, String uri, MultiMap form) {
        return contract().check(method, uri, await(request(method, uri).sendForm(form)));
    }

    /** Begins a long poll with the current tag, and returns when it is pending. The URI must have a query. */
    public Future<HttpResponse<Buffer>> hold(HttpMethod method, String uri) {
        String tag = await(request(method, uri).send()).getHeader("ETag");
        int before = api().pendingLongPolls();
        Future<HttpResponse<Buffer>> response = request(method, uri + "&wait=1m")
                .putHeader("If-None-Match", tag)
                .send();
        await("the poll is pending", () -> api().pendingLongPolls() == before + 1);
        return response;
    }

    /** {@return the least that all threads allocate from a change to the response of the poll that it concerns} */
    public long leastBytesToWake(HttpMethod method, String uri, Runnable change) {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 20; i++) {
            Future<HttpResponse<Buffer>> poll = hold(method, uri);
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getTotalThreadAllocatedBytes(); // includes the workers that the change starts
            change.run();
            assertThat(await(poll).statusCode()).isEqualTo(200);
            least = Math.min(least, threads.getTotalThreadAllocatedBytes() - before);
        }
        return least;
    }

    /** Returns the contract of the OpenAPI document that the node serves. */
    public ApiContract contract() {
        ApiContract known = contract;
        if (known == null) {
            known = new ApiContract(
                    await(request(HttpMethod.GET, "/openapi.json").send()).bodyAsJsonObject());
            contract = known;
        }
        return known;
    }

    @Override
    public void close() {
        await(vertx.close());
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The HTTP client of {@link WebShop}. It is thread-safe. */
final class ShopClient implements AutoCloseable {
    private static final int BROWSERS = 16;

    /**
     * A response.
     *
     * @param id the session's id, or an empty string if nobody is logged in
     * @param effects the earlier actions that the session showed
     * @param failure why the flush failed, or an empty string
     * @param acknowledged whether the member reported neither a write timeout nor a lagging member
     */
    record Reply(String id, List<String> effects, String failure, boolean acknowledged) {
        boolean isLoggedIn() {
            return !id.isEmpty();
        }

        boolean isConfirmed() {
            return isLoggedIn() && failure.isEmpty();
        }
    }

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final HttpClient http = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(6 * BROWSERS));
    private final ExecutorService browsers = Executors.newFixedThreadPool(BROWSERS);

    /** Calls a blocking function for each number below the count, several at a time. */
    <T> List<T> inParallel(int count, IntFunction<T> browser) {
        return all(IntStream.range(0, count)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> browser.apply(i), browsers))
                .toList());
    }

    static <T> List<T> all(List<CompletableFuture<T>> futures) {
        return futures.stream()
                .map(future -> Await.result("a response", future))
                .toList();
    }

    Reply call(int port, String id, String action) {
        return Await.result(action, send(port, id, action, 0));
    }

    /** Sends a request whose handler waits between the loading of the session and the action. */
    CompletableFuture<Reply> send(int port, String id, String action, int workMillis) {
        return get(port, "/" + action + "/" + workMillis, id);
    }

    /** Reads a session from the store at each port. Unlike a request with its cookie, this can neither repair nor undo anything. */
    List<Reply> stored(List<Integer> ports, String id) {
        return all(ports.stream().map(port -> get(port, "/stored/" + id, "")).toList());
    }

    private CompletableFuture<Reply> get(int port, String path, String id) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        context.runOnContext(now -> http.request(HttpMethod.GET, port, "127.0.0.1", path)
                .compose(request ->
                        request.putHeader("Cookie", "vertx-web.session=" + id).send())
                .compose(response -> response.body())
                .map(body -> parse(body.toJsonObject()))
                .onComplete(reply::complete, reply::completeExceptionally));
        return reply;
    }

    private static Reply parse(JsonObject json) {
        return new Reply(
                json.getString("id"),
                json.getJsonArray("effects").stream().map(String::valueOf).toList(),
                json.getString("failure", ""),
                json.getBoolean("acknowledged", true));
    }

    @Override
    public void close() {
        browsers.shutdownNow();
        vertx.close().await();
    }
}

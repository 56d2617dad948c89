/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.compare;

import io.gossip.transport.internal.environment.Workers;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ConnectionPoolTooBusyException;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON from another member. It sends only GET requests, without credentials, redirects or compression, and limits
 * the size, the time and the number of connections. No content of an invalid response is passed on.
 *
 * <p><b>Threads:</b> confined to one context, with which its connections close.
 */
public final class PeerHttpClient {
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
    private static final long REQUEST_TIMEOUT_MILLIS = 5_000;
    private static final int MAX_CONNECTIONS = 2;
    private static final int MAX_QUEUED_REQUESTS = 16;

    private final Vertx vertx;
    private final long timeoutMillis;
    private @Nullable HttpClientAgent client;

    public PeerHttpClient(Vertx vertx) {
        this(vertx, REQUEST_TIMEOUT_MILLIS);
    }

    /** Creates a client with a custom request timeout, for tests. */
    public PeerHttpClient(Vertx vertx, long timeoutMillis) {
        this.vertx = vertx;
        this.timeoutMillis = timeoutMillis;
    }

    /** Most members never compare views, so their start does not load the HTTP client. */
    private HttpClientAgent client() {
        if (client == null) {
            HttpClientOptions options = new HttpClientOptions()
                    .setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                    .setKeepAlive(false)
                    .setDecompressionSupported(false);
            client = vertx.createHttpClient(
                    options,
                    new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS).setMaxWaitQueueSize(MAX_QUEUED_REQUESTS));
        }
        return client;
    }

    /**
     * Sends one request.
     *
     * @param uri the path and query
     * @param maxBytes the maximum size of the body
     * @return the JSON object in the body. The future fails with a {@link HttpProblemException}: 404 if the peer responds
     *     with 404, 409 if it denies access, 504 after a timeout, and otherwise 502
     */
    public Future<JsonObject> get(ValidatedPeerHttpAddress peer, String uri, int maxBytes) {
        Promise<Buffer> body = Promise.promise();
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setHost(peer.address().host())
                .setPort(peer.address().port())
                .setSsl(peer.secure())
                .setURI(uri)
                .setFollowRedirects(false)
                .putHeader("Accept", "application/json");
        client().request(options).onComplete(request -> sendRequest(request, maxBytes, body), body::tryFail);
        return body.future()
                .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .onFailure(body::tryFail) // resets the request
                .compose(this::parse)
                .recover(failure -> Future.failedFuture(problem(failure)));
    }

    private static void sendRequest(HttpClientRequest request, int maxBytes, Promise<Buffer> body) {
        body.future().onFailure(failure -> request.reset());
        request.send().onComplete(response -> collect(response, maxBytes, body), body::tryFail);
    }

    private static void collect(HttpClientResponse response, int maxBytes, Promise<Buffer> body) {
        response.exceptionHandler(body::tryFail);
        if (response.statusCode() != 200) {
            body.tryFail(problemForStatus(response.statusCode()));
            return;
        }
        Buffer collected = Buffer.buffer();
        response.handler(chunk -> {
            if (collected.length() + chunk.length() > maxBytes) {
                body.tryFail(new HttpProblemException(
                        502,
                        "the member's response has more than " + maxBytes
                                + " bytes, too many to compare; request /api/v1/members or /api/v1/keys"
                                + " from both members directly instead"));
            } else {
                collected.appendBuffer(chunk);
            }
        });
        response.endHandler(end -> body.tryComplete(collected));
    }

    private static HttpProblemException problemForStatus(int status) {
        return switch (status) {
            case 401, 403 ->
                new HttpProblemException(
                        409,
                        "the member responded with " + status + ": it denies access, and comparisons send no token;"
                                + " request /api/v1/members or /api/v1/keys from both members with their tokens instead");
            case 404 ->
                new HttpProblemException(
                        404,
                        "the member responded with 404; if you passed keys_of, check that node id and retry if the node"
                                + " has just joined; otherwise check that the member's --http-advertise-addr leads to it");
            default ->
                new HttpProblemException(
                        502,
                        "the member responded with " + status
                                + "; retry if it is starting or stopping, otherwise see its log");
        };
    }

    /** Parses bodies one at a time, because a parsed object takes many times the memory of its text. */
    private Future<JsonObject> parse(Buffer body) {
        return Workers.COMPARE
                .call(vertx, () -> new JsonObject(body))
                .recover(failure -> Future.failedFuture(new HttpProblemException(
                        502,
                        "the member's response is not a JSON object;"
                                + " check that its --http-advertise-addr belongs to a gossip member")));
    }

    private static HttpProblemException problem(Throwable failure) {
        if (failure instanceof HttpProblemException known) {
            return known;
        }
        if (failure instanceof java.util.concurrent.TimeoutException) {
            return new HttpProblemException(
                    504,
                    "the request to the member timed out; check that this node can reach its HTTP port, and retry");
        }
        if (failure instanceof ConnectionPoolTooBusyException) {
            return new HttpProblemException(
                    502,
                    "this node did not contact the member, because " + MAX_QUEUED_REQUESTS
                            + " requests to it are already waiting; retry, and run fewer comparisons at once");
        }
        if (failure instanceof SSLException) {
            return new HttpProblemException(
                    502,
                    "the TLS connection to the member failed, usually because its certificate is not trusted:"
                            + " it must include the member's IP address and be"
                            + " issued by a CA in this JVM's trust store (-Djavax.net.ssl.trustStore)");
        }
        return new HttpProblemException(
                502,
                "the member cannot be reached at its advertised HTTP address; check firewalls and its --http-advertise-addr");
    }
}

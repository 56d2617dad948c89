/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.config.OfferEntry;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.discovery.CheckFailure;
import io.gossip.transport.HostPort;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Timer;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Offers and checks one server beside the program. It has started when its first check has finished.
 *
 * <p>A check does what a caller does: it opens a new connection to the advertised address. A kept connection would pass after the server
 * has stopped listening, and one to the loopback would pass although nobody else can connect.
 *
 * <p><b>Threads:</b> confined to its context.
 */
final class ConfiguredOffer extends VerticleBase {
    /** The limit of every check of an offer, after which its connection is of no use. */
    private static final int TIMEOUT_MILLIS = 2_000;

    /** More than a page for health checks has, and little enough to read at every check. */
    private static final int MAX_BODY_BYTES = 1024 * 1024;

    private final OfferEntry entry;
    private final HostPort address;
    private final boolean warmsUp;

    /**
     * Creates the verticle.
     *
     * @param warmsUp whether a check that does not count comes first. With little CPU time, a new process takes longer than the limit of
     *     a check to load its client, and would be ready without listing a healthy server
     */
    ConfiguredOffer(OfferEntry entry, String advertisedHost, boolean warmsUp) {
        this.warmsUp = warmsUp;
        this.entry = entry;
        address = new HostPort(advertisedHost, entry.key().port());
    }

    @Override
    public Future<?> start() {
        String path = entry.path();
        Supplier<Future<Void>> check = path == null ? tcpCheck() : httpCheck(path);
        OfferOptions options =
                new OfferOptions().setCheck(() -> check.get().recover(failure -> Future.failedFuture(named(failure))));
        entry.key().metadata().forEach(options::putMetadata);
        return (warmsUp ? check.get() : Future.succeededFuture())
                .transform(ignored ->
                        ServiceRegistry.create(vertx).offer(entry.key().name(), address.port(), options));
    }

    private Supplier<Future<Void>> tcpCheck() {
        NetClient client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(TIMEOUT_MILLIS));
        return () -> client.connect(address.port(), address.host()).compose(NetSocket::close);
    }

    private Supplier<Future<Void>> httpCheck(String path) {
        HttpClientAgent client = vertx.createHttpClient(
                new HttpClientOptions().setKeepAlive(false).setConnectTimeout(TIMEOUT_MILLIS));
        HttpConnectOptions server =
                new HttpConnectOptions().setHost(address.host()).setPort(address.port());
        return () -> client.connect(server).compose(connection -> get(connection, path));
    }

    /** The status decides. The body is still read up to the limits, because many servers log an error if their client leaves early. */
    private Future<Void> get(HttpClientConnection connection, String path) {
        Promise<Integer> status = Promise.promise();
        Timer limit = vertx.timer(TIMEOUT_MILLIS);
        limit.onSuccess(due -> status.tryFail(new CheckFailure("timed out")));
        limit.onComplete(dueOrCancelled -> connection.close());
        connection.exceptionHandler(status::tryFail);
        connection
                .request(new RequestOptions().setURI(path).putHeader(HttpHeaders.HOST, address.toString()))
                .compose(HttpClientRequest::send)
                .compose(response -> {
                    status.tryComplete(response.statusCode());
                    AtomicLong bodyBytes = new AtomicLong();
                    response.handler(part -> {
                        if (bodyBytes.addAndGet(part.length()) > MAX_BODY_BYTES) {
                            limit.cancel();
                        }
                    });
                    // Without a handler, Vert.x logs an error when a limit ends the body.
                    return response.exceptionHandler(cutOff -> {}).end();
                })
                .onFailure(status::tryFail)
                .onComplete(ended -> limit.cancel());
        return status.future()
                .compose(code -> code / 100 == 2
                        ? Future.succeededFuture()
                        : Future.failedFuture(new CheckFailure("status " + code)));
    }

    /** Other failures are known by their class. */
    private static Throwable named(Throwable failure) {
        if (failure instanceof ConnectTimeoutException) {
            return new CheckFailure("timed out", failure);
        }
        if (failure instanceof ConnectException) {
            return new CheckFailure("refused", failure);
        }
        if (failure instanceof NoRouteToHostException) {
            return new CheckFailure("no route", failure);
        }
        return failure instanceof HttpClosedException || failure instanceof IOException
                ? new CheckFailure("closed", failure)
                : failure;
    }
}

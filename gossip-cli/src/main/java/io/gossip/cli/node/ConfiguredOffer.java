/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.config.OfferEntry;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.discovery.CheckFailure;
import io.gossip.eventbus.internal.discovery.PendingResponse;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers and checks one server beside the program. It has started when its first check has finished.
 *
 * <p>A check does what a caller does: it opens a new connection to the advertised address. A kept connection would pass after the server
 * has stopped listening, and one to the loopback would pass although nobody else can connect.
 *
 * <p>Callers send the service's name as the {@code Host}, or the address, and a server may allow only one of them. A check whose host may
 * have been rejected therefore tries the other, and later checks begin with the one that was accepted.
 *
 * <p><b>Threads:</b> confined to its context.
 */
final class ConfiguredOffer extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredOffer.class);

    /** The limit for a connection, and for the body of a response. */
    private static final int TIMEOUT_MILLIS = 2_000;

    /** More than a page for health checks has, and little enough to read at every check. */
    private static final int MAX_BODY_BYTES = 1024 * 1024;

    private final OfferEntry entry;
    private final HostPort address;
    private final boolean warmsUp;
    private boolean sendsName = true;
    private boolean hasPassed;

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
        Supplier<Future<?>> check = path == null ? tcpCheck() : httpCheck(path);
        OfferOptions options = new OfferOptions().setCheck(check);
        entry.key().metadata().forEach(options::putMetadata);
        return (warmsUp ? warmUp(check) : Future.succeededFuture())
                .transform(ignored ->
                        ServiceRegistry.create(vertx).offer(entry.key().name(), address.port(), options));
    }

    private static Future<?> warmUp(Supplier<Future<?>> check) {
        return check.get()
                .compose(result -> result instanceof PendingResponse response
                        ? response.verdict()
                                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                                .mapEmpty()
                        : Future.succeededFuture());
    }

    private Supplier<Future<?>> tcpCheck() {
        NetClient client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(TIMEOUT_MILLIS));
        return () -> named(client.connect(address.port(), address.host()).compose(NetSocket::close));
    }

    private Supplier<Future<?>> httpCheck(String path) {
        HttpClientAgent client = vertx.createHttpClient(
                new HttpClientOptions().setKeepAlive(false).setConnectTimeout(TIMEOUT_MILLIS));
        HttpConnectOptions server =
                new HttpConnectOptions().setHost(address.host()).setPort(address.port());
        Supplier<Future<HttpClientConnection>> connect = () -> client.connect(server);
        return () -> named(connect.get())
                .map(connection -> new PendingResponse(named(status(connection, connect, path))
                        .compose(code -> code / 100 == 2
                                ? Future.succeededFuture()
                                : Future.failedFuture(new CheckFailure("status " + code)))));
    }

    private Future<Integer> status(
            HttpClientConnection connection, Supplier<Future<HttpClientConnection>> connect, String path) {
        boolean withName = sendsName;
        Future<Integer> first = get(connection, path, withName);
        return first.transform(ended -> {
            if (first.succeeded() && first.result() / 100 == 2) {
                hasPassed = true;
                return first;
            } else if (hasPassed && (first.failed() || first.result() >= 500 || first.result() == 429)) {
                return first; // the host has been accepted, so this is about the server's health
            }
            return connect.get().compose(next -> get(next, path, !withName)).transform(second -> {
                if (second.failed() || second.result() / 100 != 2) {
                    return first;
                }
                // The server may just have become healthy, so only a second rejection changes the host.
                return connect.get().compose(next -> get(next, path, withName)).transform(third -> {
                    boolean hasPassed = third.succeeded() && third.result() / 100 == 2;
                    accept(hasPassed ? withName : !withName);
                    return Future.succeededFuture(second.result());
                });
            });
        });
    }

    private void accept(boolean isName) {
        if (sendsName && !isName) {
            LOG.warn("The server of " + entry.key()
                    + " has passed its check with its address as the Host header, but not with '"
                    + entry.key().name() + "', which nginx and balancedClient send. Allow that name at the server");
        }
        sendsName = isName;
        hasPassed = true;
    }

    /** The status decides. The body is still read up to the limits, because many servers log an error if their client leaves early. */
    private Future<Integer> get(HttpClientConnection connection, String path, boolean withName) {
        Promise<Integer> status = Promise.promise();
        Timer limit = vertx.timer(PendingResponse.PATIENCE_MILLIS);
        limit.onSuccess(due -> status.tryFail(new CheckFailure("timed out")));
        limit.onComplete(dueOrCancelled -> connection.close());
        connection.exceptionHandler(status::tryFail);
        connection
                .request(new RequestOptions()
                        .setURI(path)
                        .putHeader(HttpHeaders.HOST, withName ? entry.key().name() : address.toString())
                        .putHeader(HttpHeaders.USER_AGENT, "gossip-check"))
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
                    return response.exceptionHandler(cutOff -> {}).end().timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
                })
                .onFailure(status::tryFail)
                .onComplete(ended -> limit.cancel());
        return status.future();
    }

    private static <T> Future<T> named(Future<T> step) {
        return step.recover(failure -> Future.failedFuture(named(failure)));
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

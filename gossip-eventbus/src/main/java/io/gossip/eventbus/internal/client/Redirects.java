/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Leads the redirects of a call back through its {@link ServiceClient}, with the call's {@link Timeouts} and {@link Route}.
 *
 * <p>Vert.x follows redirects in two ways. {@code WebClient} asks the client for the options of the next request, and sends that itself.
 * A request with {@code setFollowRedirects} asks its own handler for the next request, and then restarts its idle timeout there. A
 * deadline therefore needs a timer of its own from the first redirect on.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class Redirects {
    /** The code of HTTP/2 with which Vert.x resets a request that has timed out. */
    private static final long CANCEL = 8;

    /** What a request passes on to its redirect. */
    private record Origin(Timeouts timeouts, Route route) {}

    private final Vertx vertx;
    private final Environment environment;
    private final Function<HttpClientResponse, @Nullable Future<RequestOptions>> policy;
    private final Function<RequestOptions, Future<HttpClientRequest>> client;
    private final Predicate<RequestOptions> isForService;

    /** The origins of the redirects that callers have received. Nothing tells whether a caller will follow one. */
    private final Map<HttpClientRequest, Origin> received = Collections.synchronizedMap(new WeakHashMap<>());

    /** Creates the redirects of a client. The policy returns null for a response that is not to be followed. */
    Redirects(
            Vertx vertx,
            Function<HttpClientResponse, @Nullable Future<RequestOptions>> policy,
            Function<RequestOptions, Future<HttpClientRequest>> client,
            Predicate<RequestOptions> isForService) {
        this.vertx = vertx;
        environment = Environment.of(vertx);
        this.policy = policy;
        this.client = client;
        this.isForService = isForService;
    }

    /** Returns the options with which {@code WebClient} follows a redirect, or null if it must not. */
    @Nullable
    Future<RequestOptions> next(HttpClientResponse response) {
        Future<RequestOptions> next = policy.apply(response);
        Origin origin = received.remove(response.request());
        return next == null || origin == null ? next : next.map(options -> following(origin, options));
    }

    private RequestOptions following(Origin origin, RequestOptions next) {
        return origin.timeouts().passTo(isForService.test(next) ? origin.route().passTo(next) : next);
    }

    /**
     * Prepares a request that is about to be handed out. Call it on the request's context.
     *
     * @param onFollow gets a redirect that the request follows itself. Its {@code response()} then has the response of another request
     */
    void watch(
            HttpClientRequest request,
            Timeouts timeouts,
            Route route,
            @Nullable ProxyOptions proxy,
            Handler<HttpClientResponse> onFollow) {
        Deadline deadline = new Deadline(request, timeouts);
        if (timeouts.isInherited()) {
            deadline.start();
        }
        request.response().onComplete(result -> {
            deadline.cancel();
            if (result.succeeded() && result.result().statusCode() / 100 == 3) {
                received.put(request, new Origin(timeouts, route));
            }
        });
        request.redirectHandler(response -> {
            Future<RequestOptions> next = policy.apply(response);
            if (next == null) {
                return null;
            }
            onFollow.handle(response);
            if (timeouts.hasDeadline()) {
                deadline.start(); // Vert.x waits for the body of the redirect
            }
            return response.end()
                    .andThen(ended -> deadline.cancel())
                    .compose(ended -> next)
                    .compose(options -> client.apply(
                            following(new Origin(timeouts, route), options).setProxyOptions(proxy)));
        });
    }

    /** Resets a request when the time of its call is up. It is confined to that request's context. */
    private final class Deadline {
        private final HttpClientRequest request;
        private final Timeouts timeouts;
        private TimerHandle timer = TimerHandle.NONE;

        Deadline(HttpClientRequest request, Timeouts timeouts) {
            this.request = request;
            this.timeouts = timeouts;
        }

        void start() {
            cancel();
            timer = TimerHandleFactory.setTimer(vertx, timeouts.remainingMillis(environment.nanoTime()), this::expire);
        }

        void cancel() {
            timer.cancel();
        }

        private void expire() {
            request.reset(
                    CANCEL,
                    new TimeoutException("The timeout of " + NANOSECONDS.toMillis(timeouts.limitNanos())
                            + " ms has passed after a redirect, during " + request.getMethod() + " "
                            + request.getURI()));
        }
    }
}

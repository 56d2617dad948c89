/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Routes requests to resources by path, and responds to unknown paths with 404. Extra slashes are ignored; see
 * {@link PathPattern}.
 *
 * <p>The router of Vert.x normalizes a path before matching it, which would lose a key such as {@code ..}.
 *
 * <p><b>Threads:</b> confined to one context. A mount also looks up resources on the threads of its requests, and never
 * changes them.
 */
public final class ResourceRouter {
    private final BiConsumer<RoutingContext, AccessLevel> accessCheck;
    private final Map<String, HttpResource> fixed = new HashMap<>();
    private final List<HttpResource> withVariables = new ArrayList<>();
    private Runnable remaining = () -> {};

    /**
     * Creates a router without resources.
     *
     * @param accessCheck throws a {@link HttpProblemException} if a request lacks the required access; it may add headers
     */
    public ResourceRouter(BiConsumer<RoutingContext, AccessLevel> accessCheck) {
        this.accessCheck = accessCheck;
    }

    public ResourceRouter add(HttpResource resource) {
        if (resource.path().isFixed()) {
            fixed.put(resource.path().text(), resource);
        } else {
            withVariables.add(resource);
        }
        return this;
    }

    /** Sets a task that adds the remaining resources. It runs once, when a request matches no fixed path exactly, or for a mount. */
    public void addLater(Runnable task) {
        remaining = () -> {
            task.run();
            remaining = () -> {};
        };
    }

    /** Removes the writes that use one of the given methods from the resources added so far. They then get status 405. */
    public void removeWrites(Predicate<HttpMethod> methods) {
        all().forEach(resource -> resource.removeWrites(methods));
    }

    /** Returns all resources, in no particular order. */
    public List<HttpResource> all() {
        List<HttpResource> all = new ArrayList<>(fixed.values());
        all.addAll(withVariables);
        return all;
    }

    /** Installs these resources as the final handlers of a Vert.x router. */
    public void addTo(Router router, RequestBodyBudget bodies) {
        router.route().handler(context -> {
            String path = context.request().path();
            if (!fixed.containsKey(path)) {
                remaining.run();
            }
            find(context, path).authorize(context, accessCheck);
        });
        readBodies(router, bodies::admit, bodies::settle);
        router.route().handler(HttpResource::dispatch);
    }

    /**
     * Installs these resources on a sub-router of the application, whose handlers may pass on a request from any thread.
     *
     * @param own runs the resources on their context
     * @param onFailure responds to a failure, which the application's failure handlers then do not see
     */
    public void mountOn(
            Router router, RequestBodyBudget bodies, Executor own, BiConsumer<RoutingContext, Throwable> onFailure) {
        remaining.run();
        Handler<RoutingContext> authorize =
                context -> find(context, MountPath.rest(context)).authorize(context, accessCheck);
        router.route().handler(context -> attempt(authorize, context, onFailure));
        readBodies(router, context -> attempt(bodies::admit, context, onFailure), bodies::settle);
        router.route().handler(context -> own.execute(() -> attempt(HttpResource::dispatch, context, onFailure)));
    }

    /**
     * Other methods skip this, so that only a client that may write can make the server keep a body. Also, over HTTP/2, a
     * {@link BodyHandler} fails if the request has ended while an earlier handler was waiting.
     */
    private static void readBodies(Router router, Handler<RoutingContext> before, Handler<RoutingContext> after) {
        BodyHandler read = BodyHandler.create(false).setBodyLimit(RequestBodyReader.MAX_BYTES);
        for (Handler<RoutingContext> step : List.of(before, read, after)) {
            router.route().method(HttpMethod.POST).method(HttpMethod.PUT).handler(step);
        }
    }

    private static void attempt(
            Handler<RoutingContext> step, RoutingContext context, BiConsumer<RoutingContext, Throwable> onFailure) {
        try {
            step.handle(context);
        } catch (RuntimeException failure) {
            onFailure.accept(context, failure);
        }
    }

    private HttpResource find(RoutingContext context, String rawPath) {
        HttpResource exact = fixed.get(rawPath);
        if (exact != null) {
            return exact;
        }
        for (HttpResource candidate : withVariables) {
            if (candidate.matches(context, rawPath)) {
                return candidate;
            }
        }
        HttpResource normalized = fixed.get(PathPattern.normalized(rawPath));
        if (normalized != null) {
            return normalized;
        }
        PercentDecoder.ofPath(rawPath); // a malformed path gets 400 rather than 404
        throw new HttpProblemException(
                404, "no resource at this path; see " + MountPath.prefix(context) + "/docs for the available routes");
    }
}

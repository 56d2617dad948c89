/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Routes requests to resources by path, and responds to unknown paths with 404. Extra slashes are ignored; see
 * {@link PathPattern}.
 *
 * <p>The router of Vert.x normalizes a path before matching it, which would lose a key such as {@code ..}.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ResourceRouter {
    private final BiConsumer<RoutingContext, AccessLevel> accessCheck;
    private final Map<String, HttpResource> fixed = new HashMap<>();
    private final List<HttpResource> withVariables = new ArrayList<>();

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

    /** Returns all resources, in no particular order. */
    public List<HttpResource> all() {
        List<HttpResource> all = new ArrayList<>(fixed.values());
        all.addAll(withVariables);
        return all;
    }

    /** Installs these resources as the final handlers of a Vert.x router. */
    public void addTo(Router router) {
        router.route()
                .handler(context -> find(context, context.request().path()).authorize(context, accessCheck));
        router.route().handler(BodyHandler.create(false).setBodyLimit(RequestBodyReader.MAX_BYTES));
        router.route().handler(HttpResource::dispatch);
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
        throw new HttpProblemException(404, "no resource at this path; see /docs for the available routes");
    }
}

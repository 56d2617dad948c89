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
 * All there is, by path. A path that none has is answered 404. Slashes too many do not count, see {@link PathPattern}.
 *
 * <p>The router of Vert.x normalises a path before it compares it: a key such as {@code ..} would be lost.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ResourceRouter {
    private final BiConsumer<RoutingContext, AccessLevel> gate;
    private final Map<String, HttpResource> fixed = new HashMap<>();
    private final List<HttpResource> withVariables = new ArrayList<>();

    /**
     * None yet.
     *
     * @param gate throws a {@link ProblemException} at requests that must not do what they need to; may add headers
     */
    public ResourceRouter(BiConsumer<RoutingContext, AccessLevel> gate) {
        this.gate = gate;
    }

    public ResourceRouter add(HttpResource resource) {
        if (resource.path().isFixed()) {
            fixed.put(resource.path().text(), resource);
        } else {
            withVariables.add(resource);
        }
        return this;
    }

    /** Every resource, in no order. */
    public List<HttpResource> all() {
        List<HttpResource> all = new ArrayList<>(fixed.values());
        all.addAll(withVariables);
        return all;
    }

    /** Has a router answer all requests from here on. */
    public void addTo(Router router) {
        router.route()
                .handler(context -> find(context, context.request().path()).enter(context, gate));
        router.route().handler(BodyHandler.create(false).setBodyLimit(RequestBody.MAX_BYTES));
        router.route().handler(HttpResource::act);
    }

    private HttpResource find(RoutingContext context, String rawPath) {
        HttpResource exact = fixed.get(rawPath);
        if (exact != null) {
            return exact;
        }
        for (HttpResource candidate : withVariables) {
            if (candidate.isAt(context, rawPath)) {
                return candidate;
            }
        }
        HttpResource tidied = fixed.get(PathPattern.tidied(rawPath));
        if (tidied != null) {
            return tidied;
        }
        PercentDecoder.ofPath(rawPath); // malformed is worse than unknown
        throw new ProblemException(404, "there is nothing at this path");
    }
}

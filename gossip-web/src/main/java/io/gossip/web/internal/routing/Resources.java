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
public final class Resources {
    private final BiConsumer<RoutingContext, Access> gate;
    private final Map<String, Resource> fixed = new HashMap<>();
    private final List<Resource> withVariables = new ArrayList<>();

    /**
     * None yet.
     *
     * @param gate throws a {@link ProblemException} at requests that must not do what they need to; may add headers
     */
    public Resources(BiConsumer<RoutingContext, Access> gate) {
        this.gate = gate;
    }

    public Resources add(Resource resource) {
        if (resource.path().isFixed()) {
            fixed.put(resource.path().text(), resource);
        } else {
            withVariables.add(resource);
        }
        return this;
    }

    /** Every resource, in no order. */
    public List<Resource> all() {
        List<Resource> all = new ArrayList<>(fixed.values());
        all.addAll(withVariables);
        return all;
    }

    /** Has a router answer all requests from here on. */
    public void addTo(Router router) {
        router.route()
                .handler(context -> find(context, context.request().path()).enter(context, gate));
        router.route().handler(BodyHandler.create(false).setBodyLimit(RequestBody.MAX_BYTES));
        router.route().handler(Resource::act);
    }

    private Resource find(RoutingContext context, String rawPath) {
        Resource exact = fixed.get(rawPath);
        if (exact != null) {
            return exact;
        }
        for (Resource candidate : withVariables) {
            if (candidate.isAt(context, rawPath)) {
                return candidate;
            }
        }
        Resource tidied = fixed.get(PathPattern.tidied(rawPath));
        if (tidied != null) {
            return tidied;
        }
        PercentText.ofPath(rawPath); // malformed is worse than unknown
        throw new ProblemException(404, "there is nothing at this path");
    }
}

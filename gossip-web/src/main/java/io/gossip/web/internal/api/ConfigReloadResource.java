/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.store.NotStoredException;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code POST /api/v1/reload}, which asks the application to reload its configuration.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ConfigReloadResource {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(ConfigReloadResource.class);

    private final @Nullable Supplier<Future<JsonObject>> reloader;
    private boolean inProgress;

    /** Creates the resource with the function from {@code GossipWebVerticle.reloader}, or null if there is none. */
    public ConfigReloadResource(@Nullable Supplier<Future<JsonObject>> reloader) {
        this.reloader = reloader;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/reload").write(HttpMethod.POST, this::respond));
    }

    private void respond(RoutingContext context) {
        RequestParameters.of(context);
        Supplier<Future<JsonObject>> configured = reloader;
        if (configured == null) {
            throw new HttpProblemException(
                    409, "this node has no configuration to reload; restart it to change its options");
        }
        if (inProgress) {
            throw new HttpProblemException(409, "a reload is already in progress; retry when it has finished");
        }
        inProgress = true;
        reload(configured)
                .onComplete(done -> inProgress = false)
                .onComplete(
                        changes -> UncachedJsonResponder.send(context, changes),
                        failure -> FailureResponder.send(context, problem(failure)));
    }

    private static Future<JsonObject> reload(Supplier<Future<JsonObject>> reloader) {
        return Future.succeededFuture() // turns a thrown exception into a failed future
                .compose(nothing -> reloader.get())
                .map(ConfigReloadResource::body);
    }

    private static JsonObject body(JsonObject changes) {
        return new JsonObject()
                .put("applied", names(changes, "applied"))
                .put("need_restart", names(changes, "need_restart"));
    }

    private static JsonArray names(JsonObject changes, String field) {
        JsonArray names = new JsonArray();
        if (changes.getValue(field) instanceof JsonArray given) {
            given.forEach(name -> names.add(String.valueOf(name)));
        }
        return names;
    }

    private static HttpProblemException problem(Throwable failure) {
        String message = failure.getMessage();
        String reason = message == null ? failure.getClass().getSimpleName() : message;
        if (failure instanceof IllegalArgumentException) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "Configuration reload rejected, the previous settings stay in effect: " + reason);
            return new HttpProblemException(422, "invalid configuration, nothing was changed: " + reason);
        }
        if (failure instanceof NotStoredException) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "Configuration reloaded, but its keys could not be written to the data directory: " + reason);
            return new HttpProblemException(503, reason);
        }
        LOGGER.log(
                System.Logger.Level.ERROR,
                "Configuration reload failed unexpectedly. Fix the cause below and reload again, or restart the member",
                failure);
        return new HttpProblemException(
                503, "the configuration reload failed; see the log of the node for the cause, then reload again");
    }
}

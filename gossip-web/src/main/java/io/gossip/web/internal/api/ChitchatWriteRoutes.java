/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.eventbus.WriteReply;
import io.gossip.web.internal.cluster.KeyWritePreconditions;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.FormBodyReader;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Serves the chitchat-compatible writes {@code /set_kv} and {@code /update_service}, which change this member only. */
public final class ChitchatWriteRoutes {
    private final KeyWritePreconditions preconditions;
    private final boolean setKeyByGet;

    public ChitchatWriteRoutes(KeyWritePreconditions preconditions, boolean setKeyByGet) {
        this.preconditions = preconditions;
        this.setKeyByGet = setKeyByGet;
    }

    public void addTo(ResourceRouter resources) {
        for (String path : new String[] {"/set_kv", "/set_kv/"}) {
            HttpResource keys = HttpResource.at(path);
            if (setKeyByGet) {
                keys.write(HttpMethod.GET, this::setKeyFromQuery);
            }
            resources.add(
                    keys.write(HttpMethod.POST, this::setKeyFromForm).write(HttpMethod.PUT, this::setKeyFromForm));
        }
        resources.add(HttpResource.at("/update_service").write(HttpMethod.GET, this::updateService));
    }

    private void setKeyFromQuery(RoutingContext context) {
        setKey(context, RequestParameters.ignoringUnknown(context, "key", "value"));
    }

    private void setKeyFromForm(RoutingContext context) {
        setKey(
                context,
                RequestParameters.ignoringUnknown(context, "key", "value").add(FormBodyReader.read(context)));
    }

    private void setKey(RoutingContext context, RequestParameters parameters) {
        String key = parameters
                .get("key")
                .filter(given -> !given.isEmpty())
                .orElseThrow(() -> new HttpProblemException(400, "parameter 'key' is missing or empty; pass key=NAME"));
        String value = parameters
                .get("value")
                .orElseThrow(() -> new HttpProblemException(
                        400, "parameter 'value' is missing; pass value=TEXT, or value= for an empty value"));
        preconditions
                .on(context)
                .set(key, value)
                .map(reply -> preconditions.addEntityTag(context, reply))
                .onComplete(
                        reply -> UncachedJsonResponder.send(context, new JsonObject().put("status", true)),
                        FailureResponder.to(context));
    }

    private void updateService(RoutingContext context) {
        offer(context)
                .map(reply -> preconditions.addEntityTag(context, reply))
                .onComplete(
                        reply -> UncachedJsonResponder.send(context, status(true, "Service updated successfully")),
                        failure -> reject(context, failure));
    }

    private Future<WriteReply> offer(RoutingContext context) {
        try {
            RequestParameters parameters = RequestParameters.ignoringUnknown(context, "service_type", "shard", "host");
            String type = parameters.get("service_type").orElse(""); // the node's error lists the allowed types
            String host = parameters.get("host").orElse(null);
            return preconditions.on(context).setService(type, shard(parameters.get("shard")), host);
        } catch (HttpProblemException malformed) {
            return Future.failedFuture(malformed);
        }
    }

    private static long shard(Optional<String> text) {
        try {
            return text.isEmpty() ? 0 : Long.parseLong(text.get());
        } catch (NumberFormatException notANumber) {
            throw new HttpProblemException(400, "Invalid shard '" + text.get() + "', allowed: 0 and above");
        }
    }

    private static void reject(RoutingContext context, Throwable failure) {
        HttpProblemException problem = HttpProblemException.of(failure, 500);
        if (problem.status() == 400) {
            context.response().setStatusCode(400);
            UncachedJsonResponder.send(context, status(false, problem.detail()));
        } else {
            FailureResponder.send(context, failure);
        }
    }

    private static JsonObject status(boolean done, String message) {
        return new JsonObject().put("status", done).put("message", message);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.common.status.ConsistentDirectory;
import io.gossip.common.status.ConsistentDirectory.Page;
import io.gossip.common.status.ConsistentDirectory.Replica;
import io.gossip.eventbus.GossipService;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /api/v1/consistent} and its pages of {@code locks}, {@code maps} and {@code counters}. Names can
 * contain user data, so they need the same access as keys.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ConsistentDataResources {
    private static final String PATH = "/api/v1/consistent";
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;

    private interface Pages<T> {
        Future<Page<T>> read(ConsistentDirectory directory, String prefix, @Nullable String after, int limit);
    }

    private final GossipService service;

    public ConsistentDataResources(GossipService service) {
        this.service = service;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json(PATH).read(this::summary));
        addPages(
                resources,
                "locks",
                ConsistentDirectory::locks,
                lock -> JsonObject.of(
                        "name",
                        lock.name(),
                        "holder",
                        lock.holder(),
                        "token",
                        lock.token(),
                        "waiters",
                        lock.waiters()));
        addPages(
                resources,
                "maps",
                ConsistentDirectory::maps,
                map -> JsonObject.of("name", map.name(), "entries", map.entries(), "bytes", map.bytes()));
        addPages(
                resources,
                "counters",
                ConsistentDirectory::counters,
                counter -> JsonObject.of("name", counter.name(), "bytes", counter.bytes()));
    }

    private <T> void addPages(ResourceRouter resources, String kind, Pages<T> pages, Function<T, JsonObject> item) {
        resources.add(HttpResource.json(PATH + "/" + kind).read(context -> {
            RequestParameters parameters = RequestParameters.of(context, "prefix", "after", "limit");
            String prefix = parameters.get("prefix").orElse("");
            String after = parameters.get("after").orElse(null);
            int limit = parameters.limit(MAX_LIMIT).orElse(DEFAULT_LIMIT);
            respond(
                    context,
                    directory -> pages.read(directory, prefix, after, limit),
                    page -> JsonObject.of("takes_part", true)
                            .put("source", page.source())
                            .put(
                                    kind,
                                    new JsonArray(
                                            page.items().stream().map(item).toList()))
                            .put("next", page.next()));
        }));
    }

    private void summary(RoutingContext context) {
        RequestParameters.of(context);
        respond(
                context,
                ConsistentDirectory::summary,
                summary -> JsonObject.of("takes_part", true)
                        .put("source", summary.source())
                        .put("leader", summary.leader())
                        .put(
                                "replicas",
                                new JsonArray(summary.replicas().stream()
                                        .map(ConsistentDataResources::json)
                                        .toList()))
                        .put("locks", summary.locks())
                        .put("maps", summary.maps())
                        .put("counters", summary.counters())
                        .put("bytes", summary.bytes())
                        .put("limit_bytes", summary.limitBytes()));
    }

    private static JsonObject json(Replica replica) {
        Duration silence = replica.silence();
        return JsonObject.of("node_id", replica.member(), "votes", replica.isVoter())
                .put("lag", replica.lag())
                .put("silence_ms", silence == null ? null : Long.valueOf(silence.toMillis()));
    }

    private <T> void respond(
            RoutingContext context, Function<ConsistentDirectory, Future<T>> request, Function<T, JsonObject> json) {
        Context own = context.vertx().getOrCreateContext(); // the directory may complete on the node's event loop
        service.consistentDirectory()
                .compose(directory -> directory.isEmpty()
                        ? Future.succeededFuture(JsonObject.of("takes_part", false))
                        : Future.fromCompletionStage(
                                        request.apply(directory.get()).toCompletionStage(), own)
                                .recover(failure -> Future.failedFuture(problem(failure)))
                                .map(json))
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private static Throwable problem(Throwable failure) {
        String detail = String.valueOf(failure.getMessage());
        if (failure instanceof IllegalArgumentException) {
            return new HttpProblemException(400, detail);
        }
        return failure instanceof IllegalStateException ? new HttpProblemException(503, detail) : failure;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Utf8;
import io.gossip.eventbus.BusPicture;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Serves {@code GET /api/v1/bus}: the members of the clustered event bus and the consumers of each address. Addresses
 * are paginated, so that no response blocks the event loop for long.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class EventBusTopologyResource {
    private static final int MAX_LIMIT = 1_000;
    private static final List<String> INTERNAL_PREFIXES = List.of("gossip.", "__vertx.");

    /** Such an address lists the consumers of one of the application's keyed buses. */
    private static final String KEYED_BUS_PREFIX = "gossip.keyed/";

    private final CachedNodeQuery<BusPicture> snapshots;

    public EventBusTopologyResource(CachedNodeQuery<BusPicture> snapshots) {
        this.snapshots = snapshots;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/bus").read(this::respond));
    }

    private void respond(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context, "prefix", "after", "limit", "hide_internal");
        String prefix = parameters.get("prefix").orElse("");
        Optional<String> after = parameters.get("after");
        int limit = parameters.limit(MAX_LIMIT).orElse(MAX_LIMIT);
        List<String> hidden = parameters.flag("hide_internal") ? INTERNAL_PREFIXES : List.of();
        Predicate<String> isWanted = address -> address.startsWith(prefix)
                && (address.startsWith(KEYED_BUS_PREFIX) || hidden.stream().noneMatch(address::startsWith));
        snapshots
                .get()
                .map(picture -> page(picture, isWanted, after, limit))
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private static JsonObject page(BusPicture picture, Predicate<String> isWanted, Optional<String> after, int limit) {
        JsonArray members = new JsonArray();
        picture.members()
                .forEach(member -> members.add(new JsonObject()
                        .put("id", JsonFieldCodec.identity(member.identity()))
                        .put("host", member.host())
                        .put("port", member.port())));
        List<Map.Entry<String, Map<NodeIdentity, Integer>>> found = picture.consumers().entrySet().stream()
                .filter(address -> isWanted.test(address.getKey()))
                .filter(address -> after.isEmpty() || Utf8.compare(address.getKey(), after.get()) > 0)
                .limit(limit + 1L)
                .toList();
        JsonArray addresses = new JsonArray();
        found.stream().limit(limit).forEach(address -> addresses.add(json(address.getKey(), address.getValue())));
        JsonArray voters = new JsonArray();
        picture.voters()
                .forEach(voter -> voters.add(new JsonObject()
                        .put("node_id", voter.identity().nodeId())
                        .put("group", voter.group())
                        .put("leads", voter.leads())));
        return new JsonObject()
                .put("members", members)
                .put("voters", voters)
                .put("addresses", addresses)
                .put("more", found.size() > limit);
    }

    private static JsonObject json(String address, Map<NodeIdentity, Integer> consumerCounts) {
        JsonArray consumers = new JsonArray();
        consumerCounts.forEach((member, count) ->
                consumers.add(new JsonObject().put("node_id", member.nodeId()).put("count", count)));
        return new JsonObject().put("address", address).put("consumers", consumers);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.internal.text.Utf8;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.internal.cluster.ConditionalLongPollHandler;
import io.gossip.web.internal.cluster.DataSelection;
import io.gossip.web.internal.cluster.Interest;
import io.gossip.web.internal.rendering.DataDigest;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code GET /api/v1/owners}: the first owners of a key among the ready providers of a service.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ServiceKeyOwnersResource {
    private static final int MAX_LIMIT = 100;

    private final ConditionalLongPollHandler reads;

    public ServiceKeyOwnersResource(ConditionalLongPollHandler reads) {
        this.reads = reads;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/owners").read(this::respond));
    }

    private void respond(RoutingContext context) {
        RequestParameters parameters =
                RequestParameters.of(context, "service", "key", "limit", RequestParameters.WAIT, RequestParameters.ON);
        String service = parameters.required("service");
        String key = parameters.required("key");
        int limit = parameters.limit(MAX_LIMIT).orElse(1);
        if (parameters.onData()) {
            reads.respondOnData(context, parameters.waitMillis(), new Interest.Providers(service), picture -> {
                requireProvider(picture, service);
                List<Owner> owners = owners(picture, service, key, limit);
                Supplier<EntityTag> tag =
                        () -> DataDigest.of(json(owners).encode()).tag();
                return new DataSelection(owners, tag, () -> document(tag.get(), owners));
            });
            return;
        }
        reads.respond(context, parameters.waitMillis(), picture -> {
            requireProvider(picture, service);
            EntityTag tag = EntityTag.of(picture, "owners");
            return new ConditionalLongPollHandler.Selected(
                    tag, () -> document(tag, owners(picture, service, key, limit)));
        });
    }

    private void requireProvider(ClusterPicture picture, String service) {
        reads.requireCompleteView();
        if (picture.providers(service).isEmpty()) {
            throw new HttpProblemException(
                    404,
                    "the service '" + Utf8.shortened(service, 80)
                            + "' has no ready provider: check its name, or start a member that offers it."
                            + " A member is ready when it is live and has all required keys");
        }
    }

    private static List<Owner> owners(ClusterPicture picture, String service, String key, int limit) {
        return picture.owners(service, key, limit).stream()
                .map(provider ->
                        new Owner(provider, picture.member(provider.member()).flatMap(MemberPicture::zone)))
                .toList();
    }

    private static Future<RenderedJsonDocument> document(EntityTag tag, List<Owner> owners) {
        return Future.succeededFuture(RenderedJsonDocument.of(tag, json(owners)));
    }

    private static JsonObject json(List<Owner> owners) {
        return new JsonObject()
                .put("owners", new JsonArray(owners.stream().map(Owner::toJson).toList()));
    }

    private record Owner(ServiceProvider provider, Optional<String> zone) {
        JsonObject toJson() {
            JsonObject json = new JsonObject()
                    .put("id", JsonFieldCodec.identity(provider.member()))
                    .put("service", provider.service().toJson());
            zone.ifPresent(name -> json.put("zone", name));
            return json;
        }
    }
}

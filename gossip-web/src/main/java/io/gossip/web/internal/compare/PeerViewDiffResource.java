/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.compare;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.web.internal.cluster.LocalNodeViewTracker;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /api/v1/diff?node_id=ID[&keys_of=ID]}, which compares this node's view with that of another live
 * member. Results are cached for a second and distinct comparisons are rate-limited, so that a client cannot use the
 * node to flood its peers.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class PeerViewDiffResource {
    private static final int MAX_CACHED_DIFFS = 16;
    private static final long CACHE_MILLIS = 1_000;
    private static final int MAX_SUMMARY_BYTES = 16 * 1024;
    private static final int MAX_VIEW_BYTES = 4 * 1024 * 1024;
    private static final int MAX_KEYS = 2_000;

    private final Vertx vertx;
    private final LocalNodeViewTracker cluster;
    private final boolean enabled;
    private final PeerHttpClient client;
    private final Map<DiffRequest, Future<JsonObject>> cache = new HashMap<>();

    /** Creates the resource. If {@code enabled} is false, it responds with 403. */
    public PeerViewDiffResource(Vertx vertx, LocalNodeViewTracker cluster, boolean enabled) {
        this.enabled = enabled;
        this.vertx = vertx;
        this.cluster = cluster;
        this.client = new PeerHttpClient(vertx);
    }

    /** A comparison with another member, of either the member list or the keys of one member. */
    private record DiffRequest(String other, Optional<String> keysOf) {}

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/diff").read(this::respond));
    }

    private void respond(RoutingContext context) {
        if (!enabled) {
            throw new HttpProblemException(
                    403,
                    "comparisons are disabled on this node; set compare-members (compareMembers) to true and restart it");
        }
        RequestParameters parameters = RequestParameters.of(context, "node_id", "keys_of");
        compare(new DiffRequest(parameters.required("node_id"), parameters.get("keys_of")))
                .onComplete(diff -> UncachedJsonResponder.send(context, diff), FailureResponder.to(context));
    }

    /** {@return the differences; fails with a {@link HttpProblemException}} */
    private Future<JsonObject> compare(DiffRequest request) {
        Future<JsonObject> cached = cache.get(request);
        if (cached != null) {
            return cached;
        }
        if (cache.size() >= MAX_CACHED_DIFFS) {
            return Future.failedFuture(
                    new HttpProblemException(429, "too many comparisons are in progress; retry in a second"));
        }
        Future<JsonObject> pending = queryPeer(cluster.current(), request);
        cache.put(request, pending);
        pending.onComplete(done -> vertx.setTimer(CACHE_MILLIS, timer -> cache.remove(request)));
        return pending;
    }

    private Future<JsonObject> queryPeer(ClusterPicture picture, DiffRequest request) {
        MemberPicture other = picture.member(request.other())
                .orElseThrow(() -> new HttpProblemException(
                        404, "no member has the node id in the parameter node_id; see /api/v1/members"));
        ValidatedPeerHttpAddress address = ValidatedPeerHttpAddress.of(picture.self(), other);
        return client.get(address, "/api/v1/cluster", MAX_SUMMARY_BYTES)
                .compose(summary -> verifyIdentity(summary, picture, other.identity()))
                .compose(checked -> request.keysOf().isPresent()
                        ? keys(address, request.keysOf().get())
                        : members(address))
                .map(diff -> new JsonObject()
                        .put("self", JsonFieldCodec.identity(picture.self()))
                        .put("other", JsonFieldCodec.identity(other.identity()))
                        .put("asked", address.toString())
                        .mergeIn(diff));
    }

    /** Verifies the identity of the responding node, because another process may have taken over the port. */
    private static Future<Void> verifyIdentity(JsonObject summary, ClusterPicture picture, NodeIdentity expected) {
        boolean same = picture.clusterId().equals(summary.getValue("cluster_id"))
                && JsonFieldCodec.identity(expected).equals(summary.getValue("self"));
        return same
                ? Future.succeededFuture()
                : Future.failedFuture(
                        new HttpProblemException(
                                502,
                                "a different node responded at the member's HTTP address; retry if the member has just restarted, or check its --http-advertise-addr"));
    }

    private Future<JsonObject> members(ValidatedPeerHttpAddress address) {
        return client.get(address, "/api/v1/members", MAX_VIEW_BYTES)
                .compose(view -> compareWith(picture -> ClusterViewDiffCalculator.ofMembers(picture, view)));
    }

    private Future<JsonObject> keys(ValidatedPeerHttpAddress address, String nodeId) {
        String uri = "/api/v1/keys?reserved=true&limit=" + MAX_KEYS + "&node_id="
                + URLEncoder.encode(nodeId, StandardCharsets.UTF_8);
        return client.get(address, uri, MAX_VIEW_BYTES)
                .compose(view -> compareWith(picture -> ClusterViewDiffCalculator.ofKeys(
                        picture.member(nodeId)
                                .filter(member -> JsonFieldCodec.identity(member.identity())
                                        .equals(view.getValue("node")))
                                .orElse(null),
                        view)));
    }

    /**
     * Takes the local snapshot after the peer's response has arrived, so that changes during the request are not
     * reported as differences.
     */
    private Future<JsonObject> compareWith(Comparison comparison) {
        ClusterPicture picture = cluster.current();
        return Workers.COMPARE
                .call(vertx, () -> comparison.compareWith(picture))
                .recover(
                        failure -> Future.failedFuture(
                                failure instanceof HttpProblemException
                                        ? failure
                                        : new HttpProblemException(
                                                502,
                                                "the member's response is not a valid cluster view; check that its --http-advertise-addr belongs to a gossip member")));
    }

    private interface Comparison {
        @Nullable
        JsonObject compareWith(ClusterPicture picture);
    }
}

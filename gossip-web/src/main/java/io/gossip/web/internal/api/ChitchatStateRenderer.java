/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.json.StatusName;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;
import io.gossip.web.internal.cluster.HeartbeatSnapshot;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.MemberFragmentCache;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.function.Function;

/**
 * Renders the body of {@code GET /} from one cached fragment per member. A fragment is split at the heartbeat, which is
 * the only value that changes without a publication. It refers to the JSON that each {@code EntryChunk} keeps, so a change
 * encodes only its own chunk again.
 *
 * <p><b>Threads:</b> calls must be sequential.
 */
final class ChitchatStateRenderer {
    private static final Function<List<KeyMutation>, SharedResponseChunks> KEY_VALUES =
            ChitchatStateRenderer::keyValues;

    private final MemberFragmentCache<Fragment> fragments = new MemberFragmentCache<>(ChitchatStateRenderer::fragment);

    /** The input of a rendering. The snapshots in it are compared by identity. */
    record Source(ClusterPicture picture, List<GossipAddress> seedNodes, HeartbeatSnapshot heartbeats) {}

    /** The two variants of the body, which share the bytes of the node states. */
    record Documents(RenderedJsonDocument fullIds, RenderedJsonDocument shortIds) {}

    /** Returns the entity tag of the body for a snapshot and its seed nodes. */
    static EntityTag tag(ClusterPicture picture, List<GossipAddress> seedNodes, boolean shortIds) {
        String seeds = seedNodes.isEmpty() ? "" : "-" + Integer.toHexString(seedNodes.hashCode());
        return EntityTag.of(picture, (shortIds ? "state-short" : "state") + seeds);
    }

    Documents render(Source source) {
        ClusterPicture picture = source.picture();
        List<Fragment> nodes = fragments.of(picture);
        SharedResponseChunks state = clusterState(source, nodes);
        return new Documents(
                new RenderedJsonDocument(tag(picture, source.seedNodes(), false), body(picture, state, nodes, true)),
                new RenderedJsonDocument(tag(picture, source.seedNodes(), true), body(picture, state, nodes, false)));
    }

    /** Returns the number of member fragments rendered so far. */
    long fragmentsRendered() {
        return fragments.renderCount();
    }

    private static SharedResponseChunks clusterState(Source source, List<Fragment> nodes) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append("{\"cluster_id\":");
        target.append(Utf8JsonWriter.bytes(source.picture().clusterId()));
        target.append(",\"cluster_state\":{\"node_states\":[");
        for (int i = 0; i < nodes.size(); i++) {
            target.append(i == 0 ? "{\"chitchat_id\":" : ",{\"chitchat_id\":");
            target.append(nodes.get(i).fullId());
            long heartbeat = source.heartbeats().of(source.picture().members().get(i));
            target.append(",\"heartbeat\":" + Long.toUnsignedString(heartbeat) + ",\"key_values\":");
            target.append(nodes.get(i).rest());
        }
        target.append("],\"seed_addrs\":");
        target.append(Utf8JsonWriter.bytes(new JsonArray(
                source.seedNodes().stream().map(GossipAddress::toString).toList())));
        target.append("}");
        return target.finish();
    }

    private static SharedResponseChunks body(
            ClusterPicture picture, SharedResponseChunks state, List<Fragment> nodes, boolean fullIds) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append(state);
        List<byte[]> ids = nodes.stream()
                .map(fullIds ? Fragment::fullId : Fragment::shortId)
                .toList();
        target.append(",\"live_nodes\":");
        target.appendArray(ids, i -> picture.members().get(i).isLive());
        target.append(",\"dead_nodes\":");
        target.appendArray(ids, i -> !picture.members().get(i).isLive());
        target.append("}");
        return target.finish();
    }

    private static Fragment fragment(MemberPicture member) {
        ChunkedBodyBuilder rest = new ChunkedBodyBuilder();
        rest.append("{");
        rest.appendElements(ImmutableMemberEntryTable.chunksOf(member.entries()).stream()
                .map(chunk -> chunk.derive(KEY_VALUES))
                .toList());
        rest.append("},\"max_version\":" + Long.toUnsignedString(member.maxVersion()) + ",\"last_gc_version\":"
                + Long.toUnsignedString(member.lastGcVersion()) + "}");
        return new Fragment(
                Utf8JsonWriter.bytes(JsonFieldCodec.identity(member.identity())),
                Utf8JsonWriter.bytes(member.identity().nodeId()),
                rest.finish());
    }

    private static SharedResponseChunks keyValues(List<KeyMutation> entries) {
        return Utf8JsonWriter.elements(entries, (json, entry) -> {
            json.writeString(Utf8JsonWriter.wellFormed(entry.key()));
            json.writeRaw(':');
            json.writeStartObject();
            Utf8JsonWriter.text(json, "value", entry.value());
            Utf8JsonWriter.unsigned(json, "version", entry.version());
            json.writeStringProperty("status", StatusName.of(entry.status()));
            json.writeEndObject();
        });
    }

    /**
     * The cached JSON of one member: its id in both formats, and everything after the field name {@code key_values}.
     */
    private record Fragment(byte[] fullId, byte[] shortId, SharedResponseChunks rest) {}
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.json.StatusName;
import io.gossip.eventbus.internal.snapshot.EntryChunk;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.DataDigest;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import io.gossip.web.internal.routing.LastResult;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Renders the keys of one member that match a query, and reuses the body until the member changes. Each
 * {@code EntryChunk} keeps its JSON and its digest, so a change encodes only its own chunk again.
 *
 * <p><b>Threads:</b> calls must be sequential.
 */
final class MemberKeyValuesRenderer implements Function<MemberKeyValuesRenderer.Source, RenderedJsonDocument> {
    static final String REPRESENTATION = "keys";
    private static final Function<List<KeyMutation>, SharedResponseChunks> JSON = MemberKeyValuesRenderer::json;
    private static final Function<List<KeyMutation>, DataDigest> DIGEST = MemberKeyValuesRenderer::digest;
    private static final LastResult<NodeIdentity, Frame> FRAMES = new LastResult<>(Frame::new);

    private final KeyQuery query;
    private final boolean onData;
    private @Nullable MemberPicture lastMember;
    private @Nullable SharedResponseChunks lastBody;

    MemberKeyValuesRenderer(KeyQuery query, boolean onData) {
        this.onData = onData;
        this.query = query;
    }

    /** The input of a rendering. */
    record Source(EntityTag tag, MemberPicture member) {}

    @Override
    public RenderedJsonDocument apply(Source source) {
        return new RenderedJsonDocument(onData ? dataTag(query, source.member()) : source.tag(), body(source.member()));
    }

    @SuppressWarnings("ReferenceEquality") // a member's snapshot is the same object until it changes
    private SharedResponseChunks body(MemberPicture member) {
        SharedResponseChunks cached = lastBody;
        if (cached == null || lastMember != member) {
            cached = write(member);
            lastMember = member;
            lastBody = cached;
        }
        return cached;
    }

    private SharedResponseChunks write(MemberPicture member) {
        KeyQuery.Result found = query.in(member);
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append("{\"node\":");
        target.append(FRAMES.of(member.identity()).node);
        target.append(",\"state\":\"" + JsonFieldCodec.enumName(member.state()) + "\",\"keys\":[");
        target.appendElements(
                found.chunks().stream().map(chunk -> chunk.derive(JSON)).toList());
        target.append("],\"more\":" + found.more() + "}");
        return target.finish();
    }

    /** Returns a tag that covers the whole body, without rendering it. */
    static EntityTag dataTag(KeyQuery query, MemberPicture member) {
        KeyQuery.Result found = query.in(member);
        DataDigest sum = FRAMES.of(member.identity()).digest(found.more());
        if (!member.isLive()) { // a live member adds nothing, so that its tag is valid at members of any release
            sum = sum.plus(DataDigest.of(JsonFieldCodec.enumName(member.state())));
        }
        for (EntryChunk chunk : found.chunks()) {
            sum = sum.plus(chunk.derive(DIGEST));
        }
        return sum.tag();
    }

    private static SharedResponseChunks json(List<KeyMutation> entries) {
        return Utf8JsonWriter.elements(
                KeyQuery.withoutTombstones(entries),
                (json, entry) -> Utf8JsonWriter.entry(
                        json, entry.key(), entry.value(), entry.version(), StatusName.of(entry.status())));
    }

    private static DataDigest digest(List<KeyMutation> entries) {
        DataDigest sum = DataDigest.EMPTY;
        for (KeyMutation entry : KeyQuery.withoutTombstones(entries)) {
            sum = sum.plus(DataDigest.of(
                    entry.key(), entry.value(), Long.toUnsignedString(entry.version()), StatusName.of(entry.status())));
        }
        return sum;
    }

    /** The part of a body around the keys, which no write changes. */
    private static final class Frame {
        private final byte[] node;
        private final DataDigest withMore;
        private final DataDigest withoutMore;

        Frame(NodeIdentity identity) {
            String json = JsonFieldCodec.identity(identity).encode();
            node = Utf8JsonWriter.wellFormed(json).getBytes(StandardCharsets.UTF_8);
            withMore = DataDigest.of(json, "true");
            withoutMore = DataDigest.of(json, "false");
        }

        DataDigest digest(boolean more) {
            return more ? withMore : withoutMore;
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.StatusName;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.DataDigest;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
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
        target.append(Utf8JsonWriter.bytes(JsonFieldCodec.identity(member.identity())));
        target.append(",\"keys\":[");
        target.appendElements(
                found.chunks().stream().map(chunk -> chunk.derive(JSON)).toList());
        target.append("],\"more\":" + found.more() + "}");
        return target.finish();
    }

    /** Returns a tag that covers the whole body, without rendering it. */
    static EntityTag dataTag(KeyQuery query, MemberPicture member) {
        KeyQuery.Result found = query.in(member);
        DataDigest frame =
                DataDigest.of(JsonFieldCodec.identity(member.identity()).encode(), Boolean.toString(found.more()));
        return found.chunks().stream()
                .map(chunk -> chunk.derive(DIGEST))
                .reduce(frame, DataDigest::plus)
                .tag();
    }

    private static SharedResponseChunks json(List<KeyMutation> entries) {
        return Utf8JsonWriter.elements(
                KeyQuery.withoutTombstones(entries),
                (json, entry) -> Utf8JsonWriter.entry(
                        json, entry.key(), entry.value(), entry.version(), StatusName.of(entry.status())));
    }

    private static DataDigest digest(List<KeyMutation> entries) {
        return KeyQuery.withoutTombstones(entries).stream()
                .map(entry -> DataDigest.of(
                        entry.key(),
                        entry.value(),
                        Long.toUnsignedString(entry.version()),
                        StatusName.of(entry.status())))
                .reduce(DataDigest.EMPTY, DataDigest::plus);
    }
}

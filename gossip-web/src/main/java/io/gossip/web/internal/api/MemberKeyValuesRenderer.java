/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.StatusName;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Renders the keys of one member that match a query, and reuses the body until the member changes.
 *
 * <p><b>Threads:</b> calls must be sequential.
 */
final class MemberKeyValuesRenderer implements Function<MemberKeyValuesRenderer.Source, RenderedJsonDocument> {
    static final String REPRESENTATION = "keys";

    private final KeyQuery query;
    private @Nullable MemberPicture lastMember;
    private @Nullable SharedResponseChunks lastBody;

    MemberKeyValuesRenderer(KeyQuery query) {
        this.query = query;
    }

    /** The input of a rendering. */
    record Source(EntityTag tag, MemberPicture member) {}

    @Override
    public RenderedJsonDocument apply(Source source) {
        return new RenderedJsonDocument(source.tag(), body(source.member()));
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
        Utf8JsonWriter.write(target, json -> {
            json.writeStartObject();
            json.writeFieldName("node");
            json.writeRawValue(JsonFieldCodec.identity(member.identity()).encode());
            json.writeArrayFieldStart("keys");
            for (KeyMutation entry : found.entries()) {
                Utf8JsonWriter.entry(json, entry.key(), entry.value(), entry.version(), StatusName.of(entry.status()));
            }
            json.writeEndArray();
            json.writeBooleanField("more", found.more());
            json.writeEndObject();
        });
        return target.finish();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.StatusName;
import io.gossip.eventbus.internal.json.JsonFields;
import io.gossip.web.internal.rendering.ChunkedBody;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.JsonDocument;
import io.gossip.web.internal.rendering.JsonEncoder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the keys of one member that a query asks for, once as long as the member does not change.
 *
 * <p><b>Threads:</b> one at a time, each after the one before.
 */
final class KeyListRenderer implements Function<KeyListRenderer.Source, JsonDocument> {
    static final String REPRESENTATION = "keys";

    private final KeyQuery query;
    private @Nullable MemberPicture lastMember;
    private @Nullable ChunkedBody last;

    KeyListRenderer(KeyQuery query) {
        this.query = query;
    }

    /** What the body shows. */
    record Source(EntityTag tag, MemberPicture member) {}

    @Override
    public JsonDocument apply(Source source) {
        return new JsonDocument(source.tag(), body(source.member()));
    }

    @SuppressWarnings("ReferenceEquality") // a member is the same object until it changes
    private ChunkedBody body(MemberPicture member) {
        ChunkedBody known = last;
        if (known == null || lastMember != member) {
            known = write(member);
            lastMember = member;
            last = known;
        }
        return known;
    }

    private ChunkedBody write(MemberPicture member) {
        KeyQuery.Result found = query.in(member);
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        JsonEncoder.write(target, json -> {
            json.writeStartObject();
            json.writeFieldName("node");
            json.writeRawValue(JsonFields.identity(member.identity()).encode());
            json.writeArrayFieldStart("keys");
            for (KeyMutation entry : found.entries()) {
                JsonEncoder.entry(json, entry.key(), entry.value(), entry.version(), StatusName.of(entry.status()));
            }
            json.writeEndArray();
            json.writeBooleanField("more", found.more());
            json.writeEndObject();
        });
        return target.finish();
    }
}

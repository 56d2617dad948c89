/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.WriteCondition;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The body of a JSON request. Its accessors reject missing and malformed fields with code 400. */
final class JsonRequestBody {
    private final JsonObject body;

    JsonRequestBody(@Nullable Object body) {
        if (!(body instanceof JsonObject json)) {
            throw ReplyExceptionFactory.badRequest("the request must be a JSON object with the field \"action\"");
        }
        this.body = json;
    }

    boolean has(String field) {
        return body.getValue(field) != null;
    }

    String text(String field) {
        return checked(() -> JsonFieldCodec.text(body, field));
    }

    @Nullable
    String textOrNull(String field) {
        return has(field) ? text(field) : null;
    }

    boolean boolOr(String field, boolean otherwise) {
        return has(field) ? checked(() -> JsonFieldCodec.bool(body, field)) : otherwise;
    }

    long integerOr(String field, long otherwise) {
        Object value = body.getValue(field);
        if (value == null) {
            return otherwise;
        }
        if (value instanceof Integer || value instanceof Long) {
            return ((Number) value).longValue();
        }
        throw ReplyExceptionFactory.badRequest("\"" + field + "\" must be an integer, was " + value);
    }

    long unsigned(String field) {
        return checked(() -> JsonFieldCodec.unsigned(body, field));
    }

    /** Returns the condition of a conditional write. */
    WriteCondition condition() {
        return checked(() -> JsonFieldCodec.condition(body));
    }

    NodeIdentity identity(String field) {
        return checked(() -> JsonFieldCodec.identity(JsonFieldCodec.object(body, field)));
    }

    private static <T> T checked(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException malformed) {
            throw ReplyExceptionFactory.badRequest(ReplyExceptionFactory.messageOf(malformed));
        }
    }
}

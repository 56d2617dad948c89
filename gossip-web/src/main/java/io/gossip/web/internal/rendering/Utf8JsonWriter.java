/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.core.internal.text.Utf8;
import io.vertx.core.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonRecyclerPools;

/** Encodes JSON directly to UTF-8 bytes. */
public final class Utf8JsonWriter {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .recyclerPool(JsonRecyclerPools.threadLocalPool()) // cheaper than the shared default
            .rootValueSeparator("")
            .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .build();

    private Utf8JsonWriter() {}

    /** Encodes a part of an array or object, with a comma before each element. */
    public static <T> SharedResponseChunks elements(List<T> elements, ElementWriter<T> writer) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), target)) {
            for (T element : elements) {
                json.writeRaw(',');
                writer.write(json, element);
            }
        }
        return target.finishPart();
    }

    /** Does the same for any JSON values. */
    public static SharedResponseChunks elements(List<?> elements) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        for (Object element : elements) {
            target.write(',');
            target.append(bytes(element));
        }
        return target.finishPart();
    }

    /** Encodes any JSON value. */
    public static byte[] bytes(Object json) {
        return wellFormed(Json.encode(json)).getBytes(StandardCharsets.UTF_8);
    }

    /** Writes an entry as {@code {"key","value","version","status"}}. */
    public static void entry(JsonGenerator json, String key, String value, long version, String status) {
        json.writeStartObject();
        text(json, "key", key);
        text(json, "value", value);
        unsigned(json, "version", version);
        json.writeStringProperty("status", status);
        json.writeEndObject();
    }

    public static void unsigned(JsonGenerator json, String field, long value) {
        json.writeName(field);
        json.writeNumber(Long.toUnsignedString(value));
    }

    public static void text(JsonGenerator json, String field, String value) {
        json.writeName(wellFormed(field));
        json.writeString(wellFormed(value));
    }

    /** Writes a field outside of an object, for {@link #elements}. */
    public static void field(JsonGenerator json, String name, String value) {
        json.writeString(wellFormed(name));
        json.writeRaw(':');
        json.writeString(wellFormed(value));
    }

    // Text from other members can contain unpaired surrogates through JSON escapes. They cannot be encoded in UTF-8,
    // and one such string must not make the whole response fail.
    public static String wellFormed(String value) {
        return Utf8.isWellFormed(value) ? value : repaired(value);
    }

    private static String repaired(String value) {
        return value.codePoints()
                .map(point -> point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE ? 0xfffd : point)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** A function that writes one element to a generator. */
    public interface ElementWriter<T> {
        void write(JsonGenerator json, T element);
    }
}

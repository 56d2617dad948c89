/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.gossip.core.identity.Utf8;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Writes the parts that several documents have in common, straight to bytes. */
public final class JsonEncoder {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonEncoder() {}

    /** Writes with a generator to memory, where no input or output can fail. */
    public static void write(OutputStream target, Writing writing) {
        try (JsonGenerator json = FACTORY.createGenerator(target)) {
            writing.to(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** An object, or what else there is in JSON. */
    public static byte[] bytes(Object json) {
        return wellFormed(Json.encode(json)).getBytes(StandardCharsets.UTF_8);
    }

    /** {@code {"key","value","version","status"}}. */
    public static void entry(JsonGenerator json, String key, String value, long version, String status)
            throws IOException {
        json.writeStartObject();
        text(json, "key", key);
        text(json, "value", value);
        unsigned(json, "version", version);
        json.writeStringField("status", status);
        json.writeEndObject();
    }

    public static void unsigned(JsonGenerator json, String field, long value) throws IOException {
        json.writeFieldName(field);
        json.writeNumber(Long.toUnsignedString(value));
    }

    public static void text(JsonGenerator json, String field, String value) throws IOException {
        json.writeFieldName(wellFormed(field));
        json.writeString(wellFormed(value));
    }

    // Text of other members that came through JSON escapes may hold unpaired surrogates, which have no UTF-8 form: one
    // such text must not keep everybody from reading the rest.
    public static String wellFormed(String value) {
        return Utf8.isWellFormed(value) ? value : repaired(value);
    }

    private static String repaired(String value) {
        return value.codePoints()
                .map(point -> point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE ? 0xfffd : point)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** Something that writes JSON. */
    public interface Writing {
        void to(JsonGenerator json) throws IOException;
    }
}

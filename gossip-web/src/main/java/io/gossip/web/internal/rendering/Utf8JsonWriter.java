/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.gossip.core.internal.text.Utf8;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Encodes JSON directly to UTF-8 bytes. */
public final class Utf8JsonWriter {
    private static final JsonFactory FACTORY = new JsonFactory();

    private Utf8JsonWriter() {}

    /** Runs a generator on an in-memory stream, where I/O cannot fail. */
    public static void write(OutputStream target, JsonWriter writer) {
        try (JsonGenerator json = FACTORY.createGenerator(target)) {
            writer.writeTo(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Encodes a part of an array or object, with a comma before each element. */
    public static <T> SharedResponseChunks elements(List<T> elements, ElementWriter<T> writer) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        write(target, json -> {
            json.setRootValueSeparator(null);
            for (T element : elements) {
                json.writeRaw(',');
                writer.write(json, element);
            }
        });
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
        void write(JsonGenerator json, T element) throws IOException;
    }

    /** A function that writes JSON to a generator. */
    public interface JsonWriter {
        void writeTo(JsonGenerator json) throws IOException;
    }
}

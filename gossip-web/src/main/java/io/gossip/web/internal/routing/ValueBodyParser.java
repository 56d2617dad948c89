/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.gossip.config.internal.text.JsonValueReader;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.MIMEHeader;
import io.vertx.ext.web.RoutingContext;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/** Parses a request body, in plain text or JSON, as the value to write. */
public final class ValueBodyParser {
    private static final String TEXT = "text/plain";
    private static final String FIELD = "value";
    private static final String BYTE_ORDER_MARK = "\ufeff";

    /** Rejects duplicate fields, because they are ambiguous. */
    private static final JsonFactory STRICT = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private ValueBodyParser() {}

    /**
     * Returns the value of a key. A body that is {@code text/plain} or has no content type is the value itself. A JSON
     * body is {@code {"value":"…"}} or a string.
     *
     * @throws HttpProblemException 400 if the value is missing or malformed, or 415 for another content type
     */
    public static String parse(RoutingContext context) {
        Buffer body = uncompressed(context);
        if (context.request().getHeader("Content-Type") == null) {
            if (body.length() == 0) {
                throw new HttpProblemException(
                        400,
                        "the body is missing; send the value as the body, or Content-Type: text/plain for an empty value");
            }
            return text(body);
        }
        if (hasType(context, TEXT)) {
            return text(body);
        }
        if (hasType(context, AcceptHeaderCheck.JSON)) {
            return json(text(body));
        }
        throw new HttpProblemException(
                415,
                "the body must be " + TEXT + " or " + AcceptHeaderCheck.JSON
                        + ", in UTF-8; set the Content-Type header accordingly");
    }

    /**
     * Returns a JSON object, which is empty if the request has no body.
     *
     * @throws HttpProblemException 400 if the body is not a JSON object, or 415 for another content type
     */
    public static JsonObject object(RoutingContext context) {
        Buffer body = uncompressed(context);
        if (context.request().bytesRead() == 0) { // the buffer is also empty for a multipart body
            return new JsonObject();
        }
        if (context.request().getHeader("Content-Type") != null && !hasType(context, AcceptHeaderCheck.JSON)) {
            throw new HttpProblemException(
                    415, "the body must be JSON in UTF-8; send it with Content-Type: application/json");
        }
        if (decoded(text(body)) instanceof JsonObject object) {
            return object;
        }
        throw new HttpProblemException(400, "the body must be a well-formed JSON object without repeated fields");
    }

    private static Buffer uncompressed(RoutingContext context) {
        Buffer body = RequestBodyReader.read(context);
        String encoding = context.request().getHeader("Content-Encoding");
        if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
            throw new HttpProblemException(415, "the body must not be compressed; send it without Content-Encoding");
        }
        return body;
    }

    private static boolean hasType(RoutingContext context, String mediaType) {
        MIMEHeader type = context.parsedHeaders().contentType();
        return isUtf8(type.parameter("charset")) && type.mediaType().equalsIgnoreCase(mediaType);
    }

    private static boolean isUtf8(@Nullable String charset) {
        return charset == null || List.of("utf-8", "utf8", "us-ascii").contains(charset.toLowerCase(Locale.ROOT));
    }

    private static String text(Buffer body) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body.getBytes()))
                    .toString();
        } catch (CharacterCodingException notText) {
            throw new HttpProblemException(
                    400,
                    "the body is not valid UTF-8; send text in UTF-8, and encode binary data, for example as Base64");
        }
    }

    /** Returns null if the text is malformed. */
    private static @Nullable Object decoded(String text) {
        try {
            String unmarked = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
            return JsonValueReader.read(STRICT, unmarked);
        } catch (DecodeException malformed) {
            return null;
        }
    }

    private static String json(String text) {
        Object json = decoded(text);
        if (json instanceof String value) { // generated clients send this form
            return value;
        }
        if (json instanceof JsonObject object && object.size() == 1 && object.getValue(FIELD) instanceof String value) {
            return value;
        }
        throw new HttpProblemException(
                400, "the body must be {\"value\":\"…\"} with no other fields, or a JSON string");
    }
}

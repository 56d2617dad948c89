/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Reads JSON into the types of Vert.x, with other limits or checks than those of the application's codec. */
public final class JsonValueReader {
    private JsonValueReader() {}

    /**
     * Reads a text that consists of one JSON value.
     *
     * @param rules the limits and checks; its limit on nesting also bounds the recursion
     * @param text the text
     * @return a {@link JsonObject}, a {@link JsonArray}, a string, a number, a boolean or null
     * @throws DecodeException if the text is malformed or breaks a rule
     */
    public static @Nullable Object read(JsonFactory rules, String text) {
        try (JsonParser parser = rules.createParser(ObjectReadContext.empty(), text)) {
            Object value = value(parser, parser.nextToken());
            if (parser.nextToken() != null) {
                throw new DecodeException("unexpected content after the JSON value");
            }
            return value;
        } catch (JacksonException malformed) {
            throw new DecodeException(malformed.getMessage(), malformed);
        }
    }

    private static @Nullable Object value(JsonParser parser, @Nullable JsonToken first) {
        return switch (first) {
            case START_OBJECT -> {
                JsonObject object = new JsonObject();
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    object.put(name, value(parser, parser.nextToken()));
                }
                yield object;
            }
            case START_ARRAY -> {
                JsonArray array = new JsonArray();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(value(parser, parser.currentToken()));
                }
                yield array;
            }
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            case null, default -> throw new DecodeException("the JSON value is missing");
        };
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.gossip.config.internal.file.SmallFileReader;
import io.gossip.config.internal.key.ConfigKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON, and YAML through the same Jackson API. It reads token by token, because a token has a line number and
 * its original text: {@code 1.10} does not become {@code 1.1}.
 */
final class JsonYamlFileParser {
    /** A name in {@code set} may exceed Jackson's default limit, so names are limited only by the file size. */
    private static final StreamReadConstraints LONG_NAMES = StreamReadConstraints.builder()
            .maxNameLength(SmallFileReader.MAX_BYTES)
            .build();

    private static final char NO_BREAK_SPACE = '\u00a0';

    private final JsonParser parser;
    private final Predicate<JsonParser> isAlias;
    private final ParsedConfigFileBuilder content;

    private JsonYamlFileParser(JsonParser parser, Predicate<JsonParser> isAlias, ParsedConfigFileBuilder content) {
        this.parser = parser;
        this.isAlias = isAlias;
        this.content = content;
    }

    static void json(String text, ParsedConfigFileBuilder content) throws IOException {
        read(new JsonFactory(), "JSON", SyntaxErrorAdvice::inJson, parser -> false, text, content);
    }

    static void read(
            JsonFactory factory,
            String syntax,
            BiFunction<String, JsonProcessingException, SyntaxErrorAdvice> describeError,
            Predicate<JsonParser> isAlias,
            String text,
            ParsedConfigFileBuilder content)
            throws IOException {
        factory.setStreamReadConstraints(LONG_NAMES);
        try (JsonParser parser = factory.createParser(text)) {
            new JsonYamlFileParser(parser, isAlias, content).document();
        } catch (JsonProcessingException malformed) {
            SyntaxErrorAdvice error = describeError.apply(text, malformed);
            content.error(error.line(), error.column(), "invalid " + syntax + ": " + error.advice());
            content.markIncomplete();
        }
    }

    private void document() throws IOException {
        JsonToken first = parser.nextToken();
        if (first == null || first == JsonToken.VALUE_NULL) {
            return; // empty, or only comments
        }
        if (first != JsonToken.START_OBJECT) {
            boolean hasNoBreakSpace =
                    first == JsonToken.VALUE_STRING && parser.getText().indexOf(NO_BREAK_SPACE) >= 0;
            content.error(
                    line(),
                    // The text is not quoted, because this may be a file of secrets or tokens.
                    "expected a map of keys and values, got "
                            + (first == JsonToken.VALUE_STRING && !hasNoBreakSpace ? "plain text" : describeToken())
                            + (hasNoBreakSpace ? "; replace the no-break space with a normal space" : ""));
            content.markIncomplete();
            return;
        }
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            Optional<ConfigKey> key =
                    name.equals(ConfigFileReader.SCHEMA_KEY) ? Optional.empty() : content.begin(name, line());
            int line = line();
            parser.nextToken();
            if (key.isPresent()) {
                value(key.get(), line);
            } else {
                parser.skipChildren();
            }
        }
        if (parser.nextToken() != null) {
            content.error(line(), "unexpected content after the first document; the file must contain only one");
            content.markIncomplete();
        }
    }

    private void value(ConfigKey key, int line) throws IOException {
        switch (key.shape()) {
            case SINGLE -> {
                String text = scalar(key);
                if (text == null) {
                    unexpected(key);
                } else {
                    content.set(key, List.of(text), line);
                }
            }
            case LIST -> list(key, line);
            case MAP -> map(key);
        }
    }

    private void list(ConfigKey key, int line) throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            String only = scalar(key);
            if (only == null) {
                unexpected(key);
            } else {
                content.set(key, List.of(only), line);
            }
            return;
        }
        List<String> texts = new ArrayList<>();
        for (int item = 1; parser.nextToken() != JsonToken.END_ARRAY; item++) {
            String text = scalar(key);
            if (text == null) {
                unexpected(key, "item " + item);
            } else {
                texts.add(text);
            }
        }
        content.set(key, texts, line);
    }

    private void map(ConfigKey key) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            unexpected(key);
            return;
        }
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            int line = line();
            parser.nextToken();
            String text = scalar(key);
            if (text == null) {
                unexpected(key, "'" + name + "'");
            } else {
                content.add(key, name, text, line);
            }
        }
    }

    /** Returns the text of the current value as written in the file, or null if it has the wrong type. */
    private @Nullable String scalar(ConfigKey key) throws IOException {
        JsonToken token = parser.currentToken();
        boolean alias = isAlias.test(parser);
        // The values of a text map are strings, even if YAML would read them as numbers or booleans.
        boolean anyText = key.isTextMap() && isScalar(token);
        // YAML allows underscores in numbers, as in 1_000_000.
        String text = anyText || !token.isNumeric()
                ? parser.getText()
                : parser.getText().replace("_", "");
        return !alias && (anyText || key.type().accepts(token, text)) ? text : null;
    }

    private void unexpected(ConfigKey key) throws IOException {
        content.unexpected(key, describeToken(), line());
        parser.skipChildren();
    }

    private void unexpected(ConfigKey key, String part) throws IOException {
        boolean emptyText = parser.currentToken() == JsonToken.VALUE_NULL && key.isTextMap();
        content.unexpected(key, part, emptyText ? "nothing; write \"\" for an empty value" : describeToken(), line());
        parser.skipChildren();
    }

    private String describeToken() throws IOException {
        if (isAlias.test(parser)) {
            return "an alias; aliases are not supported, so write the value itself, or quote text that starts with '*'";
        }
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> "a map";
            case START_ARRAY -> "a list";
            case VALUE_NULL -> "nothing";
            case VALUE_TRUE, VALUE_FALSE -> parser.getText() + " without quotes";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "the number " + parser.getText();
            default -> "the text '" + parser.getText() + "'";
        };
    }

    private int line() {
        return parser.currentTokenLocation().getLineNr();
    }

    private static boolean isScalar(JsonToken token) {
        return token.isScalarValue() && token != JsonToken.VALUE_NULL;
    }
}

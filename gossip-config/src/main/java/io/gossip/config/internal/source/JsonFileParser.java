/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.gossip.config.internal.file.RegularFile;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import io.gossip.config.internal.key.ValueForm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * YAML and JSON, read token by token, for a token knows its line and the text that stands there: {@code 1.10} stays
 * that, and {@code no} is no boolean.
 */
final class JsonFileParser {
    /** A key of {@code set} may be longer than Jackson expects a name to be; the file is not. */
    private static final StreamReadConstraints LONG_NAMES =
            StreamReadConstraints.builder().maxNameLength(RegularFile.MAX_BYTES).build();

    private static final char NO_BREAK_SPACE = '\u00a0';

    private final JsonParser parser;
    private final Predicate<JsonParser> isAlias;
    private final FileContentBuilder settings;

    private JsonFileParser(JsonParser parser, Predicate<JsonParser> isAlias, FileContentBuilder settings) {
        this.parser = parser;
        this.isAlias = isAlias;
        this.settings = settings;
    }

    static void json(String text, FileContentBuilder settings) throws IOException {
        read(new JsonFactory(), "JSON", SyntaxError::inJson, parser -> false, text, settings);
    }

    static void read(
            JsonFactory factory,
            String syntax,
            BiFunction<String, JsonProcessingException, SyntaxError> mistakes,
            Predicate<JsonParser> isAlias,
            String text,
            FileContentBuilder settings)
            throws IOException {
        factory.setStreamReadConstraints(LONG_NAMES);
        try (JsonParser parser = factory.createParser(text)) {
            new JsonFileParser(parser, isAlias, settings).document();
        } catch (JsonProcessingException malformed) {
            SyntaxError mistake = mistakes.apply(text, malformed);
            settings.problem(mistake.line(), mistake.column(), "not " + syntax + ": " + mistake.advice());
            settings.incomplete();
        }
    }

    private void document() throws IOException {
        JsonToken first = parser.nextToken();
        if (first == null || first == JsonToken.VALUE_NULL) {
            return; // empty, or comments only
        }
        if (first != JsonToken.START_OBJECT) {
            boolean unseen = first == JsonToken.VALUE_STRING && parser.getText().indexOf(NO_BREAK_SPACE) >= 0;
            settings.problem(
                    line(),
                    // The text is not quoted, because this may be a file of secrets or tokens.
                    "expected keys with values, got "
                            + (first == JsonToken.VALUE_STRING && !unseen ? "plain text" : got())
                            + (unseen ? ", with a no-break space where a plain one belongs" : ""));
            settings.incomplete();
            return;
        }
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            Optional<ConfigKey> key = settings.begin(parser.currentName(), line());
            int line = line();
            parser.nextToken();
            if (key.isPresent()) {
                value(key.get(), line);
            } else {
                parser.skipChildren();
            }
        }
        if (parser.nextToken() != null) {
            settings.problem(line(), "expected the end, got more: one document a file");
            settings.incomplete();
        }
    }

    private void value(ConfigKey key, int line) throws IOException {
        switch (key.shape()) {
            case ONE -> {
                String text = scalar(key);
                if (text == null) {
                    unexpected(key);
                } else {
                    settings.set(key, List.of(text), line);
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
                settings.set(key, List.of(only), line);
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
        settings.set(key, texts, line);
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
                settings.add(key, name, text, line);
            }
        }
    }

    /** The text of the value as it stands in the file; null if it is none of the right kind. */
    private @Nullable String scalar(ConfigKey key) throws IOException {
        JsonToken token = parser.currentToken();
        boolean alias = isAlias.test(parser);
        // What people store under keys of their own is text, however YAML would read it.
        boolean anyText = key.shape() == Shape.MAP && key.form() == ValueForm.TEXT && isScalar(token);
        // Where a number is wanted, YAML's 1_000_000 is one.
        String text = anyText || !token.isNumeric()
                ? parser.getText()
                : parser.getText().replace("_", "");
        return !alias && (anyText || key.form().isWrittenAs(token, text)) ? text : null;
    }

    private void unexpected(ConfigKey key) throws IOException {
        settings.unexpected(key, got(), line());
        parser.skipChildren();
    }

    private void unexpected(ConfigKey key, String part) throws IOException {
        boolean emptyText = parser.currentToken() == JsonToken.VALUE_NULL
                && key.shape() == Shape.MAP
                && key.form() == ValueForm.TEXT;
        settings.unexpected(key, part, emptyText ? "nothing: write \"\" for a text that is empty" : got(), line());
        parser.skipChildren();
    }

    private String got() throws IOException {
        if (isAlias.test(parser)) {
            return "an alias";
        }
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> "keys with values";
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

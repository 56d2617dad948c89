/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import io.gossip.config.internal.key.ConfigKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * Reads the settings of a JSON or YAML file. It reads token by token, because a token has a line number and its original
 * text: {@code 1.10} does not become {@code 1.1}.
 */
final class JsonYamlFileParser {
    private static final char NO_BREAK_SPACE = '\u00a0';

    private final Tokens tokens;
    private final ParsedConfigFileBuilder content;

    /** The current token. The end of the file is {@code NOT_AVAILABLE}. */
    private JsonToken token = JsonToken.NOT_AVAILABLE;

    private JsonYamlFileParser(Tokens tokens, ParsedConfigFileBuilder content) {
        this.tokens = tokens;
        this.content = content;
    }

    static void read(Tokens tokens, ParsedConfigFileBuilder content) {
        new JsonYamlFileParser(tokens, content).document();
    }

    private void document() {
        JsonToken first = next();
        if (first == JsonToken.NOT_AVAILABLE || first == JsonToken.VALUE_NULL) {
            return; // empty, or only comments
        }
        if (first != JsonToken.START_OBJECT) {
            boolean hasNoBreakSpace =
                    first == JsonToken.VALUE_STRING && tokens.text().indexOf(NO_BREAK_SPACE) >= 0;
            content.error(
                    line(),
                    // The text is not quoted, because this may be a file of secrets or tokens.
                    "expected a map of keys and values, got "
                            + (first == JsonToken.VALUE_STRING && !hasNoBreakSpace ? "plain text" : describeToken())
                            + (hasNoBreakSpace ? "; replace the no-break space with a normal space" : ""));
            content.markIncomplete();
            return;
        }
        while (next() == JsonToken.PROPERTY_NAME) {
            String name = tokens.text();
            Optional<ConfigKey> key =
                    name.equals(ConfigFileReader.SCHEMA_KEY) ? Optional.empty() : content.begin(name, line());
            int line = line();
            next();
            if (key.isPresent()) {
                value(key.get(), line);
            } else {
                skipChildren();
            }
        }
        if (next() != JsonToken.NOT_AVAILABLE) {
            content.error(line(), "unexpected content after the first document; the file must contain only one");
            content.markIncomplete();
        }
    }

    private void value(ConfigKey key, int line) {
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

    private void list(ConfigKey key, int line) {
        if (token != JsonToken.START_ARRAY) {
            String only = scalar(key);
            if (only == null) {
                unexpected(key);
            } else {
                content.set(key, List.of(only), line);
            }
            return;
        }
        List<String> texts = new ArrayList<>();
        for (int item = 1; next() != JsonToken.END_ARRAY; item++) {
            String text = scalar(key);
            if (text == null) {
                unexpected(key, "item " + item);
            } else {
                texts.add(text);
            }
        }
        content.set(key, texts, line);
    }

    private void map(ConfigKey key) {
        if (token != JsonToken.START_OBJECT) {
            unexpected(key);
            return;
        }
        while (next() == JsonToken.PROPERTY_NAME) {
            String name = tokens.text();
            int line = line();
            next();
            String text = scalar(key);
            if (text == null) {
                unexpected(key, "'" + name + "'");
            } else {
                content.add(key, name, text, line);
            }
        }
    }

    /** Returns the text of the current value as written in the file, or null if it has the wrong type. */
    private @Nullable String scalar(ConfigKey key) {
        boolean alias = tokens.isAlias();
        // The values of a text map are strings, even if YAML would read them as numbers or booleans.
        boolean anyText = key.isTextMap() && isScalar(token);
        // YAML allows underscores in numbers, as in 1_000_000.
        String text =
                anyText || !token.isNumeric() ? tokens.text() : tokens.text().replace("_", "");
        return !alias && (anyText || key.type().accepts(token, text)) ? text : null;
    }

    private void unexpected(ConfigKey key) {
        content.unexpected(key, describeToken(), line());
        skipChildren();
    }

    private void unexpected(ConfigKey key, String part) {
        boolean emptyText = token == JsonToken.VALUE_NULL && key.isTextMap();
        content.unexpected(key, part, emptyText ? "nothing; write \"\" for an empty value" : describeToken(), line());
        skipChildren();
    }

    private String describeToken() {
        if (tokens.isAlias()) {
            return "an alias; aliases are not supported, so write the value itself, or quote text that starts with '*'";
        }
        return switch (token) {
            case START_OBJECT -> "a map";
            case START_ARRAY -> "a list";
            case VALUE_NULL -> "nothing";
            case VALUE_TRUE, VALUE_FALSE -> tokens.text() + " without quotes";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "the number " + tokens.text();
            default -> "the text '" + tokens.text() + "'";
        };
    }

    private JsonToken next() {
        token = Objects.requireNonNullElse(tokens.next(), JsonToken.NOT_AVAILABLE);
        return token;
    }

    /** Moves to the end of the map or list that starts at the current token, if one does. */
    private void skipChildren() {
        int depth = token.isStructStart() ? 1 : 0;
        while (depth > 0) {
            if (next().isStructStart()) {
                depth++;
            } else if (token.isStructEnd()) {
                depth--;
            }
        }
    }

    private int line() {
        return tokens.line();
    }

    private static boolean isScalar(JsonToken token) {
        return token.isScalarValue() && token != JsonToken.VALUE_NULL;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.StreamEndEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;
import tools.jackson.core.JsonToken;

/**
 * The tokens of a YAML file, from the events of SnakeYAML, which is optional. Jackson's YAML modules are not used, because
 * they bring Jackson Databind, and so can change the codec of the application's Vert.x.
 */
final class YamlTokens implements Tokens {
    private static final Set<String> STANDARD_TAGS = Set.of("str", "int", "float", "bool", "null", "seq", "map");

    private final Resolver resolver = new Resolver();
    private final Parser parser;
    private final ParsedConfigFileBuilder content;

    /** The end tokens of the open maps and lists, innermost first. */
    private final Deque<JsonToken> open = new ArrayDeque<>();

    private Event event;
    private @Nullable JsonToken token;

    private YamlTokens(String text, ParsedConfigFileBuilder content) {
        this.parser = new ParserImpl(new StreamReader(text), new LoaderOptions());
        this.content = content;
        this.event = parser.getEvent(); // the start of the stream
    }

    static void read(String text, ParsedConfigFileBuilder content) {
        YamlTokens tokens = new YamlTokens(text, content);
        try {
            JsonYamlFileParser.read(tokens, content);
        } catch (YAMLException | NumberFormatException malformed) { // the latter for an escape such as \UFFFFFFFF
            SyntaxErrorAdvice.inYaml(text, malformed, tokens.event.getEndMark()).report("YAML", content);
        }
    }

    @Override
    public @Nullable JsonToken next() {
        do {
            event = parser.getEvent();
        } while (event.is(Event.ID.DocumentStart) || event.is(Event.ID.DocumentEnd));
        boolean isName = open.peek() == JsonToken.END_OBJECT && token != JsonToken.PROPERTY_NAME;
        token = switch (event) {
            case StreamEndEvent _ -> null;
            case CollectionEndEvent _ -> open.pop();
            case ScalarEvent scalar -> {
                warnAbout(scalar.getTag());
                yield isName ? JsonToken.PROPERTY_NAME : typeOf(scalar);
            }
            case Event _ when isName -> throw new YAMLException("a key is not a scalar");
            case CollectionStartEvent start -> {
                warnAbout(start.getTag());
                boolean isMap = start instanceof MappingStartEvent;
                open.push(isMap ? JsonToken.END_OBJECT : JsonToken.END_ARRAY);
                yield isMap ? JsonToken.START_OBJECT : JsonToken.START_ARRAY;
            }
            default -> JsonToken.VALUE_STRING; // an alias
        };
        return token;
    }

    @Override
    public String text() {
        return event instanceof ScalarEvent scalar ? scalar.getValue() : "";
    }

    @Override
    public int line() {
        return event.getStartMark().getLine() + 1;
    }

    @Override
    public boolean isAlias() {
        return event instanceof AliasEvent;
    }

    /** As in YAML 1.2, {@code yes}, {@code no}, {@code on}, {@code off} and {@code 12:30} are strings. */
    private JsonToken typeOf(ScalarEvent scalar) {
        String text = scalar.getValue();
        String tag = scalar.getTag();
        if (tag == null || tag.equals("!")) {
            tag = resolver.resolve(NodeId.scalar, text, scalar.getImplicit().canOmitTagInPlainScalar())
                    .getValue();
        }
        return switch (standardName(tag)) {
            case "null" -> JsonToken.VALUE_NULL;
            case "int" -> text.contains(":") ? JsonToken.VALUE_STRING : JsonToken.VALUE_NUMBER_INT;
            case "float" -> JsonToken.VALUE_NUMBER_FLOAT;
            case "binary" -> JsonToken.VALUE_EMBEDDED_OBJECT;
            case String name when name.equals("bool") && text.equalsIgnoreCase("true") -> JsonToken.VALUE_TRUE;
            case String name when name.equals("bool") && text.equalsIgnoreCase("false") -> JsonToken.VALUE_FALSE;
            default -> JsonToken.VALUE_STRING;
        };
    }

    /**
     * An unknown tag is ignored, so {@code !ENV NAME} becomes the text {@code NAME}. That is no error, because
     * {@code !duration 5s} gives the intended value.
     */
    private void warnAbout(@Nullable String tag) {
        if (tag != null && !STANDARD_TAGS.contains(standardName(tag))) {
            content.warning(
                    line(),
                    "ignoring a YAML tag, so the value after it is used as written. Remove the tag, or quote text that starts with '!'");
        }
    }

    /** Returns {@code int} for the tag {@code !!int}, and the empty text for a tag that YAML does not define. */
    private static String standardName(String tag) {
        return tag.startsWith(Tag.PREFIX) ? tag.substring(Tag.PREFIX.length()) : "";
    }
}

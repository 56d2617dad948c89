/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.key;

import com.fasterxml.jackson.core.JsonToken;
import io.gossip.config.internal.text.DurationText;
import io.gossip.config.internal.text.SizeText;
import io.gossip.config.internal.type.BooleanType;
import io.gossip.config.internal.type.DecimalType;
import io.gossip.config.internal.type.EnumType;
import io.gossip.config.internal.type.IntegerType;
import io.gossip.config.internal.type.OptionalTimeoutType;
import io.gossip.config.internal.type.PathType;
import io.gossip.config.internal.type.UnsignedLongType;
import io.gossip.transport.option.Form;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What one value looks like. Found by the label that the option has in the help, so that each is described once. */
public enum ValueForm {
    /** Any text. */
    TEXT("text", "text"),

    /** A file name; in a file relative to its folder. */
    FILE("FILE", "the name of a file"),

    /** A directory name; in a file relative to its folder. */
    DIRECTORY("DIR", "the name of a directory"),

    /** Host and port. */
    HOST_PORT(
            "HOST:PORT",
            "HOST:PORT like 192.0.2.7:7280, [2001:db8::7]:7280 or name:7280",
            "\\s*(\\[[0-9A-Fa-f:.]+\\]|[^-\\s:,/@$%\\[\\]][^\\s:,/@$%\\[\\]]*):[0-9]{1,5}\\s*"),

    /** A span of time with its unit. */
    DURATION("DURATION", DurationText.EXPECTED, DurationText.PATTERN),

    /** A number of bytes, with a unit or without. */
    SIZE("SIZE", SizeText.EXPECTED, SizeText.PATTERN),

    /** A whole number. */
    INTEGER("whole number", "a whole number"),

    /** Any number. */
    NUMBER("number", "a number"),

    /** Yes or no. */
    TRUTH("`true` or `false`", "true or false"),

    /** One of a few words. */
    CHOICE("word", "one of a few words");

    /** What templates make of large numbers, and YAML's parser takes for a text. */
    private static final Pattern EXPONENTIAL = Pattern.compile("[0-9]+[eE][+]?[0-9]{1,3}");

    private static final Map<String, ValueForm> BY_LABEL = Map.of(
            "HOST:PORT", HOST_PORT,
            "DURATION", DURATION,
            "SIZE", SIZE,
            "N", INTEGER,
            "NUMBER", NUMBER,
            "FILE", FILE,
            "DIR", DIRECTORY,
            "SHARDED", TRUTH);

    private final String word;
    private final String expected;
    private final String pattern;

    ValueForm(String word, String expected) {
        this(word, expected, ".*");
    }

    ValueForm(String word, String expected, String pattern) {
        this.word = word;
        this.expected = expected;
        this.pattern = pattern;
    }

    /** {@return the form of the values of an option with this label} */
    public static ValueForm ofLabel(String label) {
        return label.indexOf('|') > 0 ? CHOICE : BY_LABEL.getOrDefault(label, TEXT);
    }

    /** {@return the form of the values of an option of a table} */
    public static ValueForm of(Form<?> form) {
        if (form instanceof IntegerType<?> whole) {
            return switch (whole.unit()) {
                case NONE -> INTEGER;
                case MILLIS -> DURATION;
                case BYTES -> SIZE;
            };
        }
        if (form instanceof OptionalTimeoutType) {
            return DURATION;
        }
        if (form instanceof EnumType<?>) {
            return CHOICE;
        }
        if (form instanceof PathType) {
            return FILE;
        }
        if (form instanceof BooleanType) {
            return TRUTH;
        }
        return form instanceof UnsignedLongType ? INTEGER : form instanceof DecimalType ? NUMBER : TEXT;
    }

    /** {@return what stands for such a value in the help; empty where the option has to say that} */
    public Optional<String> label() {
        return BY_LABEL.keySet().stream()
                .filter(label -> this != TRUTH && ofLabel(label) == this)
                .findAny();
    }

    /** {@return whether it is a name in the file system} */
    public boolean isPath() {
        return this == FILE || this == DIRECTORY;
    }

    /** {@return what to write, for a table} */
    public String word() {
        return word;
    }

    /** {@return what to write, for a complaint} */
    public String expected() {
        return expected;
    }

    /** {@return what the text matches, in the syntax that Java and JSON Schema have in common} */
    public String pattern() {
        return pattern;
    }

    /** {@return whether YAML and JSON write it as such a token with such a text} */
    public boolean isWrittenAs(JsonToken token, String text) {
        return switch (this) {
            case TEXT, FILE, DIRECTORY, HOST_PORT, CHOICE -> token == JsonToken.VALUE_STRING;
            case DURATION -> token == JsonToken.VALUE_STRING || text.equals("0"); // the one that needs no unit
            case SIZE -> token == JsonToken.VALUE_STRING || (token.isNumeric() && isWhole(text));
            case INTEGER -> isNumber(token, text) && isWhole(text);
            case NUMBER -> isNumber(token, text);
            case TRUTH -> token.isBoolean();
        };
    }

    private static boolean isNumber(JsonToken token, String text) {
        return token.isNumeric()
                || (token == JsonToken.VALUE_STRING && EXPONENTIAL.matcher(text).matches());
    }

    private static boolean isWhole(String number) {
        try {
            return new BigDecimal(number).stripTrailingZeros().scale() <= 0;
        } catch (NumberFormatException strange) {
            return false;
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.type.PathType;
import io.gossip.config.internal.type.ScalarType;
import io.gossip.config.internal.type.TextType;
import java.io.File;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects values that a shell or a template engine should have expanded or unquoted, but did not. */
final class UnexpandedValueCheck {
    /** Matches <code>${NAME}</code>, {@code $(NAME)}, {@code $NAME}, <code>{{ name }}</code> and {@code %NAME%}. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{[^}]*}|\\$\\([^)]*\\)|\\$[A-Z_]{2,}|\\{\\{.*}}|%[A-Z_]{2,}%");

    private static final Pattern HOME = Pattern.compile("(^|/)~(/|$)");

    private UnexpandedValueCheck() {}

    /** {@return the error in one value of a key, or empty if there is none} */
    static Optional<String> check(ConfigKey key, String value) {
        ScalarType<?> type = key.type();
        if (value.isBlank() && (!(type instanceof TextType) || key.shape() == ConfigKey.Shape.LIST)) {
            return Optional.of("expected " + type.expected() + ", got nothing; omit the setting to use the default");
        }
        Matcher placeholder = PLACEHOLDER.matcher(value);
        if (placeholder.find()) {
            return Optional.of("the placeholder " + placeholder.group() + " is not expanded; write the actual value");
        }
        if ((type instanceof PathType && HOME.matcher(value).find())
                || (hasWindowsTilde(key, value) && !new File(value).exists())) {
            return Optional.of("~ is not expanded; write the full path");
        }
        return unmatchedQuote(value);
    }

    /** {@return a warning about a value that has no error, or empty if there is none} */
    static Optional<String> warning(ConfigKey key, String value) {
        return hasWindowsTilde(key, value)
                ? Optional.of("~ is not expanded, so " + value
                        + " is in a directory named ~; move it, and write the full path")
                : Optional.empty();
    }

    /** Finds a tilde beside a backslash. If such a path exists, it may hold data, and so is valid. */
    private static boolean hasWindowsTilde(ConfigKey key, String value) {
        return key.type() instanceof PathType
                && !HOME.matcher(value).find()
                && HOME.matcher(value.replace(File.separatorChar, '/')).find();
    }

    /** {@return an error if the text starts or ends with an unmatched quote, otherwise empty} */
    static Optional<String> unmatchedQuote(String text) {
        return Stream.of(text.substring(0, Math.min(1, text.length())), text.substring(Math.max(0, text.length() - 1)))
                .filter(end -> end.equals("\"") || end.equals("'"))
                .filter(quote -> text.chars().filter(c -> c == quote.charAt(0)).count() % 2 == 1)
                .findFirst()
                .map(quote -> "unmatched quote in " + text + "; remove it or add the other quote");
    }
}

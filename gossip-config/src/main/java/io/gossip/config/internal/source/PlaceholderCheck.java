/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ValueForm;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds values that nobody can have meant: what another program was to fill in or to replace, and did not. */
final class PlaceholderCheck {
    /** <code>${NAME}</code>, {@code $(NAME)}, {@code $NAME}, <code>{{ name }}</code> and {@code %NAME%}. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{[^}]*}|\\$\\([^)]*\\)|\\$[A-Z_]{2,}|\\{\\{.*}}|%[A-Z_]{2,}%");

    private static final Pattern HOME = Pattern.compile("(^|/)~(/|$)");

    private PlaceholderCheck() {}

    /** {@return what is wrong with a value of a key; empty if nothing is} */
    static Optional<String> in(ConfigKey key, String value) {
        ValueForm form = key.form();
        if (value.isBlank() && (form != ValueForm.TEXT || key.shape() == ConfigKey.Shape.LIST)) {
            return Optional.of("expected " + form.expected() + ", got nothing; leave it out for the default");
        }
        Matcher placeholder = PLACEHOLDER.matcher(value);
        if (placeholder.find()) {
            return Optional.of("nothing replaces " + placeholder.group() + " here, write what it stands for");
        }
        if (form.isPath() && HOME.matcher(value).find()) {
            return Optional.of("only a shell knows what ~ is, write the whole path");
        }
        return loneQuote(value);
    }

    /** {@return what is wrong with a text if a quote stands alone at one of its ends; empty if none does} */
    static Optional<String> loneQuote(String text) {
        return Stream.of(text.substring(0, Math.min(1, text.length())), text.substring(Math.max(0, text.length() - 1)))
                .filter(end -> end.equals("\"") || end.equals("'"))
                .filter(quote -> text.chars().filter(c -> c == quote.charAt(0)).count() % 2 == 1)
                .findFirst()
                .map(quote -> "a quote alone at one end of " + text + ", write none there or one at each end");
    }
}

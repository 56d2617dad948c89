/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import io.gossip.transport.option.Form;
import io.gossip.transport.option.OptionException;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One of a few constants.
 *
 * @param <E> type of the constants
 * @param constants by their words, in the order of the documents
 * @param word from a constant to its word
 */
public record EnumType<E>(Map<String, E> constants, Function<E, String> word) implements Form<E> {
    @Override
    public E read(String name, Object json) {
        E constant = json instanceof String text ? constants.get(text) : null;
        if (constant == null) {
            throw new OptionException(name, Form.mustBe("one of " + constants.keySet(), json));
        }
        return constant;
    }

    /** In any case; a version also without its letter. */
    @Override
    public Object typed(String text) {
        String typed = text.toLowerCase(Locale.ROOT);
        return Stream.of(typed, "v" + typed)
                .filter(constants::containsKey)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "expected " + either(constants.keySet()) + ", got '" + text + "'"));
    }

    /** {@return words as a choice: {@code a, b or c}} */
    public static String either(Collection<String> words) {
        return String.join(", ", words).replaceFirst(", ([^,]*)$", " or $1");
    }

    @Override
    public Object write(E value) {
        return word.apply(value);
    }
}

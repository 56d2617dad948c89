/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import io.gossip.config.internal.key.ValueForm;
import io.gossip.config.internal.text.EnvironmentText;
import java.util.List;
import java.util.stream.Stream;

/** Values as people type them where nothing but text can be written: in the environment, in properties, as options. */
public final class ValueSplitter {
    /**
     * What stands between several values of an option. A text that begins with a blank, as {@code "$SEEDS b:2"} does at first,
     * does not begin with a value that is empty.
     */
    public static final String SEPARATOR = "(?<=[^,\\s])" + EnvironmentText.SEPARATOR;

    private ValueSplitter() {}

    /**
     * Reads an option, whose quotes a shell has taken away.
     *
     * @param texts what it was set to, once or more often
     * @return its values
     */
    public static List<String> given(ConfigKey key, List<String> texts) {
        return texts.stream()
                .flatMap(text -> isPlain(key) && !text.isBlank()
                        ? EnvironmentText.split(text, EnvironmentText.SEPARATOR)
                        : Stream.of(text))
                .toList();
    }

    /** Reads a text that no shell has seen. */
    public static List<String> values(ConfigKey key, String text) {
        String bare = EnvironmentText.unquoted(text);
        return key.shape() == Shape.ONE
                ? List.of(bare)
                : EnvironmentText.split(bare, isPlain(key) ? EnvironmentText.SEPARATOR : ",")
                        .map(EnvironmentText::unquoted)
                        .toList();
    }

    /** Whether there are several values, and none of them is any text that people like. */
    private static boolean isPlain(ConfigKey key) {
        return key.shape() == Shape.LIST || (key.shape() == Shape.MAP && key.form() != ValueForm.TEXT);
    }
}

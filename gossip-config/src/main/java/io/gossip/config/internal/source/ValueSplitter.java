/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import io.gossip.config.internal.text.EnvironmentText;
import java.util.List;
import java.util.stream.Stream;

/** Splits the text of a flag, an environment variable or a property into the items of a list or a map. */
final class ValueSplitter {
    private ValueSplitter() {}

    /** Splits texts whose quotes a shell or a file parser has already removed. */
    static List<String> splitItems(ConfigKey key, List<String> texts) {
        return texts.stream()
                .flatMap(text -> splitsAtSpaces(key) && !text.isBlank()
                        ? EnvironmentText.split(text, EnvironmentText.SEPARATOR)
                        : Stream.of(text))
                .toList();
    }

    /** Splits a text that no shell has processed, and removes the quotes around it and around each item. */
    static List<String> unquoteAndSplit(ConfigKey key, String text) {
        String unquoted = EnvironmentText.unquoted(text);
        return key.shape() == Shape.SINGLE
                ? List.of(unquoted)
                : EnvironmentText.split(unquoted, splitsAtSpaces(key) ? EnvironmentText.SEPARATOR : ",")
                        .map(EnvironmentText::unquoted)
                        .toList();
    }

    private static boolean splitsAtSpaces(ConfigKey key) {
        return key.shape() != Shape.SINGLE && !key.isTextMap();
    }
}

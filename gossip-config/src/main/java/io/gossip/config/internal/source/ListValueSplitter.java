/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import io.gossip.config.internal.text.DelimitedTextSplitter;
import io.gossip.config.internal.text.QuoteStripper;
import java.util.List;
import java.util.stream.Stream;

/** Splits the text of a flag, an environment variable or a property into the items of a list or a map. */
public final class ListValueSplitter {
    private ListValueSplitter() {}

    /** Splits texts whose quotes a shell or a file parser has already removed. */
    public static List<String> splitItems(ConfigKey key, List<String> texts) {
        return texts.stream()
                .flatMap(text -> splitsAtSpaces(key) && !text.isBlank()
                        ? DelimitedTextSplitter.split(text, DelimitedTextSplitter.SEPARATOR)
                        : Stream.of(text))
                .toList();
    }

    /** Splits a text that no shell has processed, and removes the quotes around it and around each item. */
    public static List<String> unquoteAndSplit(ConfigKey key, String text) {
        String unquoted = QuoteStripper.unquoted(text);
        return key.shape() == Shape.SINGLE
                ? List.of(unquoted)
                : DelimitedTextSplitter.split(unquoted, splitsAtSpaces(key) ? DelimitedTextSplitter.SEPARATOR : ",")
                        .map(QuoteStripper::unquoted)
                        .toList();
    }

    private static boolean splitsAtSpaces(ConfigKey key) {
        return key.shape() != Shape.SINGLE && !key.isTextMap();
    }
}

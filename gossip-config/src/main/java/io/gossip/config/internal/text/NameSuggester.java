/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Suggests the intended name for a misspelled one, by edit distance. */
public final class NameSuggester {
    private static final int CHARACTERS_PER_TYPO = 3;
    private static final int MAX_LENGTH = 100;

    private NameSuggester() {}

    /** Returns the most similar name, or empty if none is similar enough to be a likely typo. */
    public static Optional<String> of(String input, Collection<String> names) {
        if (input.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String normalized = normalized(input);
        Optional<String> best = Optional.empty();
        int bestDistance = Math.max(2, normalized.length() / CHARACTERS_PER_TYPO) + 1;
        for (String name : names) {
            int distance = editDistance(normalized, normalized(name));
            if (distance < bestDistance) {
                bestDistance = distance;
                best = Optional.of(name);
            }
        }
        return best;
    }

    /**
     * Like {@link #of}, for the name of a setting. Users also add or drop the prefix {@code gossip}, which variables and properties have
     * and files lack, and they drop the suffix of a setting that names a file.
     */
    public static Optional<String> ofSetting(String input, Collection<String> names) {
        if (input.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String typed = normalized(input);
        String bare = typed.replaceFirst("^gossip(?=.)", "");
        return Stream.of(typed, bare, "gossip" + bare, bare + "file")
                .flatMap(meant -> names.stream().filter(name -> normalized(name).equals(meant)))
                .findFirst()
                .or(() -> of(typed, names))
                .or(() -> of(bare, names));
    }

    /**
     * Returns the most similar name, however different it is.
     *
     * @param names the known names, at least one
     */
    public static String closest(String input, Collection<String> names) {
        String normalized = normalized(input.substring(0, Math.min(input.length(), MAX_LENGTH)));
        return Collections.min(names, Comparator.comparingInt(name -> editDistance(normalized, normalized(name))));
    }

    /** Counts the insertions, deletions, substitutions and transpositions that turn one text into the other. */
    static int editDistance(String from, String to) {
        int[] beforeLast = new int[to.length() + 1];
        int[] last = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            last[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int[] current = new int[to.length() + 1];
            current[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int wrong = last[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                current[j] = Math.min(wrong, 1 + Math.min(last[j], current[j - 1]));
                if (isSwapped(from, i, to, j)) {
                    current[j] = Math.min(current[j], beforeLast[j - 2] + 1);
                }
            }
            beforeLast = last;
            last = current;
        }
        return last[to.length()];
    }

    private static boolean isSwapped(String from, int i, String to, int j) {
        return i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1);
    }

    private static String normalized(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
    }
}

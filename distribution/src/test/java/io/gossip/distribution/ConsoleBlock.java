/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command of the manual with its output, from a {@code console} block after the comment {@code run:NAME}. An ellipsis stands for
 * any text within a line, and on a line of its own for any lines.
 *
 * @param arguments the words after {@code $ gossip}
 * @param output standard output, followed by standard error
 */
record ConsoleBlock(List<String> arguments, List<String> output) {
    private static final Pattern BLOCK = Pattern.compile("(?s)(?:<!-- run:([\\w-]+) -->\\s*)?```console\\n(.*?) *```");
    private static final String PROMPT = "$ gossip ";
    private static final String ANY = "…";

    /** {@return all console blocks of a page by name} */
    static Map<String, ConsoleBlock> allIn(String page) {
        Map<String, ConsoleBlock> blocks = new LinkedHashMap<>();
        for (MatchResult found : BLOCK.matcher(page).results().toList()) {
            List<String> lines = found.group(2).lines().map(String::strip).toList();
            ConsoleBlock block = new ConsoleBlock(
                    List.of(lines.get(0).substring(PROMPT.length()).split(" ", -1)), lines.subList(1, lines.size()));
            if (found.group(1) == null
                    || !lines.get(0).startsWith(PROMPT)
                    || blocks.put(found.group(1), block) != null) {
                throw new AssertionError("A console block needs a unique name and one command: " + found.group());
            }
        }
        return blocks;
    }

    /** {@return whether a text is what the page shows} */
    boolean shows(String text) {
        return text.matches(output.stream().map(ConsoleBlock::pattern).collect(Collectors.joining()));
    }

    private static String pattern(String line) {
        return line.equals(ANY)
                ? "(?:.*\\n)*"
                : Stream.of(line.split(ANY, -1)).map(Pattern::quote).collect(Collectors.joining(".*", "", "\\n"));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table of aligned columns, separated by two spaces. Cells are escaped, because they may contain text from other
 * members and a terminal would interpret control characters.
 */
public final class TextTable {
    /** Every JSON encoder escapes the control characters below the space. */
    private static final Pattern NOT_PRINTABLE_ASCII = Pattern.compile("[^\\x00-\\x7e]+");

    private final List<List<String>> rows = new ArrayList<>();

    public TextTable(String... headings) {
        row(headings);
    }

    public TextTable row(String... cells) {
        rows.add(List.of(cells).stream().map(TextTable::visible).toList());
        return this;
    }

    /** Escapes control characters, line breaks and bidirectional overrides in JSON style. */
    public static String visible(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(point -> {
            int type = Character.getType(point);
            boolean harmful = type == Character.CONTROL
                    || type == Character.FORMAT
                    || type == Character.LINE_SEPARATOR
                    || type == Character.PARAGRAPH_SEPARATOR
                    || type == Character.SURROGATE;
            if (harmful && point <= 0xffff) {
                shown.append(String.format("\\u%04x", point));
            } else {
                shown.appendCodePoint(point);
            }
        });
        return shown.toString();
    }

    /** Escapes the same characters in the strings of a JSON document, which keeps its meaning and its layout. */
    public static String visibleJson(String json) {
        return NOT_PRINTABLE_ASCII.matcher(json).replaceAll(run -> Matcher.quoteReplacement(visible(run.group())));
    }

    @Override
    public String toString() {
        int columns = rows.get(0).size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] - width(row.get(i)) + 2));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}

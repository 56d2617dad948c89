/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.report;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A file in {@code benchmarks/results}: header lines of the form {@code name: value}, an empty line, and the benchmark's
 * output. The lines of the output that start with {@code |} form a Markdown table.
 */
record RecordedResult(String name, Map<String, String> header, List<String> table) {
    private static final String UNKNOWN = "not recorded";
    private static final String VERSION = "\\d+\\.\\d+\\.\\d+";
    // A version that follows the name of another system, as in "memberlist 0.7.0", is not a release of gossip.
    private static final Pattern RELEASE = Pattern.compile("(?:^|[Rr]elease |/ )" + VERSION);
    private static final Pattern RELEASE_REMARK = Pattern.compile(" \\(" + VERSION + "[^)]*\\)");

    static RecordedResult parse(String name, String text) {
        Map<String, String> header = new HashMap<>();
        for (String line : text.lines().takeWhile(line -> !line.isEmpty()).toList()) {
            String[] field = line.split(": ", 2);
            if (field.length < 2) {
                throw new IllegalArgumentException("Result " + name + " has a header line without a colon: " + line);
            }
            header.put(field[0], field[1]);
        }
        List<String> table = text.lines().filter(line -> line.startsWith("|")).toList();
        if (table.size() < 3) {
            throw new IllegalArgumentException("Result " + name + " has no table rows. Record it again.");
        }
        return new RecordedResult(name, header, table);
    }

    /** Returns this result without the columns, the remarks in rows and the sentences of its note about earlier releases. */
    RecordedResult withoutEarlierReleases() {
        List<String> rows = table.stream()
                .map(row -> RELEASE_REMARK.matcher(row).replaceAll(""))
                .toList();
        String note = Arrays.stream(header.getOrDefault("note", "").split("(?<=\\.) "))
                .filter(sentence -> !RELEASE.matcher(sentence).find())
                .collect(Collectors.joining(" "));
        Map<String, String> fields = new HashMap<>(header);
        fields.compute("note", (field, old) -> note.isEmpty() ? null : note);
        return new RecordedResult(name, fields, rows).withoutColumns(RELEASE.asPredicate());
    }

    /** Returns this result without the rows and columns that have these labels. */
    RecordedResult without(List<String> labels) {
        List<String> rows = table.stream()
                .filter(row -> !labels.contains(cells(row).get(0)))
                .toList();
        return new RecordedResult(name, header, rows).withoutColumns(labels::contains);
    }

    private RecordedResult withoutColumns(Predicate<String> isOmitted) {
        List<String> titles = cells(table.get(0));
        List<String> rows = table.stream()
                .map(RecordedResult::cells)
                .map(cells -> IntStream.range(0, cells.size())
                        .filter(column -> !isOmitted.test(titles.get(column)))
                        .mapToObj(column -> cells.get(column).isEmpty() ? " |" : " " + cells.get(column) + " |")
                        .collect(Collectors.joining("", "|", "")))
                .toList();
        return new RecordedResult(name, header, rows);
    }

    /** Returns the command, the table and the conditions of the measurement. */
    String toMarkdown() {
        String details = Stream.of("load average", "commit")
                .filter(field -> !field(field).equals(UNKNOWN))
                .map(field -> "; " + field + " " + field(field))
                .collect(Collectors.joining());
        String note = header.containsKey("note") ? " " + field("note") : "";
        return "```sh\n" + field("command") + "\n```\n\n" + String.join("\n", table) + "\n\n*" + field("date") + "; "
                + field("machine") + details + "." + note + "*\n";
    }

    /** Returns the cell in the row with this label and in the first column whose title starts with this prefix. */
    String cell(String row, String columnPrefix) {
        List<String> titles = cells(table.get(0));
        int column = IntStream.range(1, titles.size())
                .filter(i -> titles.get(i).startsWith(columnPrefix))
                .findFirst()
                .orElseThrow(() -> missing("column", columnPrefix));
        return table.stream()
                .map(RecordedResult::cells)
                .filter(cells -> cells.get(0).equals(row))
                .findFirst()
                .orElseThrow(() -> missing("row", row))
                .get(column);
    }

    /** Returns the unit of a row, if the table has a column for units. */
    Optional<String> unit(String row) {
        return cells(table.get(0)).contains("unit") ? Optional.of(cell(row, "unit")) : Optional.empty();
    }

    private String field(String field) {
        String value = header.get(field);
        if (value == null) {
            throw missing("header field", field);
        }
        return value;
    }

    private IllegalArgumentException missing(String kind, String label) {
        return new IllegalArgumentException("Result " + name + " has no " + kind + " '" + label + "'");
    }

    private static List<String> cells(String line) {
        return Arrays.stream(line.strip().substring(1).split("\\|"))
                .map(String::strip)
                .toList();
    }
}

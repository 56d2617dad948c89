/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.report;

import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A comparison of gossip with another system, as listed in {@code benchmarks/headlines.tsv} or
 * {@code benchmarks/highlights.tsv}.
 *
 * @param advantage the factor by which gossip is better, which is below 1 for a loss
 */
record Headline(String label, String anchor, String otherSystem, String ours, String theirs, double advantage) {
    private static final int FIELDS = 7;
    private static final Pattern QUANTITY = Pattern.compile("([\\d,]+(?:\\.\\d+)?) ?(\\S*)");
    private static final Map<String, Double> UNITS =
            Map.of("", 1.0, "/s", 1.0, "%", 1.0, "s", 1.0, "ms", 1e-3, "B", 1.0, "kB", 1e3, "MiB", 0x1p20);

    static Headline parse(String line, Function<String, RecordedResult> results) {
        String[] fields = line.split("\t", -1);
        if (fields.length != FIELDS || !fields[6].matches("higher|lower")) {
            throw new IllegalArgumentException(
                    "Expected " + FIELDS + " tab-separated fields that end with 'higher' or 'lower': " + line);
        }
        RecordedResult result = results.apply(fields[2]);
        String unit = result.unit(fields[3])
                .filter(UNITS::containsKey)
                .map(" "::concat)
                .orElse("");
        String ours = firstFigure(result.cell(fields[3], fields[4])) + unit;
        String theirs = firstFigure(result.cell(fields[3], fields[5])) + unit;
        double ratio = value(ours) / value(theirs);
        return new Headline(
                fields[0], fields[1], fields[5], ours, theirs, fields[6].equals("higher") ? ratio : 1 / ratio);
    }

    boolean isLoss() {
        return advantage < 1;
    }

    String verdict() {
        double factor = isLoss() ? 1 / advantage : advantage;
        return String.format(Locale.ROOT, factor < 10 ? "%.1f" : "%.0f", factor)
                + (isLoss() ? " times worse" : " times better");
    }

    String toMarkdownRow() {
        return "| [" + label + "](" + ReportGenerator.RUNS_PAGE.replace("docs/", "../") + "#" + anchor + ") | "
                + otherSystem + " | " + (isLoss() ? "**" + verdict() + "**" : verdict()) + " |\n";
    }

    /** Returns the row for the README, which links to the manual and shows both values. */
    String toValuesRow() {
        return "| [" + label + "](" + ReportGenerator.RUNS_PAGE + "#" + anchor + ") | " + ours + " | " + otherSystem
                + ": " + (isLoss() ? "**" + theirs + "**" : theirs) + " |\n";
    }

    private static String firstFigure(String cell) {
        return cell.split(";", 2)[0];
    }

    private static double value(String cell) {
        Matcher quantity = QUANTITY.matcher(cell);
        Double unit = quantity.matches() ? UNITS.get(quantity.group(2)) : null;
        if (unit == null) {
            throw new IllegalArgumentException(
                    "A headline needs one number with a known unit, but the cell is '" + cell + "'");
        }
        return Double.parseDouble(quantity.group(1).replace(",", "")) * unit;
    }
}

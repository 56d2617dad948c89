/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces the marked regions of the benchmark page with the recorded results, and draws the chart. */
public final class ReportGenerator {
    static final String PAGE = "docs/reference/benchmarks.md";
    static final String CHART = "docs/images/benchmarks.svg";
    static final String RESULTS = "benchmarks/results";

    private static final String HEADLINES = "benchmarks/headlines.tsv";
    private static final Pattern REGION =
            Pattern.compile("(<!-- results: ([a-z0-9-]+) -->\n).*?(<!-- end -->)", Pattern.DOTALL);

    private final Path root;

    ReportGenerator(Path root) {
        this.root = root;
    }

    /**
     * Rewrites the page and the chart. The working directory must be the root of the source tree.
     *
     * @param args none
     * @throws IOException if a file cannot be written
     */
    public static void main(String[] args) throws IOException {
        ReportGenerator generator = new ReportGenerator(Path.of(""));
        Files.writeString(Path.of(PAGE), generator.page());
        Files.writeString(Path.of(CHART), generator.chart());
    }

    String page() {
        return REGION.matcher(read(PAGE))
                .replaceAll(region -> Matcher.quoteReplacement(
                        region.group(1) + "\n" + content(region.group(2)) + "\n" + region.group(3)));
    }

    String chart() {
        return HeadlineChart.toSvg(headlines());
    }

    private String content(String name) {
        if (name.equals("headlines")) {
            return "| measurement | compared with | gossip is |\n| --- | --- | --- |\n"
                    + headlines().stream().map(Headline::toMarkdownRow).collect(Collectors.joining());
        }
        return Files.exists(root.resolve(resultFile(name)))
                ? result(name).toMarkdown()
                : "No result is recorded. To measure it, run `benchmarks/record " + name + "`.\n";
    }

    private List<Headline> headlines() {
        return read(HEADLINES)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Headline.parse(line, this::result))
                .toList();
    }

    private RecordedResult result(String name) {
        return RecordedResult.parse(name, read(resultFile(name)));
    }

    private static String resultFile(String name) {
        return RESULTS + "/" + name + ".txt";
    }

    private String read(String file) {
        try {
            return Files.readString(root.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}

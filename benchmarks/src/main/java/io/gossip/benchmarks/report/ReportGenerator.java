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

/** Replaces the marked regions of the pages with the recorded results, and draws the chart. */
public final class ReportGenerator {
    static final String RUNS_PAGE = "docs/internals/benchmark-runs.md";
    static final List<String> PAGES =
            List.of("docs/reference/benchmarks.md", RUNS_PAGE, "benchmarks/README.md", "README.md");
    static final String CHART = "docs/images/benchmarks.svg";
    static final String RESULTS = "benchmarks/results";

    private static final String HEADLINES = "benchmarks/headlines.tsv";
    private static final String HIGHLIGHTS = "benchmarks/highlights.tsv";
    private static final String OMITTED = "benchmarks/omitted.tsv";

    /** With {@code again}, a marker shows a result of the manual once more, with the columns that the manual omits. */
    private static final Pattern REGION =
            Pattern.compile("(<!-- results: ([a-z0-9-]+)(?: again)? -->\n).*?(<!-- end -->)", Pattern.DOTALL);

    private final Path root;

    ReportGenerator(Path root) {
        this.root = root;
    }

    /**
     * Rewrites the pages and the chart. The working directory must be the root of the source tree.
     *
     * @param args none
     * @throws IOException if a file cannot be written
     */
    public static void main(String[] args) throws IOException {
        ReportGenerator generator = new ReportGenerator(Path.of(""));
        for (String page : PAGES) {
            Files.writeString(Path.of(page), generator.page(page));
        }
        Files.writeString(Path.of(CHART), generator.chart());
    }

    String page(String page) {
        return REGION.matcher(read(page))
                .replaceAll(region -> Matcher.quoteReplacement(
                        region.group(1) + "\n" + content(page, region.group(2)) + "\n" + region.group(3)));
    }

    String chart() {
        return HeadlineChart.toSvg(headlines(HEADLINES));
    }

    private String content(String page, String name) {
        if (name.equals("headlines")) {
            return "| measurement | compared with | gossip is |\n| --- | --- | --- |\n"
                    + headlines(HEADLINES).stream().map(Headline::toMarkdownRow).collect(Collectors.joining());
        }
        if (name.equals("highlights")) {
            return "| measurement | gossip | compared with |\n| --- | --- | --- |\n"
                    + headlines(HIGHLIGHTS).stream().map(Headline::toValuesRow).collect(Collectors.joining());
        }
        if (!Files.exists(root.resolve(resultFile(name)))) {
            return "No result is recorded. To measure it, run `benchmarks/record " + name + "`.\n";
        }
        RecordedResult result = result(name);
        return (page.equals(RUNS_PAGE) ? result.withoutEarlierReleases().without(omitted(name)) : result).toMarkdown();
    }

    private List<String> omitted(String name) {
        String prefix = name + "\t";
        return read(OMITTED)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    private List<Headline> headlines(String file) {
        return read(file)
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

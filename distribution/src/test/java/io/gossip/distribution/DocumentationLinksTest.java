/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that every relative link of the Markdown pages leads to a file, and every anchor to a heading. */
class DocumentationLinksTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern LINK =
            Pattern.compile("]\\((?![a-z]+:)(?<file>[^)#\\s]*)(?:#(?<anchor>[^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    @Test
    void noPageHasABrokenLink() throws IOException {
        List<Path> pages;
        try (Stream<Path> top = Files.list(SourceTree.path(""));
                Stream<Path> manual = Files.walk(SourceTree.path("docs"))) {
            pages = Stream.concat(top, manual)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
        }

        assertThat(pages).hasSizeGreaterThan(30);
        assertThat(pages.stream().flatMap(page -> brokenLinks(page).stream())).isEmpty();
    }

    @Test
    void reportsMissingFilesAndAnchors(@TempDir Path directory) throws IOException {
        Path page = Files.writeString(directory.resolve("page.md"), """
                # The `GET /` route
                ## Twice
                ## Twice
                [a](#the-get--route) [b](page.md#twice-1) [c](https://example.org/#x)
                [d](missing.md) [e](#twice-2) [f](#comment)
                ```
                # Comment
                ```
                """);

        assertThat(brokenLinks(page))
                .containsExactly(page + ": ](missing.md)", page + ": ](#twice-2)", page + ": ](#comment)");
    }

    private static List<String> brokenLinks(Path page) {
        List<String> broken = new ArrayList<>();
        Matcher link = LINK.matcher(prose(page));
        while (link.find()) {
            Path target = link.group("file").isEmpty() ? page : page.resolveSibling(link.group("file"));
            String anchor = link.group("anchor");
            if (!Files.exists(target) || (anchor != null && !anchors(target).contains(anchor))) {
                broken.add(page + ": " + link.group());
            }
        }
        return broken;
    }

    /** Returns the anchors that GitHub generates for the headings of a page. */
    private static Set<String> anchors(Path page) {
        Set<String> anchors = new HashSet<>();
        Matcher heading = HEADING.matcher(prose(page));
        while (heading.find()) {
            String slug = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = slug + "-" + repeat;
            }
        }
        return anchors;
    }

    private static String prose(Path page) {
        return CODE_BLOCK.matcher(SourceTree.read(page)).replaceAll("");
    }
}

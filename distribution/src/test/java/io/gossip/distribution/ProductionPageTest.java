/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the pages, the shop's files and testing/deployment/kubernetes together, because only the release tier has a cluster. */
class ProductionPageTest {
    private static final Pattern MARKED_BLOCK = Pattern.compile("<!-- kubernetes:(\\S+) -->\\R *```");
    private static final Pattern USE_OF_A_BLOCK = Pattern.compile("(?m)^[^#\\n]*\\b(?:must|page) ([a-z-]+)");

    @Test
    void quotesOrLinksEachFileOfTheShop() throws IOException {
        String page = SourceTree.read(SourceTree.path("docs/operations/production.md"));

        try (Stream<Path> files = Files.list(SourceTree.path("deploy/shop"))) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(page).contains("deploy/shop/" + file.getFileName()));
        }
    }

    @Test
    void theKubernetesTestRunsExactlyTheMarkedBlocks() throws IOException {
        List<String> used = names(USE_OF_A_BLOCK, SourceTree.path("testing/deployment/kubernetes"))
                .toList();

        try (Stream<Path> pages = Files.list(SourceTree.path("docs/operations"))) {
            assertThat(pages.flatMap(page -> names(MARKED_BLOCK, page)))
                    .isNotEmpty()
                    .doesNotHaveDuplicates()
                    .hasSameElementsAs(used);
        }
    }

    private static Stream<String> names(Pattern pattern, Path file) {
        return pattern.matcher(SourceTree.read(file)).results().map(found -> found.group(1));
    }
}

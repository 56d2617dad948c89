/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Readers copy the page's manifests, and .ci/containers runs the files, so the two must agree in every space. */
class ProductionPageTest {
    private static final Pattern QUOTATION =
            Pattern.compile("(?ms)^<!-- example:\\.\\./deploy/shop/(\\S+) -->\\n```\\w+\\n(.*?)^```$");

    @Test
    void quotesEachFileOfTheShopWhole() throws IOException {
        Map<String, String> quoted = QUOTATION
                .matcher(SourceTree.read(SourceTree.path("docs/operations/production.md")))
                .results()
                .collect(Collectors.toMap(block -> block.group(1), block -> block.group(2)));

        try (Stream<Path> files = Files.list(SourceTree.path("deploy/shop"))) {
            assertThat(files.filter(file -> !file.endsWith("kustomization.yaml")))
                    .hasSameSizeAs(quoted.keySet())
                    .allSatisfy(file -> assertThat(quoted.get(file.getFileName().toString()))
                            .isEqualTo(SourceTree.read(file).replaceFirst("# SPDX.*\n", "")));
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the dependencies between the module's packages, by the qualified names in their sources. Every package may use
 * the API in the root package, which in turn assembles the internal ones.
 */
class ArchitectureTest {
    private static final Path ROOT = Path.of("src/main/java/io/gossip/eventbus");

    /** The internal packages. Each may use only those before it. */
    private static final List<String> LAYERS =
            List.of("vertx", "json", "snapshot", "inprocess", "publication", "metrics", "lifecycle", "service", "view");

    @Test
    void everyPackageIsApiOrAKnownLayer() throws IOException {
        List<String> expected = new ArrayList<>(List.of("", "resolver"));
        LAYERS.forEach(layer -> expected.add("internal." + layer));

        assertThat(packagesMatching("package io\\.gossip")).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void eachLayerIsUsedOnlyByLaterLayersAndTheRootPackage() throws IOException {
        for (int i = 0; i < LAYERS.size(); i++) {
            List<String> allowed = new ArrayList<>(List.of(""));
            LAYERS.subList(i, LAYERS.size()).forEach(layer -> allowed.add("internal." + layer));

            assertThat(packagesMatching("io\\.gossip\\.eventbus\\.internal\\." + LAYERS.get(i) + "\\."))
                    .as("packages that use %s", LAYERS.get(i))
                    .isNotEmpty()
                    .isSubsetOf(allowed);
        }
    }

    @Test
    void noOtherPackageUsesTheResolver() throws IOException {
        assertThat(packagesMatching("io\\.gossip\\.eventbus\\.resolver")).containsExactly("resolver");
    }

    @Test
    void onlyOnePackageUsesVertxInternalsOrReflection() throws IOException {
        String vertxInternals = "io\\.vertx[\\w.]*\\.(internal|impl)\\.";
        String reflection =
                "java\\.lang\\.(reflect|invoke)|Class\\.forName|\\.get(Declared)?(Method|Field|Constructor)s?\\(";

        assertThat(packagesMatching(vertxInternals + "|" + reflection)).containsExactly("internal.vertx");
    }

    @Test
    void onlyTheMetersAndTheRootPackageUseMicrometer() throws IOException {
        assertThat(packagesMatching("io\\.micrometer")).containsExactlyInAnyOrder("", "internal.metrics");
    }

    /** Returns the packages, relative to the root package, in which a source file matches the expression. */
    private static Set<String> packagesMatching(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        Set<String> packages = new TreeSet<>();
        try (Stream<Path> files = Files.walk(ROOT)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (pattern.matcher(Files.readString(file)).find()) {
                    packages.add(ROOT.relativize(file.getParent()).toString().replaceAll("[/\\\\]", "."));
                }
            }
        }
        return packages;
    }
}

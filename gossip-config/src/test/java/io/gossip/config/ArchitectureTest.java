/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between the packages of this module, as the imports of its sources show them. */
class ArchitectureTest {
    private static final Path SOURCES = Path.of("src/main/java");
    private static final String INTERNAL = "io.gossip.config.internal.";

    /** The released package. Its factory methods create the internal types, which implement its interface, so it is outside the layers. */
    private static final String RELEASED = "io.gossip.transport.option";

    /** Each package may use only those before it. */
    private static final List<String> LAYERS = Stream.of("text", "file", "type", "value", "key", "source", "fileparser")
            .map(name -> INTERNAL + name)
            .toList();

    private static final Pattern IMPORTED_PACKAGE = Pattern.compile("(?m)^import (?:static )?([a-z0-9.]+)\\.[A-Z]");

    @Test
    void everyPackageIsALayerOrTheReleasedPackage() throws IOException {
        assertThat(importsByPackage().keySet())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(LAYERS.stream(), Stream.of(RELEASED)).toList());
    }

    @Test
    void eachLayerUsesOnlyTheLayersBeforeIt() throws IOException {
        Map<String, Set<String>> imports = importsByPackage();
        for (int i = 0; i < LAYERS.size(); i++) {
            List<String> allowed = LAYERS.subList(0, i + 1);
            assertThat(imports.get(LAYERS.get(i)))
                    .as(LAYERS.get(i))
                    .filteredOn(name -> name.startsWith(INTERNAL))
                    .isSubsetOf(allowed);
        }
    }

    @Test
    void theReleasedPackageUsesOnlyTextAndTypes() throws IOException {
        assertThat(importsByPackage().get(RELEASED))
                .filteredOn(name -> name.startsWith(INTERNAL))
                .containsExactlyInAnyOrder(INTERNAL + "text", INTERNAL + "type");
    }

    @Test
    void noPackageUsesVertxInternalsOrReflection() throws IOException {
        assertThat(importsByPackage().values().stream().flatMap(Set::stream))
                .noneMatch(name -> name.matches("io\\.vertx.*\\.(internal|impl)\\b.*|java\\.lang\\.(reflect|invoke)"));
    }

    private static Map<String, Set<String>> importsByPackage() throws IOException {
        Map<String, Set<String>> imports = new TreeMap<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(ArchitectureTest::isSourceInAPackage).toList()) {
                String name =
                        String.valueOf(SOURCES.relativize(file).getParent()).replace(File.separatorChar, '.');
                Set<String> imported = imports.computeIfAbsent(name, first -> new TreeSet<>());
                IMPORTED_PACKAGE
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(match -> imported.add(match.group(1)));
            }
        }
        return imports;
    }

    private static boolean isSourceInAPackage(Path file) {
        return file.toString().endsWith(".java") && !file.endsWith("module-info.java");
    }
}

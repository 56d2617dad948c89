/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.SourceDependencies;
import io.gossip.testkit.SourceDependencies.Dependency;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between the packages of this module, as the imports of its sources show them. */
class ArchitectureTest {
    private static final String INTERNAL = "io.gossip.config.internal.";

    /** The released package. Its factory methods create the internal types, which implement its interface, so it is outside the layers. */
    private static final String RELEASED = "io.gossip.transport.option";

    /** Each package may use only those before it. */
    private static final List<String> LAYERS = Stream.of("text", "file", "type", "value", "key", "source", "fileparser")
            .map(name -> INTERNAL + name)
            .toList();

    @Test
    void everyPackageIsALayerOrTheReleasedPackage() {
        assertThat(importsByPackage().keySet())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(LAYERS.stream(), Stream.of(RELEASED)).toList());
    }

    @Test
    void eachLayerUsesOnlyTheLayersBeforeIt() {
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
    void theReleasedPackageUsesOnlyTextAndTypes() {
        assertThat(importsByPackage().get(RELEASED))
                .filteredOn(name -> name.startsWith(INTERNAL))
                .containsExactlyInAnyOrder(INTERNAL + "text", INTERNAL + "type");
    }

    @Test
    void noPackageUsesVertxInternalsOrReflection() {
        assertThat(importsByPackage().values().stream().flatMap(Set::stream))
                .noneMatch(name -> name.matches("io\\.vertx.*\\.(internal|impl)\\b.*|java\\.lang\\.(reflect|invoke)"));
    }

    private static Map<String, Set<String>> importsByPackage() {
        return SourceDependencies.ofCurrentModule().stream()
                .collect(Collectors.groupingBy(
                        Dependency::fromPackage, Collectors.mapping(Dependency::toPackage, Collectors.toSet())));
    }
}

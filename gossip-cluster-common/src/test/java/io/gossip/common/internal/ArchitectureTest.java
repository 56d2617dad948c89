/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.SourceDependencies;
import io.gossip.testkit.SourceDependencies.Dependency;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The rules for the dependencies between the packages of this module, and on other libraries. */
class ArchitectureTest {
    private static final String INTERNAL = "io.gossip.common.internal.";
    private static final List<Dependency> DEPENDENCIES = SourceDependencies.ofCurrentModule();

    @Test
    void keysSerializationAndStatusAreIndependent() {
        assertThat(uses(type -> type.startsWith(INTERNAL)))
                .filteredOn(use -> !use.toPackage().equals(use.fromPackage()))
                .extracting(Dependency::toPackage)
                .containsOnly(INTERNAL + "vertx");
    }

    @Test
    void onlyOnePackageUsesVertxInternals() {
        assertThat(uses(type -> type.matches("io\\.vertx\\..*\\b(internal|impl)\\..*")))
                .extracting(Dependency::fromPackage)
                .containsOnly(INTERNAL + "vertx");
    }

    /** Deserialization instantiates the application's classes, which is impossible without reflection. */
    @Test
    void onlySerializationUsesReflection() {
        assertThat(uses(type -> type.startsWith("java.lang.reflect.")))
                .extracting(Dependency::fromPackage)
                .containsOnly(INTERNAL + "serialization");
    }

    @Test
    void onlyTheMetersNeedMicrometer() {
        assertThat(uses(type -> type.startsWith("io.micrometer.")))
                .extracting(Dependency::from)
                .containsOnly(INTERNAL + "status.ClusterManagerMeters");
    }

    private static List<Dependency> uses(Predicate<String> type) {
        return DEPENDENCIES.stream()
                .filter(dependency -> type.test(dependency.to()))
                .toList();
    }
}

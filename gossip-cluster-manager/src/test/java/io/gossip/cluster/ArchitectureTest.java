/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.SourceDependencies;
import io.gossip.testkit.SourceDependencies.Dependency;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for the dependencies between the packages of this module, and on other libraries. */
class ArchitectureTest {
    private static final String ROOT = "io.gossip.cluster";
    private static final String INTERNAL = ROOT + ".internal.";
    private static final List<Dependency> DEPENDENCIES = SourceDependencies.ofCurrentModule();

    /** All packages. Each may use only those before it, which rules out cycles. */
    private static final List<String> LAYERS = Stream.concat(
                    Stream.of(
                                    "logging",
                                    "vertx",
                                    "consistent",
                                    "health",
                                    "propagation",
                                    "keyed",
                                    "eventbus",
                                    "maps.store",
                                    "maps.replication",
                                    "maps.fallback",
                                    "maps.conflict",
                                    "maps",
                                    "lifecycle")
                            .map(name -> INTERNAL + name),
                    Stream.of(ROOT))
            .toList();

    @Test
    void packagesUseOnlyLowerLayers() {
        assertThat(DEPENDENCIES).extracting(Dependency::fromPackage).hasSameElementsAs(LAYERS);
        // The maps throw MapFullException, which is API and has no dependencies of its own.
        assertThat(uses(type -> type.startsWith(ROOT + ".") && !type.equals(MapFullException.class.getName())))
                .isNotEmpty()
                .allMatch(use -> LAYERS.indexOf(use.toPackage()) <= LAYERS.indexOf(use.fromPackage()));
    }

    @Test
    void onlyOnePackageUsesVertxInternalsAndReflection() {
        assertThat(uses(type ->
                        type.matches("io\\.vertx\\..*\\b(internal|impl)\\..*|java\\.lang\\.(reflect|invoke)\\..*")))
                .extracting(Dependency::fromPackage)
                .containsOnly(INTERNAL + "vertx");
    }

    @Test
    void theKeyedBusUsesOnlyThePublicApiOfVertx() {
        assertThat(uses(type -> type.contains(".internal.vertx.")))
                .isNotEmpty()
                .noneMatch(use -> use.from().startsWith(ROOT + ".Keyed")
                        || use.fromPackage().equals(INTERNAL + "keyed"));
    }

    @Test
    void optionalLibrariesAreUsedOnlyByTheClassesThatNeedThem() {
        assertThat(uses(type -> type.startsWith("io.gossip.consistent.")))
                .extracting(Dependency::from)
                .containsOnly(INTERNAL + "consistent.RaftConsistentBackend");
        assertThat(uses(type -> type.startsWith("io.micrometer.") || type.endsWith(".ClusterManagerMeters")))
                .extracting(Dependency::from)
                .containsOnly(ROOT + ".ClusterMetrics");
        assertThat(uses(type -> type.startsWith("io.vertx.ext.")))
                .extracting(Dependency::from)
                .containsOnly(ROOT + ".ClusterHealthCheck", ROOT + ".ClusterHealthCheckProcedure");
    }

    @Test
    void theStateMachinesOfTheMapsDoNoIo() {
        assertThat(uses(type ->
                        type.matches("(io\\.(vertx|netty|gossip\\.transport)|java\\.(net|nio\\.channels))\\..*")))
                .extracting(Dependency::fromPackage)
                .contains(INTERNAL + "maps")
                .doesNotContain(INTERNAL + "maps.store", INTERNAL + "maps.replication", INTERNAL + "maps.fallback");
    }

    private static List<Dependency> uses(Predicate<String> type) {
        return DEPENDENCIES.stream()
                .filter(dependency -> type.test(dependency.to()))
                .toList();
    }
}

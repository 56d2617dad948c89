/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static io.gossip.testkit.ArchitectureChecks.packagesOf;
import static io.gossip.testkit.ArchitectureChecks.productionClasses;
import static io.gossip.testkit.ArchitectureChecks.use;
import static io.gossip.testkit.ArchitectureChecks.useVertxInternalsOrReflection;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.gossip.testkit.ConstantPool;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for the dependencies between the packages of this module, and on other libraries. */
class ArchitectureTest {
    private static final String ROOT = "io.gossip.cluster";
    private static final String INTERNAL = ROOT + ".internal.";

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

    private static final JavaClasses CLASSES = productionClasses();

    @Test
    void everyPackageIsALayer() {
        assertThat(packagesOf(CLASSES)).containsExactlyInAnyOrderElementsOf(LAYERS);
    }

    @Test
    void packagesUseOnlyLowerLayers() {
        for (int i = 0; i < LAYERS.indexOf(ROOT); i++) {
            classes()
                    .that(use(LAYERS.get(i)))
                    .should()
                    .resideInAnyPackage(LAYERS.subList(i, LAYERS.size()).toArray(String[]::new))
                    .check(CLASSES);
        }
        // The maps throw MapFullException, which is API and has no dependencies of its own.
        classes()
                .that(useClasses(ROOT + "\\.(?!MapFullException$)\\w+"))
                .should()
                .resideInAPackage(ROOT)
                .check(CLASSES);
    }

    @Test
    void onlyOnePackageUsesVertxInternalsAndReflection() {
        classes()
                .that(useVertxInternalsOrReflection())
                .should()
                .resideInAPackage(INTERNAL + "vertx")
                .check(CLASSES);
    }

    @Test
    void theKeyedBusUsesOnlyThePublicApiOfVertx() {
        classes()
                .that(use("..internal.vertx.."))
                .should()
                .haveNameNotMatching(ROOT + ".Keyed.*")
                .andShould()
                .resideOutsideOfPackage(INTERNAL + "keyed")
                .check(CLASSES);
    }

    @Test
    void optionalLibrariesAreUsedOnlyByTheClassesThatNeedThem() {
        assertThat(topLevelClassesThat(use("io.gossip.consistent..")))
                .containsOnly(INTERNAL + "consistent.RaftConsistentBackend");
        assertThat(topLevelClassesThat(use("io.micrometer..").or(useClasses(".*\\.ClusterManagerMeters"))))
                .containsOnly(ROOT + ".ClusterMetrics");
        assertThat(topLevelClassesThat(use("io.vertx.ext..")))
                .containsOnly(ROOT + ".ClusterHealthCheck", ROOT + ".ClusterHealthCheckProcedure");
    }

    @Test
    void theStateMachinesOfTheMapsDoNoIo() {
        assertThat(packagesOf(CLASSES.that(
                        use("io.vertx..", "io.netty..", "io.gossip.transport..", "java.net..", "java.nio.channels.."))))
                .contains(INTERNAL + "maps")
                .doesNotContain(INTERNAL + "maps.store", INTERNAL + "maps.replication", INTERNAL + "maps.fallback");
    }

    private static Stream<String> topLevelClassesThat(DescribedPredicate<JavaClass> predicate) {
        return CLASSES.stream().filter(predicate).map(type -> type.getName().replaceFirst("\\$.*", ""));
    }

    private static DescribedPredicate<JavaClass> useClasses(String regex) {
        return describe(
                "use " + regex, type -> ConstantPool.classesOf(type.getName()).anyMatch(name -> name.matches(regex)));
    }
}

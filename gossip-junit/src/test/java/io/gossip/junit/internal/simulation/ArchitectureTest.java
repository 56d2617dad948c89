/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.gossip.testkit.ArchitectureChecks.productionClasses;
import static io.gossip.testkit.ArchitectureChecks.use;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the layers: the kernel, then the adapters for Vert.x, then the simulation and the extension. */
@Tag("slow")
class ArchitectureTest {
    private static final JavaClasses CLASSES = productionClasses();

    @Test
    void theKernelKnowsNeitherVertxNorTheProduct() {
        assertThat(CLASSES.stream().filter(type -> type.getPackageName().endsWith(".kernel")))
                .isNotEmpty()
                .noneMatch(use(
                        "io.vertx..",
                        "io.netty..",
                        "io.gossip.transport..",
                        "io.gossip.junit",
                        "..junit.internal.extension",
                        "..junit.internal.simulation",
                        "..junit.internal.vertx"));
    }

    @Test
    void onlyOnePackageUsesNettyVertxInternalsAndReflection() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.gossip.junit.internal.vertx")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty..", "io.vertx..internal..", "io.vertx..impl..")
                .check(CLASSES);
        // The interfaces of JUnit name the test method and its parameters.
        noClasses()
                .that()
                .resideOutsideOfPackage("io.gossip.junit.internal.vertx")
                .and()
                .doNotHaveSimpleName("ClusterExtension")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.lang.reflect..")
                .check(CLASSES);
    }
}

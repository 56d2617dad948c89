/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.gossip.testkit.ArchitectureChecks.productionClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between the packages of this module. */
@Tag("slow")
class ArchitectureTest {
    private static final String ROOT = "io.gossip.messaging";

    private static final JavaClasses ALL = productionClasses();

    @Test
    void subpackagesDoNotDependOnRootPackage() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".*..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT)
                .check(ALL);
    }

    @Test
    void wireFormatDoesNotDependOnOtherInternalPackages() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + "..frame")
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT + ".internal..").and(resideOutsideOfPackage("..frame")))
                .check(ALL);
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(ALL);
    }

    @Test
    void vertxInternalsAndReflectionAreConfinedToOnePackage() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".internal.vertx")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.vertx..internal..", "io.vertx..impl..", "io.netty..", "java.lang.reflect..")
                .check(ALL);
    }
}

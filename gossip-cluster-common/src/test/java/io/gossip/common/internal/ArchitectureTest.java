/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static io.gossip.testkit.ArchitectureChecks.judgesOfKeyArrival;
import static io.gossip.testkit.ArchitectureChecks.ownersOfNodeLocals;
import static io.gossip.testkit.ArchitectureChecks.packagesOf;
import static io.gossip.testkit.ArchitectureChecks.productionClasses;
import static io.gossip.testkit.ArchitectureChecks.use;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules for the dependencies between the packages of this module, and on other libraries. */
@Tag("slow")
class ArchitectureTest {
    private static final String INTERNAL = "io.gossip.common.internal.";
    private static final JavaClasses CLASSES = productionClasses();

    @Test
    void keysSerializationAndStatusAreIndependent() {
        assertThat(packagesOf(CLASSES))
                .filteredOn(name -> name.startsWith(INTERNAL))
                .filteredOn(name -> CLASSES.stream().anyMatch(use(name).and(resideOutsideOfPackage(name))))
                .as("internal packages that another package uses")
                .containsOnly(INTERNAL + "vertx");
    }

    @Test
    void theMemberTableTellsWhetherKeysHaveArrived() {
        assertThat(judgesOfKeyArrival(CLASSES)).isEmpty();
    }

    /** What another module needs belongs in one of the two ports. */
    @Test
    void onlyTheListedClassesKeepStateOnANode() {
        assertThat(ownersOfNodeLocals(CLASSES)).containsOnly("Ports", "Sources", "UnreadableSessions");
    }

    @Test
    void onlyOnePackageUsesVertxInternals() {
        classes()
                .that(use("io.vertx..internal..", "io.vertx..impl.."))
                .should()
                .resideInAPackage(INTERNAL + "vertx")
                .check(CLASSES);
    }

    /** Deserialization instantiates the application's classes, which is impossible without reflection. */
    @Test
    void onlySerializationUsesReflection() {
        classes()
                .that(use("java.lang.reflect.."))
                .should()
                .resideInAPackage(INTERNAL + "serialization")
                .check(CLASSES);
    }

    @Test
    void onlyTheMetersNeedMicrometer() {
        classes()
                .that(use("io.micrometer.."))
                .should()
                .haveNameMatching(INTERNAL + "status.(ClusterManagerMeters|MeterClaim)(\\$.*)?")
                .check(CLASSES);
    }
}

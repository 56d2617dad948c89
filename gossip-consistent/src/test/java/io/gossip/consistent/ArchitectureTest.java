/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.gossip.testkit.ArchitectureChecks.judgesOfKeyArrival;
import static io.gossip.testkit.ArchitectureChecks.ownersOfNodeLocals;
import static io.gossip.testkit.ArchitectureChecks.productionClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ArchitectureTest {
    private static final String ROOT = "io.gossip.consistent";
    private static final String INTERNAL = ROOT + ".internal";
    private static final JavaClasses CLASSES = productionClasses();

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.gossip.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void theMemberTableTellsWhetherKeysHaveArrived() {
        assertThat(judgesOfKeyArrival(CLASSES)).isEmpty();
    }

    /** What another module needs belongs in one of the two ports. */
    @Test
    void onlyTheListedClassesKeepStateOnANode() {
        assertThat(ownersOfNodeLocals(CLASSES)).containsOnly("ConsistentData");
    }

    @Test
    void internalPackagesDoNotDependOnTheApi() {
        noClasses()
                .that()
                .resideInAPackage(INTERNAL + "..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT)
                .check(CLASSES);
    }

    @Test
    void stateMachineDependsOnNeitherRaftNorOtherPackages() {
        noClasses()
                .that()
                .resideInAPackage(INTERNAL + ".state")
                .should()
                .dependOnClassesThat(resideInAPackage("io.gossip..").and(not(resideInAPackage(INTERNAL + ".state"))))
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage("io.microraft..")
                .check(CLASSES);
    }

    @Test
    void messagesDependOnlyOnTheStateMachineAndTheRaftAdapter() {
        noClasses()
                .that()
                .resideInAPackage(INTERNAL + ".message")
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT + "..")
                        .and(not(resideInAnyPackage(
                                INTERNAL + ".message", INTERNAL + ".state", INTERNAL + ".microraft"))))
                .check(CLASSES);
    }

    @Test
    void protocolCodeHasNoClockThreadOrNetworkOfItsOwn() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT, INTERNAL + ".node", INTERNAL + ".vertx")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        INTERNAL + ".node",
                        INTERNAL + ".vertx",
                        "io.vertx..",
                        "io.netty..",
                        "java.net..",
                        "java.nio.channels..")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(CLASSES);
    }

    @Test
    void onlyOnePackageUsesVertxInternalsOrReflection() {
        noClasses()
                .that()
                .resideOutsideOfPackage(INTERNAL + ".vertx")
                .and()
                .doNotHaveSimpleName("LogGapWorkaround") // reads one private field of MicroRaft
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.vertx..internal..", "io.vertx..impl..", "io.netty..", "java.lang.reflect..")
                .check(CLASSES);
    }

    @Test
    void onlyOnePackageUsesMicroRaftInternals() {
        noClasses()
                .that()
                .resideOutsideOfPackage(INTERNAL + ".microraft")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.microraft..impl..")
                .check(CLASSES);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final String ROOT = "io.gossip.consistent";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT);

    @Test
    void stateKnowsNothingAndMessagesKnowTheState() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".state")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT, ROOT + ".message", ROOT + ".group", "io.microraft..")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".message")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT, ROOT + ".group")
                .check(CLASSES);
    }

    @Test
    void whatDecidesHasNoClockThreadOrNetworkOfItsOwn() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".state", ROOT + ".message", ROOT + ".group", ROOT + ".internal..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT, "io.vertx..", "io.netty..", "java.net..", "java.nio.channels..")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(CLASSES);
    }
}

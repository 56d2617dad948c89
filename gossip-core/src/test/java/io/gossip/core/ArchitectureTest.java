/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between the packages of this module, and that the module opens no sockets. */
@Tag("slow")
class ArchitectureTest {
    private static final String ROOT = "io.gossip.core.";

    /** The parts of the engine. They may also use its public value types, such as the configuration and the effects. */
    private static final Set<String> ENGINE_PARTS = Set.of(
            "internal.effects",
            "internal.table",
            "internal.membership",
            "internal.signedstate",
            "internal.dissemination");

    /** A package may use those of its own tier and of earlier tiers, but not in a cycle. */
    private static final List<Set<String>> TIERS = List.of(
            // The replicated state and its reconciliation
            Set.of(
                    "internal.text",
                    "internal.hash",
                    "internal.memory",
                    "identity",
                    "internal.controlkeys",
                    "state",
                    "internal.keys",
                    "event",
                    "reconcile",
                    "internal.message"),
            // Algorithms and formats that know no engine
            Set.of(
                    "internal.admission",
                    "internal.selection",
                    "internal.ownership",
                    "signature",
                    "internal.heartbeat",
                    "detection",
                    "internal.detection",
                    "internal.encoding",
                    "wire",
                    "internal.wire"),
            ENGINE_PARTS,
            Set.of("engine"));

    /** Addresses are values; everything else in java.net opens something. */
    private static final Set<String> NETWORK_VALUES = Set.of(
            "java.net.InetAddress",
            "java.net.Inet4Address",
            "java.net.Inet6Address",
            "java.net.InetSocketAddress",
            "java.net.SocketAddress",
            "java.net.UnknownHostException",
            "java.net.URI",
            "java.net.URISyntaxException");

    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.gossip.core");

    @Test
    void usesOnlyTheJdkJspecifyAndZstd() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", "io.airlift.compress.zstd..", "io.gossip.core..")
                .check(CORE);
    }

    @Test
    void opensNoSocketsAndNoChannels() {
        noClasses()
                .should()
                .dependOnClassesThat(describe("open sockets or channels", ArchitectureTest::opensSocketsOrChannels))
                .check(CORE);
    }

    @Test
    void packagesUseNoLaterTier() {
        assertThat(CORE.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream()))
                .filteredOn(use -> use.getTargetClass().getPackageName().startsWith(ROOT) && !isExempt(use))
                .isNotEmpty()
                .allMatch(use -> tierOf(use.getOriginClass()) >= tierOf(use.getTargetClass()));
    }

    @Test
    void theMemberTableDoesNotJudgeFromVersionsWhetherKeysHaveArrived() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + "internal.table")
                .should()
                .callMethodWhere(describe(
                        "reads the last GC version", call -> call.getName().equals("lastGcVersion")))
                .check(CORE);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching(ROOT + "(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        describe("engine parts", ArchitectureTest::isEnginePart),
                        describe("engine values", ArchitectureTest::isEngineValue))
                .check(CORE);
    }

    private static int tierOf(JavaClass type) {
        return IntStream.range(0, TIERS.size())
                .filter(tier -> TIERS.get(tier).contains(packageOf(type)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(type.getName() + " is in no tier"));
    }

    private static boolean isExempt(Dependency use) {
        return isEnginePart(use.getOriginClass()) && isEngineValue(use.getTargetClass());
    }

    private static boolean isEnginePart(JavaClass type) {
        return ENGINE_PARTS.contains(packageOf(type));
    }

    private static boolean isEngineValue(JavaClass type) {
        return packageOf(type).equals("engine")
                && type.getModifiers().contains(JavaModifier.PUBLIC)
                && !type.getSimpleName().equals("Gossiper");
    }

    private static String packageOf(JavaClass type) {
        return type.getPackageName().replace(ROOT, "");
    }

    private static boolean opensSocketsOrChannels(JavaClass used) {
        String packageName = used.getPackageName();
        if (packageName.startsWith("java.nio.channels")) return true;
        return packageName.startsWith("java.net") && !NETWORK_VALUES.contains(used.getName());
    }
}

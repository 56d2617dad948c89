/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the dependencies between the packages of this module, and that the module opens no sockets. */
class ArchitectureTest {
    /** All packages of the module. Each may depend only on those before it, so there are no cycles. */
    private static final List<String> LAYERS = List.of(
            "identity",
            "internal.controlkeys",
            "state",
            "event",
            "reconcile",
            "selection",
            "ownership",
            "admission",
            "message",
            "internal.encoding",
            "internal.compression",
            "wire",
            "signature",
            "internal.slots",
            "internal.heartbeat",
            "detection",
            "internal.effects",
            "internal.membership",
            "internal.admission",
            "internal.memberliveness",
            "internal.signedstate",
            "internal.negotiation",
            "internal.protocolv2",
            "internal.sending",
            "internal.eagerpush",
            "internal.receipts",
            "internal.catchup",
            "internal.statelimit",
            "engine",
            "internal.table");

    /** The parts of the engine. They may also use its public value types, such as the configuration and the effects. */
    private static final List<String> ENGINE_PARTS =
            LAYERS.subList(LAYERS.indexOf("internal.effects"), LAYERS.indexOf("engine"));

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
                .resideInAnyPackage("java..", "org.jspecify..", "com.github.luben.zstd..", "io.gossip.core..")
                .check(CORE);
    }

    @Test
    void opensNoSocketsAndNoChannels() {
        noClasses()
                .should()
                .dependOnClassesThat(describe("open sockets or channels", ArchitectureTest::opensSocketsOrChannels))
                .check(CORE);
    }

    @ParameterizedTest
    @MethodSource("layers")
    void dependsOnlyOnLowerLayers(String layer) {
        noClasses()
                .that()
                .resideInAPackage(packageOf(layer))
                .should()
                .dependOnClassesThat(describe("come after " + layer, used -> comesAfter(layer, used)))
                .check(CORE);
    }

    @Test
    void assignsEveryPackageToALayer() {
        classes()
                .that()
                .resideOutsideOfPackage("io.gossip.core")
                .should()
                .resideInAnyPackage(
                        LAYERS.stream().map(ArchitectureTest::packageOf).toArray(String[]::new))
                .check(CORE);
    }

    private static List<String> layers() {
        return LAYERS;
    }

    private static boolean comesAfter(String layer, JavaClass used) {
        boolean isEngineValueType = used.getPackageName().equals("io.gossip.core.engine")
                && used.getModifiers().contains(JavaModifier.PUBLIC)
                && !used.getSimpleName().equals("Gossiper");
        return !(isEngineValueType && ENGINE_PARTS.contains(layer))
                && LAYERS.subList(LAYERS.indexOf(layer) + 1, LAYERS.size()).stream()
                        .anyMatch(after -> resideInAPackage(packageOf(after)).test(used));
    }

    private static String packageOf(String layer) {
        return "io.gossip.core." + layer;
    }

    private static boolean opensSocketsOrChannels(JavaClass used) {
        String packageName = used.getPackageName();
        if (packageName.startsWith("java.nio.channels")) return true;
        return packageName.startsWith("java.net") && !NETWORK_VALUES.contains(used.getName());
    }
}

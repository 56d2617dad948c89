/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.gossip.testkit.ArchitectureChecks.packagesOf;
import static io.gossip.testkit.ArchitectureChecks.productionClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Enforces the layering of the packages and the extent of the public API. */
@Tag("slow")
class ArchitectureTest {
    private static final String ROOT = "io.gossip.web";

    /** The internal packages. Each may use only those before it, and the root package assembles them. */
    private static final List<String> LAYERS = List.of(
            "settings",
            "diagnosis",
            "routing",
            "rendering",
            "cluster",
            "sse",
            "dashboard",
            "api",
            "compare",
            "openapi",
            "monitoring",
            "security");

    /** The package above the root, which uses the API as an application does. */
    private static final String ADMIN = packageOf("admin");

    /** The tables behind the options, which use the API's types. */
    private static final String OPTION = packageOf("option");

    private static final JavaClasses WEB = productionClasses();

    @Test
    void everyPackageIsAKnownLayer() {
        Set<String> packages = packagesOf(WEB).stream()
                .filter(name -> !name.equals(ROOT) && !name.equals(ADMIN) && !name.equals(OPTION))
                .collect(Collectors.toSet());

        assertThat(packages)
                .containsExactlyInAnyOrderElementsOf(
                        LAYERS.stream().map(ArchitectureTest::packageOf).toList());
    }

    @ParameterizedTest
    @MethodSource("layers")
    void dependsOnlyOnLowerLayers(String layer) {
        String[] after = LAYERS.subList(LAYERS.indexOf(layer) + 1, LAYERS.size()).stream()
                .map(ArchitectureTest::packageOf)
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(packageOf(layer))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT, OPTION)
                .orShould()
                .dependOnClassesThat()
                .resideInAnyPackage(after)
                .check(WEB);
    }

    @Test
    void nothingDependsOnTheAdminServer() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ADMIN)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ADMIN)
                .check(WEB);
    }

    @Test
    void exposesOnlyTheIntendedApi() {
        Set<String> offered = WEB.stream()
                .filter(type -> type.getPackageName().equals(ROOT))
                .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                .map(JavaClass::getSimpleName)
                .collect(Collectors.toSet());

        assertThat(offered)
                .containsExactlyInAnyOrder(
                        "AccessToken",
                        "GossipRouter",
                        "GossipServer",
                        "GossipServerOptions",
                        "GossipWebOptions",
                        "GossipWebVerticle",
                        "TokenRole",
                        "WebAccess",
                        "WebSecurityOptions");
    }

    @Test
    void passesNoFailureToTheHandlersOfTheApplication() {
        assertThat(WEB.stream().flatMap(type -> type.getAccessesFromSelf().stream()))
                .filteredOn(access -> access.getTargetOwner().isEquivalentTo(RoutingContext.class))
                .isNotEmpty()
                .as("use FailureResponder")
                .noneMatch(access -> access.getName().equals("fail"));
    }

    @Test
    void usesNoVertxInternalsAndNoReflection() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.vertx..internal..", "io.vertx..impl..", "java.lang.reflect..")
                .check(WEB);
    }

    private static List<String> layers() {
        return LAYERS;
    }

    private static String packageOf(String layer) {
        return ROOT + ".internal." + layer;
    }
}

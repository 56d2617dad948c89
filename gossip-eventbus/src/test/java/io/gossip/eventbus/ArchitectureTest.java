/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.gossip.testkit.ArchitectureChecks.judgesOfKeyArrival;
import static io.gossip.testkit.ArchitectureChecks.packagesOf;
import static io.gossip.testkit.ArchitectureChecks.productionClasses;
import static io.gossip.testkit.ArchitectureChecks.use;
import static io.gossip.testkit.ArchitectureChecks.useVertxInternalsOrReflection;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.gossip.testkit.ConstantPool;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the module's layers. The root package holds the whole API, from its values to the verticle that assembles everything, so its
 * classes are placed one by one.
 */
@Tag("slow")
class ArchitectureTest {
    private static final String ROOT = "io.gossip.eventbus";
    private static final String INTERNAL = ROOT + ".internal.";

    /** The layers from the bottom up, by names that are relative to the root package. Each may use only those before it. */
    private static final List<Set<String>> LAYERS = List.of(
            Set.of("internal.vertx"),
            Set.of("internal.snapshot"),
            Set.of(
                    "BusPicture",
                    "HttpAddress",
                    "KeyEvent",
                    "OfferOptions",
                    "Readiness",
                    "Registration",
                    "WriteCondition"),
            Set.of("internal.json"),
            Set.of("ClusterPublication", "KeysPublication", "MembersPublication"),
            Set.of("ServiceInfo", "ServiceOffer", "ServiceProvider", "Offer"),
            Set.of("KeyList", "MemberList", "MemberSummary", "NodeStatus", "WriteReply"),
            Set.of("MemberPicture"),
            Set.of("internal.index"),
            Set.of("ClusterPicture", "internal.picture"),
            Set.of("ReadyPublication"),
            Set.of("GossipCodecs", "GossipService"),
            Set.of("internal.inprocess"),
            Set.of("ClusterView", "GossipOptions"),
            Set.of("internal.publication"),
            Set.of("internal.lifecycle"),
            Set.of("internal.discovery"),
            Set.of("internal.metrics"),
            Set.of("internal.service"),
            Set.of("internal.view"),
            Set.of("internal.client"),
            Set.of("GossipHealthCheck", "GossipVerticle", "ServiceRegistry"),
            Set.of("resolver"));

    private static final JavaClasses CLASSES = productionClasses();

    @Test
    void everyPackageAndApiClassHasOneLayer() {
        assertThat(LAYERS.stream().flatMap(Set::stream))
                .containsExactlyInAnyOrderElementsOf(
                        types().map(ArchitectureTest::placeOf).collect(Collectors.toSet()));
    }

    /** These pass the versions on, except for the watcher, whose handler can outlive the engine. */
    @Test
    void theMemberTableTellsWhetherKeysHaveArrived() {
        assertThat(judgesOfKeyArrival(CLASSES))
                .containsOnly(
                        "MemberPicture",
                        "SnapshotJsonWriter",
                        "ClusterChangePublisher",
                        "SnapshotDiffCalculator",
                        "Difference",
                        "KeyPrefixWatcher");
    }

    @Test
    void nothingUsesAHigherLayerExceptAnApiInterfaceThatCreatesItsImplementation() {
        assertThat(types().flatMap(user -> usedBy(user)
                        .filter(used -> layerOf(used) > layerOf(user) && !isImplementation(used, user))
                        .map(used -> user.getName() + " uses " + used.getName())))
                .isEmpty();
    }

    /** Such a call would reach a higher layer through the interface. */
    @Test
    void nothingBelowAnImplementationCallsTheFactoryOfItsInterface() {
        assertThat(types().flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .filter(call -> isStatic(call)
                                && CLASSES.contain(call.getTargetOwner().getName()))
                        .filter(call -> usedBy(call.getTargetOwner())
                                .filter(used -> isImplementation(used, call.getTargetOwner()))
                                .anyMatch(used -> layerOf(used) > layerOf(call.getOriginOwner())))
                        .map(JavaMethodCall::getDescription))
                .isEmpty();
    }

    @Test
    void onlyOnePackageUsesVertxInternalsOrReflection() {
        classes()
                .that(useVertxInternalsOrReflection())
                .should()
                .resideInAPackage(INTERNAL + "vertx")
                .check(CLASSES);
        noClasses()
                .that()
                .resideOutsideOfPackage(INTERNAL + "vertx")
                .should()
                .accessTargetWhere(describe(
                        "the target is Class.forName",
                        access -> access.getTargetOwner().isEquivalentTo(Class.class)
                                && access.getName().equals("forName")))
                .check(CLASSES);
    }

    @Test
    void onlyTheMetersAndTheRootPackageUseMicrometer() {
        assertThat(packagesOf(CLASSES.that(use("io.micrometer.."))))
                .containsExactlyInAnyOrder(ROOT, INTERNAL + "metrics");
    }

    private static Stream<JavaClass> types() {
        return CLASSES.stream().filter(type -> !type.getName().endsWith("-info"));
    }

    /** Includes the owners of inlined constants. */
    private static Stream<JavaClass> usedBy(JavaClass user) {
        return ConstantPool.classesOf(user.getName())
                .distinct()
                .filter(CLASSES::contain)
                .map(CLASSES::get);
    }

    private static boolean isImplementation(JavaClass type, JavaClass api) {
        return api.getPackageName().equals(ROOT) && type.getRawInterfaces().contains(api);
    }

    private static boolean isStatic(JavaMethodCall call) {
        return call.getTarget()
                .resolveMember()
                .filter(method -> method.getModifiers().contains(JavaModifier.STATIC))
                .isPresent();
    }

    /** Returns the top-level class for a class of the root package, and otherwise its package. */
    private static String placeOf(JavaClass type) {
        String name = type.getPackageName().equals(ROOT) ? type.getName() : type.getPackageName();
        return name.substring(ROOT.length() + 1).replaceFirst("\\$.*", "");
    }

    private static int layerOf(JavaClass type) {
        String place = placeOf(type);
        return IntStream.range(0, LAYERS.size())
                .filter(layer -> LAYERS.get(layer).contains(place))
                .findFirst()
                .orElseThrow(() -> new AssertionError(place + " has no layer"));
    }
}

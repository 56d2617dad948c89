/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.PackageMatchers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.gossip.testkit.ConstantPool;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for the dependencies between the packages of this module, and on other libraries. */
class ArchitectureTest {
    private static final String INTERNAL = "io.gossip.common.internal.";
    private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes");

    @Test
    void keysSerializationAndStatusAreIndependent() {
        assertThat(packagesOf(CLASSES))
                .filteredOn(name -> name.startsWith(INTERNAL))
                .filteredOn(name -> CLASSES.stream().anyMatch(use(name).and(resideOutsideOfPackage(name))))
                .as("internal packages that another package uses")
                .containsOnly(INTERNAL + "vertx");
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
                .haveNameMatching(INTERNAL + "status.ClusterManagerMeters(\\$.*)?")
                .check(CLASSES);
    }

    private static Set<String> packagesOf(JavaClasses types) {
        return types.stream().map(JavaClass::getPackageName).collect(Collectors.toSet());
    }

    /** Matches the classes that depend on one of the packages, even if only through an inlined constant. */
    private static DescribedPredicate<JavaClass> use(String... packages) {
        return describe(
                "use " + List.of(packages),
                type -> Stream.concat(
                                type.getDirectDependenciesFromSelf().stream()
                                        .map(dependency ->
                                                dependency.getTargetClass().getPackageName()),
                                ConstantPool.packagesOf(type.getName()))
                        .anyMatch(PackageMatchers.of(packages)));
    }
}

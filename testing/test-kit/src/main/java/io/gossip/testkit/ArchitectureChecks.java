/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.PackageMatchers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Building blocks for the architecture tests. A module that uses them declares its own test dependency on ArchUnit. */
public final class ArchitectureChecks {
    private ArchitectureChecks() {}

    /** Imports the production classes of the module under test, whose directory must be the working directory. */
    public static JavaClasses productionClasses() {
        return new ClassFileImporter().importPath("target/classes");
    }

    /** Returns the names of the packages that contain the classes. */
    public static Set<String> packagesOf(JavaClasses types) {
        return types.stream().map(JavaClass::getPackageName).collect(Collectors.toSet());
    }

    /** Matches the classes that depend on one of the packages, even if only through an inlined constant. */
    public static DescribedPredicate<JavaClass> use(String... packages) {
        return describe(
                "use " + List.of(packages),
                type -> Stream.concat(
                                type.getDirectDependenciesFromSelf().stream()
                                        .map(dependency ->
                                                dependency.getTargetClass().getPackageName()),
                                ConstantPool.packagesOf(type.getName()))
                        .anyMatch(PackageMatchers.of(packages)));
    }

    /** Matches the classes that {@link #use} the internal packages of Vert.x, reflection or method handles. */
    public static DescribedPredicate<JavaClass> useVertxInternalsOrReflection() {
        return use("io.vertx..internal..", "io.vertx..impl..", "java.lang.reflect..", "java.lang.invoke..");
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.PackageMatchers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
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

    /**
     * Checks that the tiers list exactly the packages of a module, that no package uses a later tier, and that there are no
     * cycles. An inlined constant counts as a use.
     *
     * @param tiers the names of the packages relative to {@code root}, which itself has the empty name
     * @param isExempt whether a package, by its relative name, may use a top-level class regardless of these rules
     * @throws AssertionError if a rule is broken, or there are no classes
     */
    public static void checkTiers(
            JavaClasses types, String root, List<Set<String>> tiers, BiPredicate<String, String> isExempt) {
        checkTiers(types, root, tiers, name -> relativePackage(name, root), isExempt);
    }

    /**
     * Like {@link #checkTiers}, but the tiers list each top-level class of the root package by its simple name. So an internal package
     * can lie above the values that it takes, and below the class that creates it. Nothing is exempt.
     */
    public static void checkTiersWithApi(JavaClasses types, String root, List<Set<String>> tiers) {
        UnaryOperator<String> placeOf = name -> relativePackage(name, root).isEmpty()
                ? name.substring(root.length() + 1).replaceFirst("\\$.*", "")
                : relativePackage(name, root);
        JavaClasses code = types.that(
                describe("are not package-info", type -> !type.getName().endsWith("-info")));
        checkTiers(code, root, tiers, placeOf, (user, used) -> false);
    }

    private static void checkTiers(
            JavaClasses types,
            String root,
            List<Set<String>> tiers,
            UnaryOperator<String> placeOf,
            BiPredicate<String, String> isExempt) {
        if (types.isEmpty()) {
            throw new AssertionError("there are no classes to check in " + root);
        }
        Map<String, Integer> tierOf = new HashMap<>();
        for (int tier = 0; tier < tiers.size(); tier++) {
            for (String name : tiers.get(tier)) {
                if (tierOf.put(name, tier) != null) {
                    throw new AssertionError("'" + name + "' is in more than one tier");
                }
            }
        }
        Map<String, Set<String>> uses = new TreeMap<>();
        for (JavaClass type : types) {
            String user = placeOf.apply(type.getName());
            Set<String> used = uses.computeIfAbsent(user, absent -> new TreeSet<>());
            ConstantPool.classesOf(type.getName())
                    .filter(name -> types.contain(name) && !isExempt.test(user, name))
                    .forEach(name -> used.add(placeOf.apply(name)));
            used.remove(user);
        }
        if (!uses.keySet().equals(tierOf.keySet())) {
            throw new AssertionError("the tiers " + tiers + " must list exactly the packages " + uses.keySet());
        }
        uses.forEach((user, used) -> {
            if (used.stream().anyMatch(name -> tierOf.getOrDefault(name, 0) > tierOf.getOrDefault(user, 0))) {
                throw new AssertionError("'" + user + "' uses a package of a later tier, one of " + used);
            }
        });
        while (!uses.isEmpty()) {
            if (!uses.values().removeIf(used -> Collections.disjoint(used, uses.keySet()))) {
                throw new AssertionError("there is a cycle among the packages " + uses);
            }
        }
    }

    /** Returns the simple names of the classes that keep state on a node, and checks that none of them shares its key. */
    public static Set<String> ownersOfNodeLocals(JavaClasses types) {
        Set<String> owners = new TreeSet<>();
        types.stream()
                .flatMap(type -> type.getMembers().stream())
                .filter(member -> member.getAllInvolvedRawTypes().stream()
                        .anyMatch(type -> type.getSimpleName().equals("NodeLocal")))
                .forEach(member -> {
                    if (!member.getModifiers().contains(JavaModifier.PRIVATE)) {
                        throw new AssertionError(member.getFullName() + " must be private");
                    }
                    owners.add(member.getOwner().getSimpleName());
                });
        return owners;
    }

    /**
     * Returns the simple names of the classes that could judge for themselves whether a member's keys have arrived, because they read
     * the last GC version or the scanned version of a copy, or ask the engine instead of the member table.
     */
    public static Set<String> judgesOfKeyArrival(JavaClasses types) {
        return types.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(
                        access -> access.getTarget()
                                .getFullName()
                                .matches(
                                        ".*\\.(lastGcVersion|scannedVersion|Gossiper\\.is(Refilling|Unanswered|InTransit))\\(.*"))
                .map(access -> access.getOriginOwner().getSimpleName())
                .collect(Collectors.toSet());
    }

    private static String relativePackage(String className, String root) {
        return className.substring(root.length(), className.lastIndexOf('.')).replaceFirst("^\\.", "");
    }
}

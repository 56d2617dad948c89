/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.run.Fields;
import io.gossip.junit.internal.simulation.Member;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Counts what a simulated process retains: the objects of each class, and the entries of the collections in each field. It follows the
 * references from its threads, timers and sockets, because the real heap also holds the simulation and its history.
 *
 * <p>It does not see static fields or the length of primitive arrays, and enters objects of the JDK only if they are containers.
 */
final class Census {
    static final String SOCKETS = "VirtualProcess.channels";
    static final String TIMERS = "ScheduledFutureTask";

    /** The world around a process, and the pools, resolvers and loggers that all processes share. */
    private static final Pattern OUTSIDE = Pattern.compile(
            "io\\.gossip\\.(explorer|junit\\.internal\\.(kernel|disk|simulation))"
                    + "|io\\.netty\\.(buffer|resolver\\.DefaultAddressResolverGroup|util\\.Recycler)|org\\.slf4j|ch\\.qos");

    private record Reference(String field, Object target) {}

    private final Map<String, Integer> bounds;
    private final Map<String, Long> counts = new TreeMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Queue<Reference> queue = new ArrayDeque<>();
    private final Map<Class<?>, List<Field>> fields = new HashMap<>();

    private Census(Map<String, Integer> bounds) {
        this.bounds = bounds;
    }

    /** @param bounds the fields whose tables are not counted, but must have at most that many entries */
    static Map<String, Long> of(Member member, Map<String, Integer> bounds) {
        Census census = new Census(bounds);
        census.reach("", Fields.get(member, "process"));
        census.reach("", member.vertx());
        while (!census.queue.isEmpty()) {
            census.visit(census.queue.remove());
        }
        return census.counts;
    }

    private void reach(String field, @Nullable Object target) {
        if (target != null && !(target instanceof Thread) && seen.add(target)) {
            queue.add(new Reference(field, target));
        }
    }

    private void visit(Reference reference) {
        Object target = reference.target();
        if (OUTSIDE.matcher(target.getClass().getName()).lookingAt()) {
            return;
        }
        List<?> entries = entries(target).stream().filter(Objects::nonNull).toList();
        Integer bound = bounds.get(reference.field());
        if (bound != null) {
            assertThat(entries.size()).as(reference.field()).isLessThanOrEqualTo(bound);
            return;
        }
        int dependents = target instanceof CompletableFuture<?> future ? future.getNumberOfDependents() : 0;
        counts.merge(reference.field(), (long) entries.size() + dependents, Long::sum);
        entries.forEach(entry -> reach(reference.field(), entry));
        if (target instanceof Map<?, ?> map && !entries.isEmpty()) {
            map.values().forEach(value -> reach(reference.field(), value));
        }
        if (!isOfJdk(target.getClass()) && !target.getClass().isArray()) {
            counts.merge(name(target.getClass()), 1L, Long::sum);
        }
        for (Field field : fields.computeIfAbsent(target.getClass(), Census::references)) {
            try {
                reach(name(field.getDeclaringClass()) + "." + field.getName(), field.get(target));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static Collection<?> entries(Object target) {
        switch (target) {
            case Object[] array -> {
                return Arrays.asList(array);
            }
            case Optional<?> optional -> {
                return optional.stream().toList();
            }
            case AtomicReference<?> atomic -> {
                return Collections.singleton(atomic.get());
            }
            default -> {}
        }
        Class<?> base = target.getClass();
        while (!isOfJdk(base)) {
            base = base.getSuperclass();
        }
        if (base == Object.class || Modifier.isAbstract(base.getModifiers())) {
            return List.of(); // its fields lead to its entries
        }
        return target instanceof Map<?, ?> map ? map.keySet() : target instanceof Collection<?> all ? all : List.of();
    }

    private static List<Field> references(Class<?> type) {
        List<Field> found = new ArrayList<>();
        for (Class<?> owner = type; !isOfJdk(owner); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (!field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    found.add(field);
                }
            }
        }
        return found;
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    private static String name(Class<?> type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * A member's right to register a group of meters. The members of a cluster use the same names and tags, so a registry can hold
 * the meters of only one of them. A composite registry shares its meters with the registries that it contains.
 *
 * <p>A claim is <i>implicit</i> if the application has not passed the registry. It then gives way to an explicit claim, whichever
 * comes first.
 *
 * <p><b>Threads:</b> hold {@link #LOCK} while you take a claim and register its meters, and while you release it and remove them.
 */
public final class MeterClaim {
    public static final Object LOCK = new Object();

    /** Weak, so that a member that is never stopped can still be garbage-collected. */
    private static final Set<MeterClaim> TAKEN = Collections.newSetFromMap(new WeakHashMap<>());

    private final MeterRegistry registry;
    private final String name;
    private final Tags tags;
    private final boolean isImplicit;
    private final Runnable giveWay;

    /**
     * Creates a claim, which its owner must keep in a field.
     *
     * @param name a meter that the group always has
     * @param giveWay removes the meters and releases the claim; called on any thread, with the lock held
     */
    public MeterClaim(MeterRegistry registry, String name, Tags tags, boolean isImplicit, Runnable giveWay) {
        this.registry = registry;
        this.name = name;
        this.tags = tags;
        this.isImplicit = isImplicit;
        this.giveWay = giveWay;
    }

    /** Takes the claim. Returns false if the meters of another member are in the way. */
    public boolean take() {
        List<MeterClaim> rivals = TAKEN.stream().filter(this::conflictsWith).toList();
        if (isImplicit && !rivals.isEmpty()) {
            return false;
        }
        rivals.stream().filter(rival -> rival.isImplicit).forEach(rival -> rival.giveWay.run());
        return registry.find(name).tags(tags).meter() == null && TAKEN.add(this);
    }

    public void release() {
        TAKEN.remove(this);
    }

    /** Two composites that merely share a part do not conflict, because each may add a tag for its member. */
    private boolean conflictsWith(MeterClaim other) {
        return name.equals(other.name)
                && tags.equals(other.tags)
                && (withParts(registry).anyMatch(other.registry::equals)
                        || withParts(other.registry).anyMatch(registry::equals));
    }

    private static Stream<MeterRegistry> withParts(MeterRegistry registry) {
        return registry instanceof CompositeMeterRegistry composite
                ? Stream.concat(
                        Stream.of(registry), composite.getRegistries().stream().flatMap(MeterClaim::withParts))
                : Stream.of(registry);
    }

    /** Returns whether a registry and all of its parts have a meter. */
    static boolean isEverywhere(MeterRegistry registry, String name, Tags tags) {
        return withParts(registry).allMatch(part -> part.find(name).tags(tags).meter() != null);
    }
}

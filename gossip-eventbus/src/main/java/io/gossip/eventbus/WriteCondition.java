/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A condition on the current version of a key, for compare-and-set. It is checked atomically with the write, so if two
 * writers try to replace the same version, one of them fails. An absent or deleted key has version 0.
 *
 * <p>A JSON request expresses it with the optional fields {@code "if_generation"}, {@code "if_version_in":[…]} and
 * {@code "if_version_not_in":[…]}.
 *
 * <p><b>Threads:</b> immutable.
 *
 * @param generation the member's generation in which the versions were read, unsigned, or null for the current one.
 *     Versions start again in each generation. If no versions are listed, the member must have this generation
 * @param versions the versions that the key may have, unsigned, or null for any
 * @param otherVersions the versions that the key must not have, unsigned
 * @see GossipService#onlyIf
 */
public record WriteCondition(
        @Nullable Long generation, @Nullable Set<Long> versions, Set<Long> otherVersions) {

    /** The condition that always holds. */
    public static final WriteCondition NONE = new WriteCondition(null, null, Set.of());

    public WriteCondition {
        versions = versions == null ? null : Set.copyOf(versions);
        otherVersions = Set.copyOf(otherVersions);
    }

    /**
     * Returns the condition that the key has the given version.
     *
     * @param version a version from {@link WriteReply} or {@link io.gossip.core.state.KeyMutation}, unsigned
     */
    public static WriteCondition version(long version) {
        return new WriteCondition(null, Set.of(version), Set.of());
    }

    /** {@return the condition that the key is absent or deleted} */
    public static WriteCondition absent() {
        return version(0);
    }

    /** {@return the condition that the key exists} */
    public static WriteCondition present() {
        return new WriteCondition(null, null, Set.of(0L));
    }

    /**
     * {@return whether the condition holds for the member's current generation and the key's current version, both
     * unsigned}
     */
    public boolean holds(long currentGeneration, long currentVersion) {
        boolean isCurrent = generation == null || generation == currentGeneration;
        if (versions == null && otherVersions.isEmpty()) {
            return isCurrent;
        }
        boolean comparable = isCurrent || currentVersion == 0;
        return (versions == null || (comparable && versions.contains(currentVersion)))
                && !(comparable && otherVersions.contains(currentVersion));
    }
}

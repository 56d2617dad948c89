/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which version one of this member's keys must have for a write to happen. It is looked at in the same step as the write: of
 * two who both replace the version that they read, one is refused.
 *
 * <p>A key that cannot be read, because it was never set or is deleted, has version 0.
 *
 * <p>In the JSON of a request: {@code "if_generation"}, {@code "if_version_in":[…]} and {@code "if_version_not_in":[…]}, each
 * optional.
 *
 * <p><b>Threads:</b> immutable.
 *
 * @param generation in which the versions were read, unsigned: a later run of the member counts anew; null for the present one
 * @param versions one of which the key must have, unsigned; null for any
 * @param otherVersions none of which the key may have, unsigned
 * @see GossipService#onlyIf
 */
public record WriteCondition(
        @Nullable Long generation, @Nullable Set<Long> versions, Set<Long> otherVersions) {

    /** Always holds. */
    public static final WriteCondition NONE = new WriteCondition(null, null, Set.of());

    public WriteCondition {
        versions = versions == null ? null : Set.copyOf(versions);
        otherVersions = Set.copyOf(otherVersions);
    }

    /**
     * Only if the key still has the version that was read.
     *
     * @param version as in {@link WriteReply} or {@link io.gossip.core.state.KeyMutation}, unsigned
     */
    public static WriteCondition version(long version) {
        return new WriteCondition(null, Set.of(version), Set.of());
    }

    /** {@return only if the key cannot be read} */
    public static WriteCondition absent() {
        return version(0);
    }

    /** {@return only if the key can be read} */
    public static WriteCondition present() {
        return new WriteCondition(null, null, Set.of(0L));
    }

    /** {@return whether a key of this version may be written by a member of this generation, both unsigned} */
    public boolean holds(long presentGeneration, long presentVersion) {
        boolean comparable = generation == null || generation == presentGeneration || presentVersion == 0;
        return (versions == null || (comparable && versions.contains(presentVersion)))
                && !(comparable && otherVersions.contains(presentVersion));
    }
}

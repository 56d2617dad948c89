/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import io.gossip.cluster.internal.maps.store.VersionVector;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.Life;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The copies of one key of an eventually consistent map, whose value does not expire and whose tombstone is not purged.
 *
 * <p>A copy only moves forward. And a member whose version vector covers a write has that write or a later one. Otherwise it would reject
 * the write as removed, and make the other members drop it too.
 */
public final class MapInvariants {
    /** A process's version of the key, and the writes that it claims to have seen. */
    public record Copy(Life life, @Nullable VersionedMapEntry entry, VersionVector seen) {}

    private final String key;
    private final Findings findings;
    private final Map<Life, VersionedMapEntry> earlier = new HashMap<>();

    public MapInvariants(String key, Findings findings) {
        this.key = key;
        this.findings = findings;
    }

    /**
     * Checks the copies of one moment.
     *
     * @param mayBeRemoved whether a client has begun to remove the key, so that a member need not have any version
     */
    public void observe(List<Copy> copies, boolean mayBeRemoved) {
        for (Copy copy : copies) {
            VersionedMapEntry own = copy.entry();
            if (own == null && mayBeRemoved) {
                continue;
            }
            VersionedMapEntry before = own == null ? earlier.remove(copy.life()) : earlier.put(copy.life(), own);
            if (before != null) {
                findings.check(
                        Checker.MAP_VERSIONS,
                        includes(own, before),
                        () -> copy.life() + " went from " + describe(before) + " to " + describe(own));
            }
            for (Copy other : copies) {
                VersionedMapEntry theirs = other.entry();
                if (theirs != null && !other.equals(copy) && copy.seen().covers(theirs)) {
                    findings.check(
                            Checker.VERSION_VECTORS,
                            includes(own, theirs),
                            () -> copy.life() + " claims to have seen " + describe(theirs) + " that " + other.life()
                                    + " has, but has " + describe(own));
                }
            }
        }
    }

    private static boolean includes(@Nullable VersionedMapEntry entry, VersionedMapEntry other) {
        return entry != null && !other.supersedes(entry);
    }

    private String describe(@Nullable VersionedMapEntry entry) {
        return entry == null
                ? "no version of " + key
                : (entry.isRemoval() ? "the removal of " : "the value of ") + key + " with the timestamp "
                        + entry.timestamp();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.NodeIdentity;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A fixed-size cache that interns identities, keys and entries, so that equal values occupy memory only once.
 *
 * <p>The members of a cluster have the same keys, and often the same values at the same versions. Several nodes in one
 * JVM also know the same members. Decoding creates new objects each time, so a node looks up the canonical instance
 * here before it stores one.
 *
 * <p>The cache is two-way set-associative, and a new value evicts the older of the two in its set. It therefore never
 * grows and needs no cleanup, and an attacker who causes hash collisions only cancels the saving.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class SharedInstances {
    private static final int MAX_SHARED_CHARS = 256;

    private final InternTable identities;
    private final InternTable keys;
    private final InternTable mutations;

    /**
     * Creates an empty cache. It takes 12 bytes per slot, and keeps the cached values reachable. Entries of more than
     * 256 characters are not cached.
     *
     * @param slots the number of identities, of keys and of entries to cache, from 2 to 1,048,576; rounded up to a
     *     power of two
     * @throws IllegalArgumentException if the number is out of range
     */
    public SharedInstances(int slots) {
        if (slots < 2 || slots > 1 << 20) {
            throw new IllegalArgumentException(
                    "the number of slots of SharedInstances must be between 2 and 1048576, was " + slots);
        }
        this.identities = new InternTable(slots);
        this.keys = new InternTable(slots);
        this.mutations = new InternTable(slots);
    }

    /**
     * Interns an identity.
     *
     * @return an equal identity, which is the cached instance if there is one
     */
    public NodeIdentity identity(NodeIdentity identity) {
        return identities.share(identity, NodeIdentity.class);
    }

    /**
     * Interns an entry, or at least its key.
     *
     * @return an equal entry, which is the cached instance if there is one
     */
    public KeyMutation mutation(KeyMutation mutation) {
        if (mutation.key().length() + mutation.value().length() > MAX_SHARED_CHARS) {
            return mutation;
        }
        KeyMutation found = mutations.find(mutation, KeyMutation.class);
        return found != null ? found : mutations.put(withSharedKey(mutation));
    }

    @SuppressWarnings("ReferenceEquality") // allocates only if the cached key is a different instance
    private KeyMutation withSharedKey(KeyMutation mutation) {
        String key = keys.share(mutation.key(), String.class);
        return key == mutation.key()
                ? mutation
                : new KeyMutation(key, mutation.value(), mutation.version(), mutation.status());
    }

    /** A table of immutable values. The hash selects a pair of slots, of which the first holds the newer value. */
    private static final class InternTable {
        private final AtomicReferenceArray<@Nullable Object> slots;

        InternTable(int minSlots) {
            slots = new AtomicReferenceArray<>(Integer.highestOneBit(minSlots - 1) * 2);
        }

        <T> T share(T value, Class<T> type) {
            T found = find(value, type);
            return found != null ? found : put(value);
        }

        <T> @Nullable T find(T value, Class<T> type) {
            int at = firstSlot(value);
            Object found = slots.getAcquire(at);
            if (!value.equals(found)) {
                found = slots.getAcquire(at + 1);
            }
            return value.equals(found) ? type.cast(found) : null;
        }

        <T> T put(T value) {
            int at = firstSlot(value);
            slots.setRelease(at + 1, slots.getAcquire(at));
            slots.setRelease(at, value);
            return value;
        }

        private int firstSlot(Object value) {
            int mixed = value.hashCode() * 0x9e3779b9;
            return (mixed ^ mixed >>> 16) & (slots.length() - 2);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.admission;

import io.gossip.core.identity.NodeIdentity;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A record of removed members and their last heartbeats. It keeps peers that still list a removed member from bringing
 * it back, because only a greater heartbeat proves that the member is running.
 *
 * <p>The number of entries is bounded, and the least recently added one is dropped first. Lookups do not change the
 * order.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
public final class DeadNodeMemory {
    private int capacity;
    private final Map<NodeIdentity, Long> heartbeats = new LinkedHashMap<>();

    /**
     * Creates an empty record.
     *
     * @param capacity the maximum number of identities, or 0 to keep none
     * @throws IllegalArgumentException if the capacity is negative
     */
    public DeadNodeMemory(int capacity) {
        if (capacity < 0) {
            throw new IllegalArgumentException("the capacity of a DeadNodeMemory must be at least 0, was " + capacity);
        }
        this.capacity = capacity;
    }

    /**
     * Changes the capacity. Above a lowered capacity, two entries are dropped for each one added, so that peers cannot
     * bring back all removed members at once.
     *
     * @param newCapacity the maximum number of identities, at least 0
     */
    public void resize(int newCapacity) {
        capacity = newCapacity;
    }

    /**
     * Records a removed member as the most recent entry.
     *
     * @param heartbeat its last heartbeat, unsigned
     */
    public void remember(NodeIdentity identity, long heartbeat) {
        heartbeats.remove(identity);
        heartbeats.put(identity, heartbeat);
        Iterator<NodeIdentity> oldestFirst = heartbeats.keySet().iterator();
        for (int drops = 0; drops < 2 && heartbeats.size() > capacity; drops++) {
            oldestFirst.next();
            oldestFirst.remove();
        }
    }

    /** {@return whether a member was recorded, and has been neither forgotten nor displaced} */
    public boolean contains(NodeIdentity identity) {
        return heartbeats.containsKey(identity);
    }

    /** {@return the last heartbeat of a member, unsigned, or 0 if it is not recorded} */
    public long heartbeatOf(NodeIdentity identity) {
        return heartbeats.getOrDefault(identity, 0L);
    }

    /**
     * Forgets a member. Call this when the member is listed again.
     *
     * @param identity the member; nothing happens if it is not recorded
     */
    public void forget(NodeIdentity identity) {
        heartbeats.remove(identity);
    }

    /** {@return the number of recorded members} */
    public int size() {
        return heartbeats.size();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.admission;

import io.gossip.core.identity.NodeIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * A table of identities that only unverified senders have listed, and that are not members yet. A rising heartbeat
 * distinguishes a real member from an invented one that was sent once.
 *
 * <p>When the table is full, a random entry is dropped. Dropping the oldest would let a flood of invented identities
 * displace every real member before its heartbeat rises.
 *
 * <p>Entries are kept in both an array and a map, so that picking a random one and removing any one take O(1).
 *
 * <p><b>Threads:</b> confined to one thread.
 */
public final class HearsayTable {
    private static final int SWEEP_PART = 8;

    private int capacity;
    private long forgetAfterNanos;
    private final Map<NodeIdentity, Candidate> byIdentity = new HashMap<>();
    private final List<Candidate> candidates = new ArrayList<>();
    private int sweepAt;

    /**
     * Creates an empty table.
     *
     * @param capacity the maximum number of identities, or 0 to keep none
     * @param forgetAfterNanos the time after which an identity that was not listed again expires, in nanoseconds
     * @throws IllegalArgumentException if an argument is negative
     */
    public HearsayTable(int capacity, long forgetAfterNanos) {
        if (capacity < 0 || forgetAfterNanos < 0) {
            throw new IllegalArgumentException(
                    "the capacity and forgetAfterNanos of a HearsayTable must be at least 0, were " + capacity + " and "
                            + forgetAfterNanos);
        }
        this.capacity = capacity;
        this.forgetAfterNanos = forgetAfterNanos;
    }

    /**
     * Changes the capacity and the expiry time. Entries beyond a lowered capacity stay until they expire or are
     * replaced.
     *
     * @param newCapacity the maximum number of identities, at least 0
     * @param newForgetAfterNanos the time after which an identity that was not listed again expires, in nanoseconds, at
     *     least 0
     */
    public void resize(int newCapacity, long newForgetAfterNanos) {
        capacity = newCapacity;
        forgetAfterNanos = newForgetAfterNanos;
    }

    /**
     * Records that a digest listed an identity.
     *
     * <p>An increase at the same instant does not count, because one digest may list an identity several times.
     *
     * @param heartbeat the listed heartbeat, unsigned; 0 is not used as a baseline
     * @param random chooses the entry to drop when the table is full
     * @return whether the heartbeat is above the first one recorded. The caller may then admit the identity and
     *     {@linkplain #forget forget} it here
     */
    public boolean hear(NodeIdentity identity, long heartbeat, long nowNanos, RandomGenerator random) {
        Candidate candidate = byIdentity.get(identity);
        if (candidate == null) {
            add(identity, heartbeat, nowNanos, random);
            return false;
        }
        boolean stillKnown = candidate.firstHeartbeat != 0 && !isForgotten(candidate, nowNanos);
        boolean sameMoment = candidate.heardNanos == nowNanos;
        candidate.heardNanos = nowNanos;
        if (stillKnown) {
            return !sameMoment && Long.compareUnsigned(heartbeat, candidate.firstHeartbeat) > 0;
        }
        candidate.firstHeartbeat = heartbeat;
        return false;
    }

    /**
     * Records a direct heartbeat. It is compared with the previous one instead of the first, so that a forged one
     * cannot block the identity forever.
     *
     * @param identity the sender
     * @param heartbeat the heartbeat, unsigned; 0 is not used as a baseline
     * @param random chooses the entry to drop when the table is full
     * @return whether the heartbeat is above the previous one; see {@link #hear}
     */
    public boolean hearVoice(NodeIdentity identity, long heartbeat, long nowNanos, RandomGenerator random) {
        boolean rose = hear(identity, heartbeat, nowNanos, random);
        Candidate candidate = byIdentity.get(identity);
        if (candidate != null) {
            candidate.firstHeartbeat = heartbeat;
        }
        return rose;
    }

    /**
     * Forgets an identity.
     *
     * @param identity the identity; nothing happens if it is not in the table
     */
    public void forget(NodeIdentity identity) {
        Candidate candidate = byIdentity.get(identity);
        if (candidate != null) {
            drop(candidate);
        }
    }

    /**
     * Removes some expired entries. Each call inspects about an eighth of the capacity, so eight calls cover the table.
     */
    public void sweep(long nowNanos) {
        int visits = Math.min(candidates.size(), capacity / SWEEP_PART + 1);
        for (int i = 0; i < visits; i++) {
            if (sweepAt >= candidates.size()) {
                sweepAt = 0;
            }
            Candidate candidate = candidates.get(sweepAt);
            if (isForgotten(candidate, nowNanos)) {
                drop(candidate); // the last entry moves here and is visited next
            } else {
                sweepAt++;
            }
        }
    }

    /** {@return the number of identities, including expired ones that have not been swept yet} */
    public int size() {
        return candidates.size();
    }

    private void add(NodeIdentity identity, long heartbeat, long nowNanos, RandomGenerator random) {
        if (capacity == 0) {
            return;
        }
        if (candidates.size() >= capacity) {
            drop(candidates.get(random.nextInt(candidates.size())));
        }
        Candidate candidate = new Candidate(identity, heartbeat, nowNanos, candidates.size());
        candidates.add(candidate);
        byIdentity.put(identity, candidate);
    }

    private void drop(Candidate candidate) {
        Candidate last = candidates.removeLast();
        if (last != candidate) {
            candidates.set(candidate.index, last);
            last.index = candidate.index;
        }
        byIdentity.remove(candidate.identity);
    }

    private boolean isForgotten(Candidate candidate, long nowNanos) {
        return nowNanos - candidate.heardNanos > forgetAfterNanos;
    }

    private static final class Candidate {
        private final NodeIdentity identity;
        private long firstHeartbeat;
        private long heardNanos;
        private int index;

        private Candidate(NodeIdentity identity, long firstHeartbeat, long heardNanos, int index) {
            this.identity = identity;
            this.firstHeartbeat = firstHeartbeat;
            this.heardNanos = heardNanos;
            this.index = index;
        }
    }
}

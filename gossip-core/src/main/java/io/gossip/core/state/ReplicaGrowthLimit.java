/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/** A limit that decides, entry by entry, how far a replica may grow in {@link NodeState#applyWithin}. */
public interface ReplicaGrowthLimit {
    /**
     * Decides whether an entry may be stored.
     *
     * @param key the key of the entry
     * @param growthBytes how much the {@linkplain KeyMutation#footprint footprint} of the replica would grow; positive
     * @return whether there is capacity for it
     */
    boolean admits(String key, long growthBytes);

    /**
     * Asks for permission to scan the skipped versions again.
     *
     * @return whether the rescan is allowed now; if so, the caller starts it
     */
    boolean tryRescan();
}

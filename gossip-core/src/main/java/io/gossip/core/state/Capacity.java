/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/** Decides, entry by entry, how far a copy may grow in {@link NodeState#applyWithin}. */
public interface Capacity {
    /**
     * Decides whether an entry may be stored.
     *
     * @param key the key of the entry
     * @param growthBytes how much the {@link Footprint} of the copy would grow; positive
     * @return whether there is capacity for it
     */
    boolean admits(String key, long growthBytes);

    /** {@return whether reading ahead may start over now}; if the answer is yes, it does */
    boolean tryRescan();
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/**
 * The storage behind all node states of one cluster state. A standalone node state has its own.
 *
 * @param numbers their heartbeats and versions
 * @param size their total size
 * @param expiry their entries that await garbage collection
 * @param instances the cache that deduplicates identities and entries
 */
record SharedNodeStateStorage(
        NodeStateColumns numbers,
        ClusterStateSizeCounter size,
        TombstoneAndTtlGcQueue expiry,
        SharedInstances instances) {
    private static final int STANDALONE_CACHE_SLOTS = 2;

    static SharedNodeStateStorage with(SharedInstances instances) {
        return new SharedNodeStateStorage(
                new NodeStateColumns(), new ClusterStateSizeCounter(), new TombstoneAndTtlGcQueue(), instances);
    }

    static SharedNodeStateStorage ofOne() {
        return with(new SharedInstances(STANDALONE_CACHE_SLOTS));
    }

    /** Returns private storage for a node state that is being removed, with a copy of its numbers in row 0. */
    SharedNodeStateStorage detach(int row) {
        return new SharedNodeStateStorage(
                numbers.copyRow(row), new ClusterStateSizeCounter(), new TombstoneAndTtlGcQueue(), instances);
    }
}

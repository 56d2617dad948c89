/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/**
 * The tables that all node states of one cluster state share. A standalone node state has its own.
 *
 * @param numbers their heartbeats and versions
 * @param size their total size
 * @param expiry their entries that await garbage collection
 * @param instances the cache that deduplicates identities and entries
 */
record SharedTables(NodeStateColumns numbers, StateSizeCounter size, ExpiryQueue expiry, SharedInstances instances) {
    private static final int STANDALONE_CACHE_SLOTS = 2;

    static SharedTables with(SharedInstances instances) {
        return new SharedTables(new NodeStateColumns(), new StateSizeCounter(), new ExpiryQueue(), instances);
    }

    static SharedTables ofOne() {
        return with(new SharedInstances(STANDALONE_CACHE_SLOTS));
    }

    /** Returns private tables for a node state that is being removed, with a copy of its numbers in row 0. */
    SharedTables detach(int row) {
        return new SharedTables(numbers.copyRow(row), new StateSizeCounter(), new ExpiryQueue(), instances);
    }
}

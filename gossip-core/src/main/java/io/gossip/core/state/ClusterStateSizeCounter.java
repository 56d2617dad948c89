/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/** The total size of all node states of one cluster state. Each {@link EntryTable} keeps its share up to date. */
final class ClusterStateSizeCounter {
    private long entries;
    private long bytes;
    private long controlFootprint;

    /** Adjusts the totals. The arguments are negative for removed entries. */
    void add(int addedEntries, long addedBytes) {
        entries += addedEntries;
        bytes += addedBytes;
    }

    void addControl(long addedBytes) {
        controlFootprint += addedBytes;
    }

    long controlFootprint() {
        return controlFootprint;
    }

    long entries() {
        return entries;
    }

    long bytes() {
        return bytes;
    }
}

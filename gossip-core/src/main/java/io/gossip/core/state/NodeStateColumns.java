/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import java.util.Arrays;

/**
 * The heartbeats, last GC versions and max versions of all node states of one cluster state, with one row per node
 * state.
 *
 * <p>Every message reads these numbers for every member, and little else. They are therefore stored in contiguous
 * arrays instead of in the node states, which are scattered across the heap.
 */
final class NodeStateColumns {
    // One array per column, because protocol V2 reads only the heartbeats while the cluster is idle.
    private long[] heartbeats = {0};
    private long[] lastGcVersions = {0};
    private long[] maxVersions = {0};
    private long maxVersionChanges;

    /** Creates a table whose row 0 is all zeros. */
    NodeStateColumns() {}

    /** Sets a row to zeros, and grows the table if necessary. */
    void initRow(int row) {
        if (row >= heartbeats.length) {
            int rows = row + row / 2 + 1;
            heartbeats = Arrays.copyOf(heartbeats, rows);
            lastGcVersions = Arrays.copyOf(lastGcVersions, rows);
            maxVersions = Arrays.copyOf(maxVersions, rows);
        }
        heartbeats[row] = 0;
        lastGcVersions[row] = 0;
        maxVersions[row] = 0;
    }

    /** Returns a new table whose row 0 is a copy of the given row. */
    NodeStateColumns copyRow(int row) {
        NodeStateColumns copy = new NodeStateColumns();
        copy.heartbeats[0] = heartbeats[row];
        copy.lastGcVersions[0] = lastGcVersions[row];
        copy.maxVersions[0] = maxVersions[row];
        return copy;
    }

    long heartbeat(int row) {
        return heartbeats[row];
    }

    void heartbeat(int row, long value) {
        heartbeats[row] = value;
    }

    long lastGcVersion(int row) {
        return lastGcVersions[row];
    }

    void lastGcVersion(int row, long value) {
        lastGcVersions[row] = value;
    }

    long maxVersion(int row) {
        return maxVersions[row];
    }

    void maxVersion(int row, long value) {
        maxVersions[row] = value;
        maxVersionChanges++;
    }

    long maxVersionChanges() {
        return maxVersionChanges;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import java.util.Arrays;

/**
 * Heartbeat, last GC version and max version of all node states of one cluster state, a row for each. They are read of
 * every member for every message, and hardly anything else is: so they lie side by side and not in the node states, each
 * of which is somewhere else in memory.
 */
final class NodeStateColumns {
    // In columns: at rest, version 2 reads the heartbeats alone.
    private long[] heartbeats = {0};
    private long[] lastGcVersions = {0};
    private long[] maxVersions = {0};
    private long maxVersionChanges;

    /** A table with a row of zeros at 0. */
    NodeStateColumns() {}

    /** Makes room for a row and sets it to zeros, whatever was in it. */
    void begin(int row) {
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

    /** A table of its own for one row, which stands at 0 there. */
    NodeStateColumns only(int row) {
        NodeStateColumns alone = new NodeStateColumns();
        alone.heartbeats[0] = heartbeats[row];
        alone.lastGcVersions[0] = lastGcVersions[row];
        alone.maxVersions[0] = maxVersions[row];
        return alone;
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

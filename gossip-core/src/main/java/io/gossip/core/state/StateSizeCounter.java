/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/** How much all node states of one cluster state hold together, kept up to date by their {@link EntryTable}. */
final class StateSizeCounter {
    private long entries;
    private long bytes;
    private long controlFootprint;

    /** Both may be negative, for what is held no longer. */
    void add(int moreEntries, long moreBytes) {
        entries += moreEntries;
        bytes += moreBytes;
    }

    void addControl(long moreBytes) {
        controlFootprint += moreBytes;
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

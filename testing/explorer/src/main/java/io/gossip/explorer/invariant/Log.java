/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

/** The shape of a Raft log, in memory or on a disk. A snapshot counts as having all entries before it. */
public interface Log {
    /** {@return the last index of the snapshot, or 0} */
    long snapshotIndex();

    long lastIndex();

    /** {@return the term at an index from that of the snapshot to the last one} It is 0 at index 0. */
    int termAt(long index);

    /** {@return the highest term that the replica has seen} */
    int term();

    /** {@return whether the replica has voted in that term} */
    boolean hasVoted();

    default boolean has(long index, int term) {
        return index < snapshotIndex() || (index <= lastIndex() && termAt(index) == term);
    }

    /** {@return whether both logs reach an index, and agree on its entry} */
    default boolean agrees(Log other, long index) {
        return index <= other.lastIndex()
                && (index < other.snapshotIndex() ? index <= lastIndex() : has(index, other.termAt(index)));
    }
}

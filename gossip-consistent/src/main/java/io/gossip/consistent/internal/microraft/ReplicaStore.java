/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.persistence.RestoredRaftState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives the changes of one replica, and stores them in order without blocking. The defaults store nothing.
 *
 * <p>A truncation is never stored alone. MicroRaft truncates acknowledged entries before it installs a snapshot, so the next
 * entry or snapshot implies the truncation instead.
 */
public interface ReplicaStore {
    /** The store of a replica that lives only in memory. */
    ReplicaStore NONE = new ReplicaStore() {};

    /** {@return the state to resume from, which the store then forgets; null for a new replica} */
    default @Nullable RestoredRaftState takeRestored() {
        return null;
    }

    /** Stores the term and the vote. */
    default void termChanged(int term, @Nullable RaftEndpoint vote) {}

    /** Stores an entry in place of all from its index on. */
    default void appended(LogEntry entry, long operationBytes) {}

    /**
     * Offers the replica's own snapshot and the entries after it for a checkpoint. The entries up to {@code discardedIndex} have
     * left the memory, and must not be restored as entries.
     */
    default void compacted(long discardedIndex, SnapshotEntry snapshot, List<LogEntry> tail, long stateBytes) {}

    /** Stores the leader's snapshot in place of the whole log. */
    default void installed(SnapshotEntry snapshot) {}

    /** {@return false while a leader should accept no writes, because the disk is behind} */
    default boolean hasRoom() {
        return true;
    }

    /** {@return how long recent flushes took} */
    default long flushMillis() {
        return 0;
    }

    /** {@return for how long the oldest change that is being flushed has waited, or 0 if there is none} */
    default long backlogMillis() {
        return 0;
    }
}

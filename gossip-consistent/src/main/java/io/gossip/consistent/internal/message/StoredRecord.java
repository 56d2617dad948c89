/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record of a Raft log or a backup. Records never change, so any thread may encode them. */
public sealed interface StoredRecord
        permits StoredGroup,
                StoredRecord.Replica,
                StoredRecord.Term,
                StoredRecord.Snapshot,
                StoredRecord.State,
                StoredRecord.Appended,
                StoredRecord.Committed,
                StoredRecord.Retired,
                StoredRecord.Origin {
    /** The identity of the replica that the following records belong to. */
    record Replica(InitialRaftGroupConfiguration initial, VoterId self) implements StoredRecord {}

    /** The current term, and the vote in it. */
    record Term(int term, @Nullable RaftEndpoint vote) implements StoredRecord {}

    /** The position of a snapshot, whose {@link State} follows. */
    record Snapshot(int term, long index, RaftGroupMembersView members) implements StoredRecord {}

    /** A chunk of a snapshot or a backup. */
    record State(List<StateMachineSnapshotEntry> items) implements StoredRecord {}

    /** An entry, which replaces all entries from its index on. */
    record Appended(LogEntry entry) implements StoredRecord {}

    /** The entries up to this index are committed, and the replica no longer keeps them in memory. */
    record Committed(long index) implements StoredRecord {}

    /** The replica must never vote again. */
    record Retired() implements StoredRecord {}

    /** The cluster and the wall-clock time of a backup, whose {@link State} follows. */
    record Origin(String clusterId, long millis) implements StoredRecord {}
}

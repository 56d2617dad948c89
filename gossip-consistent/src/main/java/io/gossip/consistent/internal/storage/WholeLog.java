/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.consistent.internal.state.RaftStateMachine;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.microraft.model.log.LogEntry;
import java.util.List;

/**
 * A snapshot and all entries that follow it, committed or not. It is immutable, so a worker can replay it while the replica goes on.
 *
 * @param index the index at which the snapshot was taken
 */
public record WholeLog(long index, List<List<StateMachineSnapshotEntry>> snapshot, List<LogEntry> entries) {
    public WholeLog {
        entries = List.copyOf(entries);
    }

    /** {@return the state after the last entry, from which a new group can continue} This builds a second state machine, which is slow. */
    public List<List<StateMachineSnapshotEntry>> export() {
        if (index == 0 && entries.isEmpty()) {
            return List.of();
        }
        RaftStateMachine whole = StoredReplica.newState();
        whole.install(index, snapshot);
        entries.forEach(entry -> StoredReplica.apply(entry, whole));
        return whole.exportedState(whole.timeMillis());
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.consistent.internal.storage.StoredReplica;
import io.gossip.consistent.internal.storage.WholeLog;
import java.util.List;

/**
 * The state after one member's whole log. No quorum has confirmed it, so it may lack acknowledged writes, and have unacknowledged
 * ones.
 *
 * @param term the term of the log's last entry
 * @param index the index of that entry
 */
public record LocalState(String group, long term, long index, WholeLog log) {
    static LocalState of(StoredReplica log) {
        return new LocalState(log.initial().group(), log.lastTerm(), log.lastIndex(), log.wholeLog());
    }

    /** {@return the state} This replays the log, so never call it on an event loop. */
    public List<List<StateMachineSnapshotEntry>> state() {
        return log.export();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import io.gossip.consistent.internal.microraft.PatchedMicroRaftNode;
import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.RaftStateMachine;
import io.gossip.consistent.internal.state.StateMachineOperation.Tick;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects the state machine and its clock to a Raft replica. A log operation is a request or a chunk of snapshot
 * records. Not thread-safe.
 */
final class RaftStateMachineAdapter implements PatchedMicroRaftNode.Host {
    private final RaftStateMachine state;
    private final EntryExpiryClock clock;

    RaftStateMachineAdapter(RaftStateMachine state, EntryExpiryClock clock) {
        this.state = state;
        this.clock = clock;
    }

    @Override
    public @Nullable Object apply(long index, Object operation) {
        EncodedResponse response = null;
        if (operation instanceof RaftLogRequest entry) {
            response = state.apply(index, entry);
        } else {
            state.importChunk(index, records(operation));
        }
        clock.observe(state.timeMillis());
        return response;
    }

    @Override
    public List<?> snapshot() {
        return state.snapshot();
    }

    @Override
    public void install(long index, List<Object> chunks) {
        state.install(
                index, chunks.stream().map(RaftStateMachineAdapter::records).toList());
        clock.observe(state.timeMillis());
    }

    @SuppressWarnings("unchecked") // the codec reads no other lists
    private static List<StateMachineSnapshotEntry> records(Object chunk) {
        return (List<StateMachineSnapshotEntry>) chunk;
    }

    @Override
    public void leaderChanged() {
        clock.leaderChanged();
    }

    @Override
    public Object newTermOperation(@Nullable Object unapplied) {
        if (unapplied instanceof RaftLogRequest entry) {
            clock.advanceTo(entry.timeMillis());
        } else if (unapplied != null && records(unapplied).get(0) instanceof StateMachineSnapshotEntry.Time time) {
            // A replica from the disk has applied nothing, and would read the wall clock.
            clock.advanceTo(time.millis());
        }
        return RaftLogRequest.byLeader(clock.millis(), new Tick());
    }

    @Override
    public boolean hasTime(Object operation) {
        return operation instanceof RaftLogRequest
                || (!records(operation).isEmpty()
                        && records(operation).get(0) instanceof StateMachineSnapshotEntry.Time);
    }

    @Override
    public long sizeOf(Object operation) {
        if (operation instanceof RaftLogRequest entry) {
            return entry.request().command().length();
        }
        return operation instanceof List<?>
                ? records(operation).stream()
                        .mapToLong(item -> RaftStateMachine.ENTRY_OVERHEAD_BYTES + item.length())
                        .sum()
                : 0;
    }

    @Override
    public long stateBytes() {
        return state.bytes();
    }
}

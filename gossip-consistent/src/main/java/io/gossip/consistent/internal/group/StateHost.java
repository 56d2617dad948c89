/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.microraft.RaftReplica;
import io.gossip.consistent.internal.state.Answer;
import io.gossip.consistent.internal.state.Command;
import io.gossip.consistent.internal.state.Entry;
import io.gossip.consistent.internal.state.Fact;
import io.gossip.consistent.internal.state.SharedState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects the state machine and its clock to a Raft replica. A log operation is a request or a chunk of snapshot
 * records. Not thread-safe.
 */
final class StateHost implements RaftReplica.Host {
    private final SharedState state;
    private final GroupClock clock;

    StateHost(SharedState state, GroupClock clock) {
        this.state = state;
        this.clock = clock;
    }

    @Override
    public @Nullable Object apply(long index, Object operation) {
        Answer response = null;
        if (operation instanceof Entry entry) {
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
        state.install(index, chunks.stream().map(StateHost::records).toList());
        clock.observe(state.timeMillis());
    }

    @SuppressWarnings("unchecked") // the codec reads no other lists
    private static List<Fact> records(Object chunk) {
        return (List<Fact>) chunk;
    }

    @Override
    public void leaderChanged() {
        clock.leaderChanged();
    }

    @Override
    public Object newTermOperation(@Nullable Object unapplied) {
        if (unapplied instanceof Entry entry) {
            clock.advanceTo(entry.timeMillis());
        }
        return Entry.byLeader(clock.millis(), Command.tick());
    }

    @Override
    public long sizeOf(Object operation) {
        if (operation instanceof Entry entry) {
            return entry.request().command().length();
        }
        return operation instanceof List<?>
                ? records(operation).stream()
                        .mapToLong(item -> SharedState.ENTRY_OVERHEAD_BYTES + item.length())
                        .sum()
                : 0;
    }

    @Override
    public long stateBytes() {
        return state.bytes();
    }
}

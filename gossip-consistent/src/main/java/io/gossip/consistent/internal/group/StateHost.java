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

/** Connects the replicated state and its clock to a Raft replica. Log operations are entries, or chunks of facts. Confined. */
final class StateHost implements RaftReplica.Host {
    private final SharedState state;
    private final GroupClock clock;

    StateHost(SharedState state, GroupClock clock) {
        this.state = state;
        this.clock = clock;
    }

    @Override
    public @Nullable Object apply(long index, Object operation) {
        Answer answer = null;
        if (operation instanceof Entry entry) {
            answer = state.apply(index, entry);
        } else {
            state.inherit(index, facts(operation));
        }
        clock.observe(state.timeMillis());
        return answer;
    }

    @Override
    public List<?> snapshot() {
        return state.snapshot();
    }

    @Override
    public void install(long index, List<Object> chunks) {
        state.install(index, chunks.stream().map(StateHost::facts).toList());
        clock.observe(state.timeMillis());
    }

    @SuppressWarnings("unchecked") // the codec reads no other lists
    private static List<Fact> facts(Object chunk) {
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
        return Entry.own(clock.millis(), Command.tick());
    }

    @Override
    public long sizeOf(Object operation) {
        if (operation instanceof Entry entry) {
            return entry.request().command().length();
        }
        return operation instanceof List<?>
                ? facts(operation).stream()
                        .mapToLong(fact -> SharedState.ENTRY_OVERHEAD_BYTES + fact.length())
                        .sum()
                : 0;
    }

    @Override
    public long stateBytes() {
        return state.bytes();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.consistent.internal.server.RaftReplicaServer;
import io.gossip.consistent.internal.state.RaftStateMachine;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.CachedResponse;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.LockEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.SessionEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Time;
import io.gossip.explorer.invariant.Log;
import io.gossip.explorer.invariant.ReplicaView;
import io.gossip.junit.internal.disk.FlushedFile;
import io.gossip.junit.internal.simulation.HostDisk;
import io.microraft.RaftRole;
import io.microraft.impl.state.RaftState;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Shows a replica and its file to the invariants. */
final class LiveReplica implements ReplicaView {
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** The second for which a response counts, and the time from a decision to its entry. */
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** A longer time between two turns was a pause. */
    private static final long MAX_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    final RaftReplicaServer server;
    final String group;
    private final String process;
    private final RaftState state;
    private final RaftStateMachine machine;
    private final HostDisk disk;
    private final @Nullable Path logFile;
    private final Object clock;
    private final Field elapsed;
    private final Map<Object, Long> heardNanos = new HashMap<>();
    private StoredLog stored = new StoredLog(null);
    private long clockNanos;
    private long runningNanos;

    /** @param directory the member's {@code consistent-data-dir}, if any */
    LiveReplica(RaftReplicaServer server, String process, HostDisk disk, @Nullable String directory) {
        this.server = server;
        this.process = process;
        this.state = (RaftState) Fields.get(server, "raft", "state");
        this.machine = (RaftStateMachine) Fields.get(server, "state");
        this.group = (String) state.groupId();
        this.disk = disk;
        this.logFile = directory == null ? null : Path.of(directory, "raft.log");
        this.clock = Fields.get(server, "raft", "clock");
        this.elapsed = Fields.find(clock.getClass(), "elapsedNanos");
    }

    /** Follows the clock of Raft, which a slow disk slows down, and leaves out pauses. */
    void afterTurn() {
        long nanos = (long) Objects.requireNonNull(Fields.read(elapsed, clock));
        runningNanos += Math.min(nanos - clockNanos, MAX_TURN_NANOS);
        clockNanos = nanos;
    }

    void heard(Object voter) {
        heardNanos.put(voter, runningNanos);
    }

    @Override
    public boolean hears(Object voter) {
        Long nanos = heardNanos.get(voter);
        return nanos != null && runningNanos - nanos < RECENT_NANOS;
    }

    /** {@return an index at or below that of the entry which granted a fencing token} The offset between the two only grows. */
    long indexOf(long token) {
        return Math.max(0, token - (long) Fields.get(machine, "offset"));
    }

    @Override
    public String process() {
        return process;
    }

    @Override
    public long snapshotIndex() {
        return state.log().snapshotIndex();
    }

    @Override
    public long lastIndex() {
        return state.log().lastLogOrSnapshotIndex();
    }

    @Override
    public int termAt(long index) {
        if (index == snapshotIndex()) {
            return index == 0 ? 0 : state.log().snapshotEntry().getTerm();
        }
        return state.log().getLogEntry(index).getTerm();
    }

    @Override
    public int term() {
        return state.term();
    }

    @Override
    public boolean hasVoted() {
        return state.votedEndpoint() != null;
    }

    @Override
    public boolean leads() {
        return state.role() == RaftRole.LEADER;
    }

    @Override
    public long commitIndex() {
        return state.commitIndex();
    }

    @Override
    public Collection<?> voters() {
        return state.effectiveGroupMembers().getVotingMembers();
    }

    @Override
    public Object operationAt(long index) {
        Object operation = state.log().getLogEntry(index).getOperation();
        return operation instanceof UpdateRaftGroupMembersOp change
                ? List.of(Set.copyOf(change.getMembers()), Set.copyOf(change.getVotingMembers()))
                : operation;
    }

    /** Replicas may differ in their counters at 0, and in any order but that of the requests for one lock. */
    @Override
    public long fingerprint() {
        long sum = 0;
        long session = 0;
        Map<String, Integer> queues = new HashMap<>();
        for (List<StateMachineSnapshotEntry> chunk : machine.snapshot()) {
            for (StateMachineSnapshotEntry item : chunk) {
                long place = 0;
                switch (item) {
                    case Counter counter
                    when counter.value() == 0 -> {
                        continue;
                    }
                    case SessionEntry entry -> session = entry.id();
                    case CachedResponse _ -> place = session;
                    case LockEntry request -> place = queues.merge(request.lock(), 1, Integer::sum);
                    case Time _, MapEntry _, Counter _ -> {}
                }
                long hash = (place * GOLDEN_RATIO + item.hashCode()) * GOLDEN_RATIO;
                sum += hash ^ (hash >>> Integer.SIZE);
            }
        }
        return sum;
    }

    @Override
    public @Nullable Log stored() {
        if (logFile == null) {
            return null;
        }
        FlushedFile file = disk.flushed(logFile);
        if (!Objects.equals(file, stored.file())) {
            stored = new StoredLog(file);
        }
        stored.update();
        return stored.belongsTo(group, server.self()) ? stored : new StoredLog(null);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.microraft.PatchedMicroRaftNode;
import io.gossip.consistent.internal.microraft.ReplicaStore;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.transport.internal.environment.Disk;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** An open journal whose three threads the test runs by hand. */
final class JournalRig {
    static final Path DIRECTORY = Path.of("data");
    static final VoterId SELF = new VoterId("a", 0);

    final Queue<Runnable> loop = new ArrayDeque<>();
    final Queue<Runnable> writer = new ArrayDeque<>();
    final Queue<Runnable> checkpointer = new ArrayDeque<>();
    final Journal.Opened opened;
    final Journal journal;
    long nanos;

    JournalRig(Disk disk) throws IOException {
        this(disk, DIRECTORY);
    }

    JournalRig(Disk disk, Path directory) throws IOException {
        opened = Journal.open(
                directory, new Journal.Wiring(disk, loop::add, writer::add, checkpointer::add, () -> nanos, 1));
        journal = opened.journal();
    }

    /** Reopens the journal after a failure, and runs all tasks. */
    CompletableFuture<Journal.Opened> reopen() {
        CompletableFuture<Journal.Opened> reopened = journal.reopen();
        settle();
        return reopened;
    }

    StoredReplica replica() {
        return Objects.requireNonNull(opened.replica(), opened.damage());
    }

    ReplicaStore begin(String group) {
        journal.remember(group(group));
        return journal.begin(new InitialRaftGroupConfiguration(group, List.of("a")), SELF);
    }

    /** Runs all tasks but those of checkpoints. */
    void flush() {
        while (!loop.isEmpty() || !writer.isEmpty()) {
            (loop.isEmpty() ? writer : loop).remove().run();
        }
    }

    void settle() {
        for (flush(); !checkpointer.isEmpty(); flush()) {
            checkpointer.remove().run();
        }
    }

    void close() {
        CompletableFuture<?> closed = journal.close();
        settle();
        assertThat(closed).isCompleted();
    }

    static StoredGroup group(String name) {
        return new StoredGroup(name, List.of(), List.of("a"));
    }

    static LogEntry entry(int term, long index, Object operation) {
        return FACTORY.createLogEntryBuilder()
                .setTerm(term)
                .setIndex(index)
                .setOperation(operation)
                .build();
    }

    /** {@return an operation or a chunk that sets the only counter} */
    static List<StateMachineSnapshotEntry> set(long value) {
        return List.of(new StateMachineSnapshotEntry.Counter("counter", value));
    }

    static SnapshotEntry snapshot(int term, long index, List<StateMachineSnapshotEntry> items) {
        List<RaftEndpoint> voters = List.of(SELF);
        RaftGroupMembersView members = FACTORY.createRaftGroupMembersViewBuilder()
                .setLogIndex(0)
                .setMembers(voters)
                .setVotingMembers(voters)
                .build();
        return PatchedMicroRaftNode.snapshot(term, index, members, List.of(items));
    }

    static Object change(
            List<RaftEndpoint> members, List<RaftEndpoint> voters, VoterId changed, MembershipChangeMode mode) {
        return FACTORY.createUpdateRaftGroupMembersOpBuilder()
                .setMembers(members)
                .setVotingMembers(voters)
                .setEndpoint(changed)
                .setMode(mode)
                .build();
    }

    static long counter(List<List<StateMachineSnapshotEntry>> state) {
        return state.stream()
                .flatMap(List::stream)
                .mapToLong(item -> item instanceof StateMachineSnapshotEntry.Counter counter ? counter.value() : 0)
                .sum();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.consistent.internal.microraft.PatchedMicroRaftNode;
import io.gossip.consistent.internal.microraft.ReplicaStore;
import io.gossip.consistent.internal.storage.Journal;
import io.gossip.consistent.internal.storage.StoredReplica;
import io.gossip.transport.internal.environment.SystemDisk;
import io.microraft.model.log.RaftGroupMembersView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Edits the directories of a stopped group. */
final class StoredLogs {
    private StoredLogs() {}

    /** Replaces each log with a snapshot at this index, which has the state and the voters of the latest one. */
    static void age(List<Path> directories, long index) throws IOException {
        Queue<Runnable> tasks = new ArrayDeque<>();
        Journal.Wiring wiring =
                new Journal.Wiring(SystemDisk.OWNER_ONLY, tasks::add, tasks::add, tasks::add, System::nanoTime, 1);
        List<Journal.Opened> logs = new ArrayList<>();
        for (Path directory : directories) {
            logs.add(Journal.open(directory, wiring));
        }
        StoredReplica latest = logs.stream()
                .map(log -> Objects.requireNonNull(log.replica()))
                .max(Comparator.comparingInt(StoredReplica::lastTerm).thenComparingLong(StoredReplica::lastIndex))
                .orElseThrow();
        RaftGroupMembersView voters = PatchedMicroRaftNode.FACTORY
                .createRaftGroupMembersViewBuilder()
                .setLogIndex(index - 1)
                .setMembers(List.copyOf(latest.voters()))
                .setVotingMembers(List.copyOf(latest.voters()))
                .build();
        for (Journal.Opened log : logs) {
            ReplicaStore store = log.journal().resume(Objects.requireNonNull(log.replica()));
            store.installed(PatchedMicroRaftNode.snapshot(latest.lastTerm(), index, voters, latest.export()));
            runAll(tasks);
            CompletableFuture<?> closed = log.journal().close();
            runAll(tasks);
            closed.join();
        }
    }

    private static void runAll(Queue<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}

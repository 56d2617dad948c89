/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.microraft.PatchedMicroRaftNode;
import io.gossip.consistent.internal.microraft.ReplicaStore;
import io.gossip.consistent.internal.state.RaftStateMachine;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.transport.internal.timer.TimerHandle;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.message.RaftMessage;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Measures the CPU time in which a replica installs a snapshot of a young and of an old group. The state is one counter, so that it hides nothing. */
public final class SnapshotInstall {
    private static final long YOUNG = 20_000;
    private static final long OLD = 10_000_000_000L;
    private static final int ROUNDS = 1_001;
    private static final int STALE_ENTRIES = 100;
    private static final VoterId SELF = new VoterId("a", 0);
    private static final VoterId LEADER = new VoterId("b", 0);
    private static final List<RaftEndpoint> VOTERS = List.of(SELF, LEADER);
    private static final List<StateMachineSnapshotEntry> CHUNK =
            List.of(new StateMachineSnapshotEntry.Counter("counter", 1));
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private SnapshotInstall() {}

    /**
     * Prints a Markdown table.
     *
     * @param args none
     */
    public static void main(String[] args) {
        System.out.println(
                "| CPU time to install a snapshot | at index 20,000 | at index 10^10 | ratio |\n| --- | --- | --- | --- |");
        for (int entries : new int[] {0, STALE_ENTRIES}) {
            double[] young = new double[ROUNDS];
            double[] old = new double[ROUNDS];
            for (int i = 0; i < 2 * ROUNDS; i++) { // the second half overwrites the warm-up
                young[i % ROUNDS] = installMillis(entries, YOUNG);
                old[i % ROUNDS] = installMillis(entries, OLD);
            }
            Arrays.sort(young);
            Arrays.sort(old);
            System.out.printf(
                    Locale.ROOT,
                    "| into %s log | %.3f ms | %.3f ms | %.2f |%n",
                    entries == 0 ? "an empty" : "a stale",
                    young[ROUNDS / 2],
                    old[ROUNDS / 2],
                    old[ROUNDS / 2] / young[ROUNDS / 2]);
        }
    }

    private static double installMillis(int entries, long index) {
        Host host = new Host();
        PatchedMicroRaftNode.Wiring wiring = new PatchedMicroRaftNode.Wiring(
                (millis, task) -> TimerHandle.NONE, System::nanoTime, 1, (target, message) -> {}, leads -> {}, bug -> {
                    throw new IllegalStateException(bug);
                });
        PatchedMicroRaftNode node =
                new PatchedMicroRaftNode("g", SELF, VOTERS, 10_000, host, wiring, ReplicaStore.NONE);
        node.start();
        node.receive(FACTORY.createAppendEntriesRequestBuilder()
                .setGroupId("g")
                .setSender(LEADER)
                .setTerm(1)
                .setCommitIndex(entries)
                .setLogEntries(IntStream.rangeClosed(1, entries)
                        .mapToObj(i -> FACTORY.createLogEntryBuilder()
                                .setTerm(1)
                                .setIndex(i)
                                .setOperation(CHUNK)
                                .build())
                        .toList())
                .build());
        host.requireAt(entries);
        RaftMessage request = snapshotAt(index);
        long before = THREADS.getCurrentThreadCpuTime();
        node.receive(request);
        long nanos = THREADS.getCurrentThreadCpuTime() - before;
        host.requireAt(index);
        return nanos / 1e6;
    }

    private static RaftMessage snapshotAt(long index) {
        RaftGroupMembersView members = FACTORY.createRaftGroupMembersViewBuilder()
                .setLogIndex(0)
                .setMembers(VOTERS)
                .setVotingMembers(VOTERS)
                .build();
        SnapshotEntry snapshot = PatchedMicroRaftNode.snapshot(1, index, members, List.of(CHUNK));
        return FACTORY.createInstallSnapshotRequestBuilder()
                .setGroupId("g")
                .setSender(LEADER)
                .setTerm(1)
                .setSenderLeader(true)
                .setSnapshotTerm(1)
                .setSnapshotIndex(index)
                .setTotalSnapshotChunkCount(1)
                .setSnapshotChunk((SnapshotChunk) ((List<?>) snapshot.getOperation()).get(0))
                .setSnapshottedMembers(List.of(LEADER))
                .setGroupMembersView(members)
                .build();
    }

    /** Every operation and snapshot is {@link #CHUNK}. */
    private static final class Host implements PatchedMicroRaftNode.Host {
        private final RaftStateMachine state = new RaftStateMachine((member, session, request, token) -> {});

        void requireAt(long index) {
            if (state.highestToken() != index) {
                throw new IllegalStateException(
                        "The replica is at index " + state.highestToken() + " instead of " + index);
            }
        }

        @Override
        public Object apply(long index, Object operation) {
            state.importChunk(index, CHUNK);
            return operation;
        }

        @Override
        public List<?> snapshot() {
            return state.snapshot();
        }

        @Override
        public void install(long index, List<Object> chunks) {
            state.install(index, List.of(CHUNK));
        }

        @Override
        public void leaderChanged() {}

        @Override
        public Object newTermOperation(@Nullable Object unapplied) {
            return CHUNK;
        }

        @Override
        public long sizeOf(Object operation) {
            return 0;
        }

        @Override
        public long stateBytes() {
            return state.bytes();
        }
    }
}

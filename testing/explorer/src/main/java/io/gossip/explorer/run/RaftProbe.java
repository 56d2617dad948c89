/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.microraft.PatchedMicroRaftNode;
import io.gossip.consistent.internal.state.RaftStateMachine;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Time;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.GossipNode;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.RaftGroupMembersView;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Looks into a member's Raft replica without running any of its tasks. */
public final class RaftProbe {
    private final PatchedMicroRaftNode raft;

    private RaftProbe(PatchedMicroRaftNode raft) {
        this.raft = raft;
    }

    /** {@return the current replica of a process that has just been started, also while it joins or leaves} */
    public static Supplier<Optional<RaftProbe>> follow(Member process) {
        Replica replica = new Replica(process.manager());
        process.ready().onSuccess(ready -> replica.attach());
        return () -> Optional.ofNullable(replica.node()).flatMap(RaftProbe::of);
    }

    /** {@return empty if the node has no replica} */
    static Optional<RaftProbe> of(GossipNode node) {
        return node.group().flatMap(data -> of((RaftGroupMember) Fields.get(data, "member")));
    }

    static Optional<RaftProbe> of(RaftGroupMember member) {
        return Optional.ofNullable(member.replica())
                .map(server -> new RaftProbe((PatchedMicroRaftNode) Fields.get(server, "raft")));
    }

    public RaftState state() {
        return (RaftState) Fields.get(raft, "state");
    }

    /** Makes a snapshot due at the next entry. Writing the 8 MiB that this otherwise takes would cost most of a run's time. */
    public void requestSnapshot() {
        Object compactor = Fields.get(raft, "compactor");
        Fields.set(compactor, "bytesSinceSnapshot", Fields.get(compactor, "SNAPSHOT_BYTES"));
    }

    /**
     * Moves the replica ahead, as if the entries up to an index had left its state as it is. All replicas must do so at the same
     * position, each on its own event loop.
     */
    void skipTo(int term, long index) {
        RaftState state = state();
        long skipped = index - state.lastApplied();
        // Tokens never run ahead of the wall clock, so a group with that many entries was bootstrapped earlier.
        List<?> chunks = ((RaftStateMachine) Fields.get(raft, "host", "state"))
                .snapshot().stream()
                        .map(chunk -> chunk.stream()
                                .map(item -> item instanceof Time time
                                        ? new Time(time.millis(), time.indexOffset() - skipped)
                                        : item)
                                .toList())
                        .toList();
        RaftGroupMembersView members = PatchedMicroRaftNode.FACTORY
                .createRaftGroupMembersViewBuilder()
                .setLogIndex(index)
                .setMembers(state.members())
                .setVotingMembers(state.votingMembers())
                .build();
        RaftNodeImpl node = (RaftNodeImpl) raft.node();
        boolean leads = state.leaderState() != null;
        node.getExecutor().execute(() -> {
            node.toFollower(term);
            node.installSnapshot(PatchedMicroRaftNode.snapshot(term, index, members, chunks));
            if (state.votingMemberCount() == 1) {
                node.toSingletonLeader();
            } else if (leads) {
                node.toCandidate(false);
            }
        });
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.microraft.PatchedMicroRaftNode;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.GossipNode;
import io.microraft.impl.state.RaftState;
import java.lang.reflect.Field;
import java.util.Objects;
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
        return node.group().flatMap(data -> of((RaftGroupMember) field(data, "member")));
    }

    static Optional<RaftProbe> of(RaftGroupMember member) {
        Object switcher = field(member, "switcher");
        return Optional.ofNullable(Replica.read(switcher.getClass(), "voter", switcher))
                .map(server -> new RaftProbe((PatchedMicroRaftNode) field(server, "raft")));
    }

    public RaftState state() {
        return (RaftState) field(raft, "state");
    }

    /** Makes a snapshot due at the next entry. Writing the 8 MiB that this otherwise takes would cost most of a run's time. */
    public void requestSnapshot() {
        Object compactor = field(raft, "compactor");
        try {
            Field bytes = compactor.getClass().getDeclaredField("bytesSinceSnapshot");
            bytes.setAccessible(true);
            bytes.set(compactor, field(compactor, "SNAPSHOT_BYTES"));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot request a snapshot. Adapt this class to the compactor", e);
        }
    }

    private static Object field(Object owner, String name) {
        return Objects.requireNonNull(Replica.read(owner.getClass(), name, owner));
    }
}

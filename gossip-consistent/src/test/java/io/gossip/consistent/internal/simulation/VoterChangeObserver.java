/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import io.gossip.consistent.internal.group.RaftGroupNameFormat;
import io.gossip.consistent.internal.member.LocalRaftGroupView;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the messages of a simulation to learn of critical moments, and of the sets of voters that may still be needed. */
final class VoterChangeObserver {
    /** A moment at which a fault is most likely to do harm. */
    enum Moment {
        BOOTSTRAP,
        ELECTION,
        ADDITION,
        REMOVAL
    }

    /** A listener that is called before the first message of a moment leaves its sender. */
    interface Listener {
        void reached(Moment moment, Machine sender);
    }

    /** @param mistakenLeader the leader that removes a running voter with it, because that seems crashed; null for any other change */
    private record Configuration(
            long index, List<String> voters, @Nullable Machine mistakenLeader) {}

    private final SimulatedWorld world;
    private final Listener listener;
    private final Set<String> seen = new HashSet<>();
    private final List<Configuration> uncommitted = new ArrayList<>();

    /** The last committed change of the voters. A new learner is none. */
    private @Nullable Configuration committed;

    private List<String> withLearners = List.of();
    private String group = "";
    private int term;

    VoterChangeObserver(SimulatedWorld world, Listener listener) {
        this.world = world;
        this.listener = listener;
    }

    void sent(Machine sender, ConsistentDataMessage message) {
        switch (message) {
            case ConsistentDataMessage.Accept propose
            when group.isEmpty() -> {
                uncommitted.add(new Configuration(1, propose.initialVoters().members(), null));
                notifyOnce("proposal " + propose.ballot(), Moment.BOOTSTRAP, sender);
            }
            case ConsistentDataMessage.StartReplica vote
            when vote.admission() == 0 ->
                notifyOnce("start " + vote.initialVoters().group(), Moment.BOOTSTRAP, sender);
            case ConsistentDataMessage.Raft raft
            when raft.message() instanceof AppendEntriesRequest request -> appended(sender, request);
            case ConsistentDataMessage.Prepare _,
                    ConsistentDataMessage.Promise _,
                    ConsistentDataMessage.Accept _,
                    ConsistentDataMessage.Accepted _,
                    ConsistentDataMessage.GroupExists _,
                    ConsistentDataMessage.StartReplica _,
                    ConsistentDataMessage.Raft _,
                    ConsistentDataMessage.Call _,
                    ConsistentDataMessage.Reply _,
                    ConsistentDataMessage.LockGranted _,
                    ConsistentDataMessage.Forward _,
                    ConsistentDataMessage.Forwarded _,
                    ConsistentDataMessage.ListRequest _,
                    ConsistentDataMessage.ListReply _,
                    ConsistentDataMessage.FlushRequest _,
                    ConsistentDataMessage.FlushReply _ -> {}
        }
    }

    private void appended(Machine sender, AppendEntriesRequest request) {
        String name = (String) request.getGroupId();
        if (group.isEmpty() || RaftGroupNameFormat.restarts(name) > RaftGroupNameFormat.restarts(group)) {
            if (RaftGroupNameFormat.restarts(name) > 0) {
                uncommitted.clear();
                committed = null;
            }
            group = name;
            term = 0;
        }
        if (!name.equals(group)) {
            return;
        }
        if (request.getTerm() > term) {
            term = request.getTerm();
            listener.reached(Moment.ELECTION, sender);
        }
        for (LogEntry entry : request.getLogEntries()) {
            if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change
                    && entry.getIndex() > request.getCommitIndex()
                    && seen.add(name + " " + entry.getTerm() + " " + entry.getIndex())) {
                boolean isRemoval = change.getMode() == MembershipChangeMode.REMOVE_MEMBER;
                String member = ((VoterId) change.getEndpoint()).member();
                boolean isMistake = isRemoval
                        && sender.member.view().voters().contains(member)
                        && sender.mistakesForCrashed(member);
                uncommitted.add(new Configuration(
                        entry.getIndex(), names(change.getVotingMembers()), isMistake ? sender : null));
                withLearners = names(change.getMembers());
                listener.reached(isRemoval ? Moment.REMOVAL : Moment.ADDITION, sender);
            }
        }
        for (Configuration configuration : List.copyOf(uncommitted)) {
            if (configuration.index <= request.getCommitIndex()) {
                uncommitted.remove(configuration);
                if (committed == null || !Set.copyOf(committed.voters).equals(Set.copyOf(configuration.voters))) {
                    committed = configuration;
                }
            }
        }
    }

    private void notifyOnce(String event, Moment moment, Machine sender) {
        if (seen.add(event)) {
            listener.reached(moment, sender);
        }
    }

    private static List<String> names(Collection<RaftEndpoint> members) {
        return members.stream().map(member -> ((VoterId) member).member()).toList();
    }

    /** {@return whether these members are a quorum of every set of voters that is in force, or about to be} */
    boolean isQuorum(List<Machine> survivors) {
        List<List<String>> sets = new ArrayList<>();
        uncommitted.forEach(configuration -> sets.add(configuration.voters));
        sets.add(withLearners);
        world.machines().stream()
                .map(machine -> machine.member.view())
                .filter(LocalRaftGroupView::votes)
                .forEach(view -> sets.add(view.voters()));
        return sets.stream().allMatch(voters -> voters.isEmpty() || isMajority(survivors, voters));
    }

    private static boolean isMajority(List<Machine> machines, List<String> voters) {
        return 2
                        * machines.stream()
                                .filter(machine -> voters.contains(machine.name))
                                .count()
                > voters.size();
    }

    /**
     * {@return a surviving voter of a group that has met the known limit of rejecting firewalls} A leader has begun to remove a running
     * voter that seemed crashed, and the remaining voters have lost their majority before another was added. That leader is preferred.
     */
    Optional<Machine> strandedVoter() {
        // A later leader may have overwritten an entry that seems committed.
        Stream<Configuration> inForce = Stream.ofNullable(committed)
                .filter(change -> world.machines().stream()
                        .anyMatch(voter -> voter.member.view().votes()
                                && Set.copyOf(voter.member.view().voters()).equals(Set.copyOf(change.voters))));
        return Stream.concat(uncommitted.stream(), inForce)
                .filter(change -> change.mistakenLeader != null && !isMajority(world.machines(), change.voters))
                .flatMap(change -> Stream.concat(
                        Stream.ofNullable(change.mistakenLeader),
                        world.machines().stream().filter(machine -> change.voters.contains(machine.name))))
                .filter(voter -> !voter.isKilled())
                .findFirst();
    }

    /** {@return whether the cluster has two members, and both know that they are the only voters} */
    boolean isSettledPair() {
        List<String> names =
                world.machines().stream().map(machine -> machine.name).sorted().toList();
        return names.size() == 2
                && uncommitted.isEmpty()
                && Set.copyOf(withLearners.isEmpty() ? names : withLearners).equals(Set.copyOf(names))
                && world.machines().stream()
                        .map(machine -> machine.member.view())
                        .allMatch(view -> view.votes() && view.voters().equals(names));
    }
}

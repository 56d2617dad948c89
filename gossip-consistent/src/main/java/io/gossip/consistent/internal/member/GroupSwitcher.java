/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import io.gossip.consistent.internal.client.LockAcquireReleaseTracker;
import io.gossip.consistent.internal.client.RaftGroupClient;
import io.gossip.consistent.internal.group.GroupSuccession;
import io.gossip.consistent.internal.group.PeerRaftRoleTable;
import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.group.RaftMessageRoute;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.server.RaftReplicaServer;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves a member from one Raft group to the next. It starts and stops the member's replica, and announces its group and role.
 * Not thread-safe.
 *
 * <p>A group is never repaired in place. An operator's restart and a {@linkplain QuorumRecoveryPolicy quorum recovery} both start a
 * new group with a higher restart count in its name, and every member that learns of the new group moves to it.
 * {@link GroupSuccession} decides which group replaces which. A member with a log moves to no other group, unless
 * {@code quorum-recovery=available} allows it.
 */
final class GroupSwitcher {
    private static final int MAX_FORMER_GROUPS = 64;

    /**
     * What a switch needs from the member.
     *
     * @param wake ends its rest
     * @param keepAlive sends a keep-alive, which carries the {@linkplain #tokenFloor() token floor}
     * @param hasLeft whether it is leaving or has stopped, and so must start no replica
     */
    record Wiring(
            BiConsumer<RaftMessageRoute, ConsistentDataMessage> sender,
            Runnable wake,
            Runnable keepAlive,
            BooleanSupplier hasLeft) {}

    private final String self;
    private final RaftMemberSettings settings;
    private final RaftMemberEnvironment environment;
    private final GroupSuccession groups;
    private final RaftGroupClient client;
    private final LockAcquireReleaseTracker locks;
    private final Wiring member;
    private final QuorumRecoveryPolicy recovery;
    private @Nullable String otherGroup;
    private @Nullable RaftReplicaServer voter;

    /** The last admission in each group, oldest group first. A member without a log may return to a group that it has left. */
    private final Map<String, Long> lastAdmissions = new LinkedHashMap<>();

    private long tokenFloor;
    private String published = "";
    private GroupSuccession.@Nullable Group publishedGroup;
    private long unavailableMillis;

    GroupSwitcher(
            String self,
            RaftMemberSettings settings,
            RaftMemberEnvironment environment,
            GroupSuccession groups,
            RaftGroupClient client,
            LockAcquireReleaseTracker locks,
            Wiring member) {
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.groups = groups;
        this.client = client;
        this.locks = locks;
        this.member = member;
        this.recovery = new QuorumRecoveryPolicy(self, settings, environment);
    }

    /** {@return the name of this member's group, or null if it has none yet} */
    @Nullable
    String group() {
        GroupSuccession.Group own = groups.own();
        return own == null ? null : own.name();
    }

    /** {@return a rival that works, or null if there is none} */
    @Nullable
    String otherGroup() {
        return otherGroup;
    }

    /** {@return this member's replica, or null if it is neither a voter nor a learner} */
    @Nullable
    RaftReplicaServer replica() {
        return voter;
    }

    /** {@return a bound on the tokens of this member's former groups, until its leader has confirmed it; otherwise 0} */
    long tokenFloor() {
        return tokenFloor;
    }

    void floorConfirmed(@Nullable String byGroup, long floor) {
        if (floor == tokenFloor && Objects.equals(byGroup, group())) {
            tokenFloor = 0;
        }
    }

    /** Reacts to the groups that the other members announce. */
    void update(PeerRaftRoleTable announced) {
        groups.update(announced);
        groups.announced().forEach(this::joinGroup);
        reviewRivals();
    }

    /** Must be called at the beginning of each tick. */
    void tick() {
        groups.tick(voter != null && self.equals(voter.leader()));
        reviewRivals();
    }

    /** Must be called at the end of each tick. */
    void countOutage(LocalRaftGroupView view, long elapsedMillis) {
        unavailableMillis = view.trouble() == null ? 0 : unavailableMillis + elapsedMillis;
    }

    private void reviewRivals() {
        otherGroup = groups.workingRival();
        if (otherGroup == null) {
            return;
        }
        // A replica that has only just started gets time to hear from its leader.
        boolean hasNothingToLose = voter == null
                || (!voter.hasLog()
                        && unavailableMillis >= GroupSuccession.SETTLE_TICKS * RaftMemberSettings.TICK_MILLIS);
        if (hasNothingToLose && !groups.hasLeader()) {
            abandonGroupFor(otherGroup);
        }
        String reason = rivalReason();
        if (reason != null) {
            // The other group may have granted the same locks.
            locks.failAll(reason);
            client.endSession(client.session());
        }
    }

    /** {@return why a rival stops this member's operations, or null if none does} */
    @Nullable
    String rivalReason() {
        String group = group();
        if (group == null || otherGroup == null) {
            return null;
        }
        return groups.hasLeader()
                ? RaftFailureMessages.twoGroups(group, otherGroup)
                : RaftFailureMessages.stranded(group, otherGroup);
    }

    /** Joins a group if it is the first, or replaces the current one. */
    void joinGroup(String name) {
        if (groups.mustJoin(name)) {
            abandonGroupFor(name);
        }
    }

    private void abandonGroupFor(String name) {
        logDiscardedState("to join the group " + name + ", after a restart or a recovery");
        moveTo(groups.named(name));
    }

    void logDiscardedState(String reason) {
        if (voter != null && voter.hasState()) {
            environment.error("Discarded this member's copy of the Raft group " + group() + " " + reason
                    + ". Writes that only " + group() + " had are lost, even if they were acknowledged."
                    + " Check the application's data, and restore what is missing");
        }
    }

    private void moveTo(GroupSuccession.Group next) {
        tokenFloor = Math.max(tokenFloor, Math.max(locks.highestToken(), voter == null ? 0 : voter.tokenBound()));
        member.wake.run();
        groups.join(next);
        stopVoting();
        unavailableMillis = 0;
        recovery.reset();
        otherGroup = groups.workingRival();
        publish();
        if (tokenFloor != 0) {
            member.keepAlive.run(); // ahead of the lock requests that are queued again next
        }
        client.endSession(client.session());
    }

    /** Starts a group that supersedes all others, at an operator's request; {@return whether it has maps or counters} */
    boolean restart(LocalRaftGroupView view, boolean allowEmpty) {
        List<String> rivalVoters = groups.rivals().isEmpty() ? null : groups.rivalVoters();
        view.requireRestartable(self, rivalVoters, unavailableMillis, allowEmpty);
        return replaceGroup(groups.next(true), false);
    }

    /** Must be called at each tick while this member has a group. */
    void recoverIfDue(String current, long elapsedMillis) {
        QuorumRecoveryPolicy.Kind kind = recovery.tick(elapsedMillis, current, voter, groups.peers(), groups, client);
        if (kind == QuorumRecoveryPolicy.Kind.NONE || member.hasLeft.getAsBoolean()) {
            return;
        }
        if (kind == QuorumRecoveryPolicy.Kind.YIELD) {
            abandonGroupFor(Objects.requireNonNull(groups.workingRival()));
        } else {
            GroupSuccession.Group next = groups.next(kind == QuorumRecoveryPolicy.Kind.TIE_BREAK);
            recovery.log(kind, current, next.name(), replaceGroup(next, true));
        }
    }

    /** {@return whether the new group has maps or counters} */
    private boolean replaceGroup(GroupSuccession.Group next, boolean isAutomatic) {
        RaftReplicaServer former = voter;
        List<List<StateMachineSnapshotEntry>> exportedState = former == null ? List.of() : former.stopAndExport();
        moveTo(next);
        becomeVoter(new InitialRaftGroupConfiguration(next.name(), List.of(self)), 0, exportedState);
        if (isAutomatic && voter != null) {
            voter.awaitSecondVoter();
        }
        return exportedState.stream()
                .flatMap(List::stream)
                .anyMatch(item -> item instanceof MapEntry || item instanceof Counter);
    }

    /** Starts an empty replica, unless the invitation is outdated. */
    void becomeVoter(InitialRaftGroupConfiguration initialVoters, long admission) {
        becomeVoter(initialVoters, admission, List.of());
    }

    private void becomeVoter(
            InitialRaftGroupConfiguration initialVoters,
            long admission,
            List<List<StateMachineSnapshotEntry>> exportedState) {
        joinGroup(initialVoters.group());
        if (admission <= lastAdmissions.getOrDefault(initialVoters.group(), -1L)
                || !initialVoters.group().equals(group())
                || environment.isLite()
                || member.hasLeft.getAsBoolean()) {
            return; // starting the same voter twice would lose its votes and its log
        }
        lastAdmissions.put(initialVoters.group(), admission);
        if (lastAdmissions.size() > MAX_FORMER_GROUPS) {
            lastAdmissions.remove(lastAdmissions.keySet().iterator().next());
        }
        stopVoting();
        RaftReplicaServer node = new RaftReplicaServer(
                initialVoters, new VoterId(self, admission), settings, environment, member.sender, member.wake);
        member.wake.run();
        node.start(exportedState);
        voter = node;
        publish();
    }

    void stopVoting() {
        RaftReplicaServer node = voter;
        voter = null;
        if (node != null) {
            node.stop();
            publish();
        }
    }

    /** Announces the group and the role if they have changed, and tells the client which voters to ask. */
    void publish() {
        GroupSuccession.Group own = groups.own();
        if (own != null && !own.superseded().isEmpty() && !own.equals(publishedGroup)) {
            publishedGroup = own;
            environment.publishSuperseded(own); // first, so that nobody takes the new group for a rival
        }
        RaftReplicaServer node = voter;
        String role = node == null || !node.votes()
                ? ""
                : self.equals(node.leader())
                        ? RaftGroupMembershipAnnouncement.LEADER
                        : RaftGroupMembershipAnnouncement.VOTER;
        String text = own == null ? "" : own.name() + role;
        if (!text.equals(published)) {
            published = text;
            environment.publish(text);
        }
        updateClient();
    }

    private void updateClient() {
        String name = group();
        if (name != null) {
            TreeSet<String> voters = new TreeSet<>(groups.peers().voters(name));
            if (voter != null) {
                voters.add(self);
            }
            client.setGroup(name, List.copyOf(voters));
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import io.gossip.consistent.internal.client.ClientSessionLease;
import io.gossip.consistent.internal.client.HeldLock;
import io.gossip.consistent.internal.client.LockAcquireReleaseTracker;
import io.gossip.consistent.internal.client.PagedMapReader;
import io.gossip.consistent.internal.client.RaftGroupClient;
import io.gossip.consistent.internal.group.GroupSuccession;
import io.gossip.consistent.internal.group.PeerRaftRoleTable;
import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.group.RaftMessageRoute;
import io.gossip.consistent.internal.group.RejectedOperationException;
import io.gossip.consistent.internal.group.RelayingRaftMessageRouter;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Outcome;
import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.message.VoterReport;
import io.gossip.consistent.internal.server.RaftReplicaServer;
import io.gossip.consistent.internal.server.VoterSpreadScorer;
import io.gossip.consistent.internal.state.ListingQuery;
import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import io.gossip.consistent.internal.state.StateMachineOperation.KeepAlive;
import io.gossip.consistent.internal.state.StateMachineResponse;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One member of the cluster's Raft group. It bootstraps or discovers the group, becomes a voter when the leader asks it
 * to, and submits the application's operations.
 *
 * <p>A group is never repaired in place. An operator's restart and a {@linkplain QuorumRecoveryPolicy quorum recovery} both start a
 * new group with a higher restart count in its name, and every member that learns of the new group moves to it.
 * {@link GroupSuccession} decides which group replaces which. A member with a log moves to no other group, unless
 * {@code quorum-recovery=available} allows it.
 *
 * <p><b>Threads:</b> confined to the thread of its environment.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a keep-alive that is lost is followed by another
public final class RaftGroupMember {

    /** A resting voter without a session has no lease to renew. Its keep-alives only check that the leader still serves it. */
    private static final int TICKS_BETWEEN_CHECKS = 5 * Ticker.TICKS_BETWEEN_KEEP_ALIVES;

    private static final int MAX_FORMER_GROUPS = 64;

    private final String self;
    private final RaftMemberSettings settings;
    private final RaftMemberEnvironment environment;
    private final RelayingRaftMessageRouter router;
    private final InitialVotersPaxosDriver bootstrap;
    private final QuorumRecoveryPolicy recovery;
    private final GroupSuccession groups;
    private final ClientSessionLease lease;
    private final RaftGroupClient client;
    private final LockAcquireReleaseTracker locks;
    private final ListingClient listings;
    private final Ticker ticker;
    private PeerRaftRoleTable peers = new PeerRaftRoleTable(Map.of(), Set.of());
    private @Nullable String group;
    private @Nullable String otherGroup;
    private @Nullable RaftReplicaServer voter;

    /** The last admission in each group, oldest group first. A member without a log may return to a group that it has left. */
    private final Map<String, Long> lastAdmissions = new LinkedHashMap<>();

    /** A bound on the tokens of this member's former group, until the leader of the new one has confirmed it; otherwise 0. */
    private long tokenFloor;

    private String published = "";
    private GroupSuccession.@Nullable Group publishedGroup;
    private int unavailableTicks;
    private @Nullable LocalGracefulLeaveProgress gracefulLeave;
    private @Nullable CompletableFuture<Void> memberSearch;
    private @Nullable VoterRollCall rollCall;
    private boolean isStopped;
    private boolean hasLeaveTimedOut;
    private long refused;

    /**
     * Creates a member. {@code self} must be a name that no member has had before, not even an earlier run of the same
     * program.
     */
    public RaftGroupMember(String self, RaftMemberSettings settings, RaftMemberEnvironment environment) {
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.router = new RelayingRaftMessageRouter(self, environment, this::received);
        this.bootstrap = new InitialVotersPaxosDriver(self, settings, environment, this::send);
        this.recovery = new QuorumRecoveryPolicy(self, settings, environment);
        this.groups = new GroupSuccession(environment);
        this.lease = new ClientSessionLease(settings.leaseMillis(), environment);
        this.client =
                new RaftGroupClient(self, environment, this::send, lease, this::sessionEnded, bootstrap::describeWait);
        this.locks = new LockAcquireReleaseTracker(client, lease, environment);
        this.listings = new ListingClient(self, environment, this::send);
        this.ticker = new Ticker(environment, environment::nanoTime, this::isIdle, this::tick, environment::restEnded);
    }

    private void sessionEnded(long session) {
        locks.sessionEnded(session);
    }

    private boolean hasLeft() {
        return isStopped || gracefulLeave != null;
    }

    /** Starts the timer. */
    public void start() {
        if (!isStopped) {
            ticker.start();
        }
    }

    /** {@return whether this member has been idle for a while, and ticks less often} */
    public boolean isResting() {
        return ticker.isResting();
    }

    /** {@return whether the group works, and nothing waits for a tick except the next keep-alive} */
    private boolean isIdle() {
        return rollCall == null
                && tokenFloor == 0
                && groups.rivals().isEmpty()
                && locks.isIdle()
                && client.isIdle()
                && !lease.awaitsConfirmation()
                && (voter == null || voter.isIdle())
                && view().trouble() == null;
    }

    /**
     * Updates the membership from gossip.
     *
     * @param members the other live members, each with its announced group and role. The announcement is empty before a
     *     member has a group
     * @param departed the members that are known to be gone, rather than just unreachable
     */
    public void updateMembership(Map<String, String> members, Set<String> departed) {
        Set<String> before = peers.live().keySet();
        PeerRaftRoleTable updated = new PeerRaftRoleTable(members, departed);
        if (!updated.equals(peers)) {
            ticker.wake();
        }
        peers = updated;
        before.stream().filter(member -> !members.containsKey(member)).forEach(client::memberLost);
        lease.setLimited(mayBeLedByOldVersion());
        groups.update(peers);
        groups.announced().forEach(this::joinGroup);
        reviewRivals();
        if (voter != null && !before.containsAll(members.keySet())) {
            voter.observe(candidates(), departed); // a starting member may be waiting for its promotion
        }
        publish();
        reviewRollCall();
    }

    /**
     * Returns a future that completes when this member has replaced a missing voter, or when the group lacks none, has no
     * quorum or does not exist.
     */
    public CompletableFuture<Void> awaitVoters() {
        VoterRollCall call = rollCall == null ? new VoterRollCall(self, settings.voters()) : rollCall;
        rollCall = call;
        ticker.wake();
        probeVoters();
        return call.done;
    }

    private void probeVoters() {
        reviewRollCall();
        if (rollCall != null) {
            rollCall.silentVoters(view()).forEach(silent -> client.probe(RaftMessageRoute.direct(silent)));
        }
    }

    private void reviewRollCall() {
        VoterRollCall call = rollCall;
        if (call != null && (isStopped || call.isOver(view()))) {
            rollCall = null;
            publish();
            call.done.complete(null);
        }
    }

    private void reviewRivals() {
        otherGroup = groups.workingRival();
        if (otherGroup == null) {
            return;
        }
        // A replica that has only just started gets time to hear from its leader.
        boolean hasNothingToLose =
                voter == null || (!voter.hasLog() && unavailableTicks >= GroupSuccession.SETTLE_TICKS);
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

    private @Nullable String rivalReason() {
        if (group == null || otherGroup == null) {
            return null;
        }
        return groups.hasLeader()
                ? RaftFailureMessages.twoGroups(group, otherGroup)
                : RaftFailureMessages.stranded(group, otherGroup);
    }

    private boolean mayBeLedByOldVersion() {
        return settings.leaseMillis() > RaftMemberSettings.LEGACY_LEASE_MILLIS
                && Stream.concat(
                                peers.live().keySet().stream(),
                                PeerRaftRoleTable.unreachableVoters(environment, group).stream())
                        .anyMatch(member -> !environment.describe(member).supportsRaftV2());
    }

    private void updateClient() {
        String name = group;
        if (name != null) {
            TreeSet<String> voters = new TreeSet<>(peers.voters(name));
            if (voter != null) {
                voters.add(self);
            }
            client.setGroup(name, List.copyOf(voters));
        }
    }

    /** Handles a message from another member, and drops it if it is malformed. */
    public void received(String from, byte[] bytes) {
        if (!isStopped) {
            router.received(from, bytes);
        }
        if (rollCall != null) {
            rollCall.heard(from, view());
            reviewRollCall();
        }
    }

    private void received(RaftMessageRoute from, ConsistentDataMessage message) {
        RaftReplicaServer node = voter;
        if (message instanceof ConsistentDataMessage.Raft raft) {
            if (node != null
                    && node.self().admission() == raft.admission()
                    && raft.message().getGroupId().equals(group)) {
                node.receive(raft.message());
            }
        } else if (message instanceof ConsistentDataMessage.Call call) {
            if (!(call.request().command() instanceof KeepAlive alive) || alive.isLeaving()) {
                ticker.wake();
            }
            if (node != null && call.group().equals(group)) {
                node.serve(from, call.request());
            } else {
                send(from, new ConsistentDataMessage.Reply(call.request().number(), Outcome.RETRY, null, null));
            }
        } else if (message instanceof ConsistentDataMessage.Reply reply) {
            if (reply.outcome() != Outcome.SUCCESS) {
                ticker.wake();
            }
            client.replied(from, reply);
        } else if (message instanceof ConsistentDataMessage.LockGranted granted) {
            locks.granted(granted.session(), granted.requestId(), granted.token());
        } else if (message instanceof ConsistentDataMessage.StartReplica start) {
            becomeVoter(start.initialVoters(), start.admission(), List.of());
        } else if (message instanceof ConsistentDataMessage.GroupExists existing) {
            joinGroup(existing.group());
        } else if (message instanceof ConsistentDataMessage.ListRequest request) {
            VoterReport report = node != null && node.votes() && request.group().equals(group)
                    ? node.report(request.query(), settings.maxStateBytes())
                    : null;
            send(from, new ConsistentDataMessage.ListReply(request.number(), report));
        } else if (message instanceof ConsistentDataMessage.ListReply reply) {
            listings.replied(from.member(), reply);
        } else {
            receivedBootstrap(from.member(), message);
        }
    }

    private void receivedBootstrap(String from, ConsistentDataMessage message) {
        String known = group;
        if (known == null) {
            InitialRaftGroupConfiguration initialVoters = bootstrap.received(from, message);
            if (initialVoters != null) {
                joinGroup(initialVoters.group());
                initialVoters
                        .members()
                        .forEach(member -> send(member, new ConsistentDataMessage.StartReplica(initialVoters, 0)));
            }
        } else if (message instanceof ConsistentDataMessage.Prepare
                || message instanceof ConsistentDataMessage.Accept) {
            send(from, new ConsistentDataMessage.GroupExists(known));
        }
    }

    /** Joins a group if it is the first, or replaces the current one. */
    private void joinGroup(String name) {
        if (groups.mustJoin(name)) {
            abandonGroupFor(name);
        }
    }

    private void abandonGroupFor(String name) {
        logDiscardedState("to join the group " + name + ", after a restart or a recovery");
        moveTo(groups.named(name));
    }

    private void logDiscardedState(String reason) {
        if (voter != null && voter.hasState()) {
            environment.error("Discarded this member's copy of the Raft group " + group + " " + reason
                    + ". Writes that only " + group + " had are lost, even if they were acknowledged."
                    + " Check the application's data, and restore what is missing");
        }
    }

    private void moveTo(GroupSuccession.Group next) {
        tokenFloor = Math.max(tokenFloor, Math.max(locks.highestToken(), voter == null ? 0 : voter.tokenBound()));
        ticker.wake();
        group = next.name();
        groups.join(next);
        stopVoting();
        unavailableTicks = 0;
        recovery.reset();
        otherGroup = groups.workingRival();
        publish();
        if (tokenFloor != 0) {
            sendKeepAlive(); // ahead of the lock requests that are queued again next
        }
        client.endSession(client.session());
    }

    /**
     * Starts a new group on this member, which all other members then join. It replaces this member's group,
     * and supersedes the rivals that live members belong to. Maps and counters are taken from this member's log, and are empty if it has none.
     * Locks become free when their leases end.
     *
     * @param allowEmpty whether to restart even if this member is not a voter
     * @return whether the new group has maps or counters
     * @throws IllegalStateException if this member has left, or if a restart would lose data needlessly
     */
    public boolean restart(boolean allowEmpty) {
        if (hasLeft()) {
            throw new IllegalStateException(RaftFailureMessages.LEFT);
        }
        List<String> rivalVoters = groups.rivals().isEmpty() ? null : groups.rivalVoters();
        view().requireRestartable(self, rivalVoters, unavailableTicks * RaftMemberSettings.TICK_MILLIS, allowEmpty);
        return replaceGroup(groups.next(true), false);
    }

    private void recoverIfDue(String current) {
        QuorumRecoveryPolicy.Kind kind = recovery.tick(current, voter, peers, groups, client);
        if (kind == QuorumRecoveryPolicy.Kind.NONE || hasLeft()) {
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
                .anyMatch(item -> item instanceof MapEntry
                        || item instanceof Counter);
    }

    private void becomeVoter(
            InitialRaftGroupConfiguration initialVoters,
            long admission,
            List<List<StateMachineSnapshotEntry>> exportedState) {
        joinGroup(initialVoters.group());
        if (admission <= lastAdmissions.getOrDefault(initialVoters.group(), -1L)
                || !initialVoters.group().equals(group)
                || gracefulLeave != null) {
            return; // starting the same voter twice would lose its votes and its log
        }
        lastAdmissions.put(initialVoters.group(), admission);
        if (lastAdmissions.size() > MAX_FORMER_GROUPS) {
            lastAdmissions.remove(lastAdmissions.keySet().iterator().next());
        }
        stopVoting();
        RaftReplicaServer node = new RaftReplicaServer(
                initialVoters, new VoterId(self, admission), settings, environment, this::send, ticker::wake);
        ticker.wake();
        node.start(exportedState);
        voter = node;
        publish();
    }

    private void stopVoting() {
        RaftReplicaServer node = voter;
        voter = null;
        if (node != null) {
            node.stop();
            publish();
        }
    }

    private void publish() {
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
        String text = group == null ? "" : group + role;
        if (!text.equals(published)) {
            published = text;
            environment.publish(text);
        }
        updateClient();
    }

    private void tick(long number) {
        lease.tick();
        locks.tick();
        groups.tick(voter != null && self.equals(voter.leader()));
        reviewRivals();
        SortedSet<String> members = candidates();
        String current = group;
        if (current == null) {
            bootstrap.tick(members);
        } else {
            recoverIfDue(current);
        }
        RaftReplicaServer node = voter;
        if (node != null) {
            node.tick(members, peers.gone());
            if (node.isRemoved()) {
                stopVoting();
            }
            publish(); // it may have been elected
        }
        boolean isKnownToLeader = client.session() != 0 || voter != null || tokenFloor != 0;
        boolean isUrgent = lease.awaitsConfirmation() || gracefulLeave != null;
        int interval = isResting() && client.session() == 0 ? TICKS_BETWEEN_CHECKS : Ticker.TICKS_BETWEEN_KEEP_ALIVES;
        if (isKnownToLeader && (number % interval == 0 || isUrgent)) {
            sendKeepAlive();
        }
        client.tick();
        probeVoters();
        unavailableTicks = view().trouble() == null ? 0 : unavailableTicks + 1;
        client.endSilentSession(2 * settings.leaseMillis() / RaftMemberSettings.TICK_MILLIS);
        closeSessionIfDue(); // also one that was still being opened when this member began to leave
        stopIfReleased();
    }

    /** {@return the live members that can vote in this member's group, including this one} */
    private SortedSet<String> candidates() {
        TreeSet<String> members = new TreeSet<>(peers.outside(groups.rivals()));
        members.add(self);
        return members;
    }

    private void stopIfReleased() {
        if (gracefulLeave == null || isStopped) {
            return;
        }
        boolean isReleased = (voter == null || isLastMember(voter)) && client.session() == 0;

        if (isReleased || gracefulLeave.isOverdue(environment.nanoTime(), client)) {
            hasLeaveTimedOut = !isReleased;
            boolean hasNoSuccessor = candidates().size() == 1 || !groups.hasLeader();
            if (hasNoSuccessor && !groups.rivals().isEmpty()) {
                logDiscardedState("because it stopped, while other members belong to " + groups.rivals());
            } else if (candidates().size() == 1 && voter != null && voter.hasData()) {
                environment.warn("This member leaves although consistent maps and counters may be lost: it knows no"
                        + " reachable member that can take its vote. This is normal when the whole cluster stops;"
                        + " otherwise stop a member only while another one is ready");
            } else if (hasLeaveTimedOut && voter != null && voter.hasData()) {
                environment.warn("This member leaves although consistent maps and counters may be lost: no member has"
                        + " taken its vote in time. Keep the other voters running, and check 'gossip group status'");
            }
            stop();
        }
    }

    /** A voter with state first asks the seed nodes, because one that has just restarted can be ready and still unknown. */
    private boolean isLastMember(RaftReplicaServer node) {
        if (candidates().size() > 1) {
            return false;
        }
        if (memberSearch == null && node.hasState()) {
            memberSearch = environment.findMembers();
            if (!memberSearch.isDone()) {
                memberSearch.thenRun(this::stopIfReleased);
            }
        }
        return memberSearch == null || memberSearch.isDone();
    }

    /** {@return whether this member stopped before the group had confirmed that it left} */
    public boolean hasLeaveTimedOut() {
        return hasLeaveTimedOut;
    }

    private void sendKeepAlive() {
        RaftReplicaServer node = voter;
        long admission = node == null ? 0 : node.self().admission();
        long session = client.session();
        long floor = tokenFloor;
        String sentIn = group;
        client.callUrgently(new KeepAlive(self, admission, gracefulLeave != null, locks.heldCount(), floor))
                .thenAccept(response -> {
                    if (response.isSessionAlive()) {
                        locks.keepAliveCompleted(session, response);
                    } else {
                        client.endSession(session);
                    }
                    if (floor == tokenFloor && Objects.equals(sentIn, group)) {
                        tokenFloor = 0;
                    }
                    if (!response.isReplica() && node != null && node == voter) {
                        stopVoting(); // it was removed without being notified
                    }
                });
    }

    private void send(String member, ConsistentDataMessage message) {
        send(RaftMessageRoute.direct(member), message);
    }

    private void send(RaftMessageRoute route, ConsistentDataMessage message) {
        if (!isStopped) {
            router.send(route, message);
        }
    }

    /**
     * Submits a command. The future fails with a {@link RejectedOperationException} or another {@link IllegalStateException} that gives
     * the reason.
     */
    public <R extends StateMachineResponse> CompletableFuture<R> call(StateMachineOperation<R> command) {
        return unlessUnavailable(() -> client.submit(command, RaftGroupClient.TIMEOUT_NANOS).response);
    }

    /** {@return the entries of a map at one point in time} With {@code isKeysOnly}, the values may be empty. */
    public CompletableFuture<Map<String, String>> entries(String map, boolean isKeysOnly) {
        return unlessUnavailable(() -> PagedMapReader.read(client, map, isKeysOnly));
    }

    /** {@return a listing from one of the voters} It needs no quorum. */
    public CompletableFuture<VoterReport> list(ListingQuery query) {
        return hasLeft()
                ? CompletableFuture.failedFuture(ListingClient.failure(RaftFailureMessages.LEFT))
                : listings.fetch(view(), query);
    }

    /** {@return the size of the maps and counters in this member's copy of the state, or 0 if it has none} */
    public long stateBytes() {
        return voter == null ? 0 : voter.bytes();
    }

    /** Requests a lock. The future fails after {@code timeoutMillis}, and cancelling it withdraws the request. */
    public CompletableFuture<HeldLock> acquire(String lock, long timeoutMillis) {
        return unlessUnavailable(() -> locks.acquire(lock, timeoutMillis));
    }

    /** {@return the lease of this member's locks, which any thread may read} */
    public ClientSessionLease lease() {
        return lease;
    }

    /** {@return the time until this member's locks are lost, unless the lease is renewed; 0 or less if it has expired} */
    public long leaseRemainingMillis() {
        return lease.remainingMillis();
    }

    /** {@return the length of this member's lease at the leader} */
    public long leaseMillis() {
        return lease.effectiveMillis();
    }

    private <T> CompletableFuture<T> unlessUnavailable(Supplier<CompletableFuture<T>> operation) {
        ticker.wake();
        String reason = unavailableReason();
        CompletableFuture<T> result =
                reason == null ? operation.get() : CompletableFuture.failedFuture(new IllegalStateException(reason));
        result.whenComplete((value, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            refused += cause instanceof IllegalStateException && !result.isCancelled() ? 1 : 0;
        });
        return result;
    }

    private @Nullable String unavailableReason() {
        if (hasLeft()) {
            return RaftFailureMessages.LEFT;
        }
        return rivalReason();
    }

    /** {@return the group as this member sees it} */
    public LocalRaftGroupView view() {
        RaftReplicaServer node = voter != null && voter.votes() ? voter : null;
        String leader = node == null ? peers.leader(group) : node.leader();
        if (leader == null && client.isForwarding()) {
            leader = client.leader();
        }
        String trouble = unavailableReason();
        if (trouble == null && (leader == null || client.isSilentFor(RaftGroupClient.TIMEOUT_NANOS))) {
            trouble = group == null ? bootstrap.describeWait() : RaftFailureMessages.NO_QUORUM;
        }
        List<String> voters = node == null ? peers.voters(group) : node.voters();
        return new LocalRaftGroupView(group, leader, voters, node != null, otherGroup, refused, trouble);
    }

    /** {@return warnings about risks that do not stop operations} */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        LocalRaftGroupView view = view();
        String zone = new VoterSpreadScorer(environment::describe).zoneWithQuorum(view.voters());
        if (zone != null) {
            warnings.add("The zone " + zone + " holds a quorum of the voters, so the group would not survive its loss."
                    + " Run members in three zones");
        }
        if (view.otherGroup() == null) {
            groups.rivals().stream()
                    .filter(rival -> peers.leader(rival) == null)
                    .forEach(rival -> warnings.add(RaftFailureMessages.idleRival(rival, peers.voters(rival))));
        }
        return warnings;
    }

    /**
     * Releases this member's locks, hands its vote over, and stops. The future completes when the member has stopped.
     */
    public CompletableFuture<Void> leave() {
        LocalGracefulLeaveProgress left = gracefulLeave;
        if (left == null && isStopped) {
            return CompletableFuture.completedFuture(null);
        }
        if (left == null) {
            left = new LocalGracefulLeaveProgress(environment.nanoTime(), locks.hasWatchedLocks());
            gracefulLeave = left;
            ticker.wake();
            locks.failAll(RaftFailureMessages.LEFT);
            closeSessionIfDue();
            if (voter != null) {
                sendKeepAlive();
            }
            stopIfReleased();
        }
        return left.done;
    }

    /** Frees the locks. The request is queued, so that the operations that were started before it are applied first. */
    private void closeSessionIfDue() {
        long session = client.session();
        if (gracefulLeave != null && gracefulLeave.startsClosing(session, environment.nanoTime())) {
            client.submit(new EndSession(session), LocalGracefulLeaveProgress.MAX_NANOS)
                    .response
                    .thenAccept(ended -> {
                        client.endSession(session);
                        stopIfReleased();
                    });
        }
    }

    /** Stops immediately, without leaving the group. */
    public void stop() {
        if (!isStopped) {
            isStopped = true;
            ticker.stop();
            stopVoting();
            locks.failAll(RaftFailureMessages.LEFT);
            client.stop();
            listings.stop();
            reviewRollCall();
        }
        if (gracefulLeave != null) {
            gracefulLeave.done.complete(null);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.common.internal.keys.RaftGroupKey;
import io.gossip.consistent.internal.message.Founders;
import io.gossip.consistent.internal.message.Message;
import io.gossip.consistent.internal.message.Message.Outcome;
import io.gossip.consistent.internal.message.Voter;
import io.gossip.consistent.internal.state.Answer;
import io.gossip.consistent.internal.state.Command;
import io.gossip.consistent.internal.state.Fact;
import io.gossip.transport.internal.timer.TimerHandle;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One member's part in the cluster's Raft group. It bootstraps or finds the group, votes when the leader asks it to, and submits the
 * application's operations.
 *
 * <p>A group is never repaired in place. An operator's restart and a {@link Recovery} both start a new group with a higher restart
 * count in its name, and every member that hears of it moves over.
 *
 * <p><b>Threads:</b> confined to the thread of its environment.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a keep-alive that is lost is followed by another
public final class GroupMember {
    static final long TICK_MILLIS = 100;
    private static final int TICKS_BETWEEN_KEEP_ALIVES = 4;

    private final String self;
    private final GroupSettings settings;
    private final Environment environment;
    private final Router router;
    private final GroupBootstrap bootstrap;
    private final Recovery recovery;
    private final Lease lease;
    private final GroupClient client;
    private final LockRequests locks;
    private Peers peers = new Peers(Map.of(), Set.of());
    private @Nullable String group;
    private @Nullable String otherGroup;
    private @Nullable VoterNode voter;
    private long lastAdmission = -1;

    /** A bound on the tokens of this member's former group, until the leader of the new one has confirmed it; otherwise 0. */
    private long tokenFloor;

    private String published = "";
    private int ticks;
    private int troubledTicks;
    private TimerHandle timer = TimerHandle.NONE;
    private @Nullable Departure departure;
    private boolean isStopped;
    private boolean hasLeaveTimedOut;
    private long refused;

    /** {@code self} is a name that no member had before, not even an earlier run of the same program. */
    public GroupMember(String self, GroupSettings settings, Environment environment) {
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.router = new Router(self, environment, this::received);
        this.bootstrap = new GroupBootstrap(self, settings, environment, this::send);
        this.recovery = new Recovery(self, settings, environment);
        this.lease = new Lease(settings.sessionMillis(), environment.nanoTime());
        this.client = new GroupClient(self, environment, this::send, lease, this::sessionEnded);
        this.locks = new LockRequests(client, lease, environment);
    }

    private void sessionEnded(long session) {
        locks.sessionEnded(session);
    }

    private boolean hasLeft() {
        return isStopped || departure != null;
    }

    /** Starts the timer. */
    public void start() {
        tick();
    }

    /**
     * Takes the current membership from gossip.
     *
     * @param members the other live members, and the text that each has published; empty if it has no group yet
     * @param departed the members that are certainly gone, and not only silent
     */
    public void look(Map<String, String> members, Set<String> departed) {
        Set<String> before = peers.live().keySet();
        peers = new Peers(members, departed);
        before.stream().filter(member -> !members.containsKey(member)).forEach(client::memberLost);
        lease.setLimited(mayBeLedByOldVersion());
        peers.groups().forEach(this::joinGroup);
        otherGroup = group == null ? null : peers.rivalOf(group);
        if (group != null && otherGroup != null) {
            // The other group may have granted the same locks.
            locks.failAll(Reasons.twoGroups(group, otherGroup));
            client.endSession(client.session());
        }
        updateClient();
    }

    private boolean mayBeLedByOldVersion() {
        return settings.sessionMillis() > Lease.FIXED_MILLIS
                && Stream.concat(
                                peers.live().keySet().stream(),
                                new Peers(environment.silentMembers(), Set.of()).voters(group).stream())
                        .anyMatch(member -> !environment.describe(member).isCurrent());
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

    /** Takes a message of another member, and drops it if it is malformed. */
    public void received(String from, byte[] bytes) {
        if (!isStopped) {
            router.received(from, bytes);
        }
    }

    private void received(Route from, Message message) {
        VoterNode node = voter;
        if (message instanceof Message.Raft raft) {
            if (node != null
                    && node.self().admission() == raft.admission()
                    && raft.message().getGroupId().equals(group)) {
                node.receive(raft.message());
            }
        } else if (message instanceof Message.Call call) {
            if (node != null && call.group().equals(group)) {
                node.serve(from, call.request());
            } else {
                send(from, new Message.Reply(call.request().number(), Outcome.ASK_AGAIN, null, null));
            }
        } else if (message instanceof Message.Reply reply) {
            client.replied(from, reply);
        } else if (message instanceof Message.Granted granted) {
            locks.granted(granted.session(), granted.claim(), granted.token());
        } else if (message instanceof Message.Vote vote) {
            becomeVoter(vote.founders(), vote.admission(), List.of());
        } else if (message instanceof Message.Belong belong) {
            joinGroup(belong.group());
        } else {
            receivedBootstrap(from.member(), message);
        }
    }

    private void receivedBootstrap(String from, Message message) {
        String known = group;
        if (known == null) {
            Founders founders = bootstrap.received(from, message);
            if (founders != null) {
                joinGroup(founders.group());
                founders.members().forEach(member -> send(member, new Message.Vote(founders, 0)));
            }
        } else if (message instanceof Message.Prepare || message instanceof Message.Propose) {
            send(from, new Message.Belong(known));
        }
    }

    /** Joins a group if it is the first, or has a higher restart count than the current one. */
    private void joinGroup(String name) {
        if (group != null && GroupName.restarts(name) <= GroupName.restarts(group)) {
            return;
        }
        tokenFloor = Math.max(tokenFloor, Math.max(locks.highestToken(), voter == null ? 0 : voter.tokenBound()));
        group = name;
        stopVoting();
        lastAdmission = -1;
        troubledTicks = 0;
        recovery.reset();
        otherGroup = peers.rivalOf(name);
        publish();
        if (tokenFloor != 0) {
            sendKeepAlive(); // ahead of the lock requests that are queued again next
        }
        client.endSession(client.session());
    }

    /**
     * Starts a new group at this member, which all others then join, in place of one that has lost its quorum, or of two groups. Maps
     * and counters are as this member's log has them, or empty if it has none. Locks become free when their leases end.
     *
     * @param allowEmpty whether to do it although this member does not vote
     * @return whether it had maps or counters
     * @throws IllegalStateException if this member has left, or a restart would only do harm
     */
    public boolean restart(boolean allowEmpty) {
        if (hasLeft()) {
            throw new IllegalStateException(Reasons.LEFT);
        }
        view().requireRestartable(troubledTicks * TICK_MILLIS, allowEmpty);
        return replaceGroup(false);
    }

    private void recoverIfDue(String current) {
        Recovery.Kind kind = recovery.tick(current, voter, peers, client);
        if (kind != Recovery.Kind.NONE && !hasLeft()) {
            boolean hadData = replaceGroup(true);
            recovery.log(kind, current, Objects.requireNonNull(group), hadData);
        }
    }

    /** {@return whether the new group has maps or counters} */
    private boolean replaceGroup(boolean isAutomatic) {
        VoterNode former = voter;
        List<List<Fact>> legacy = former == null ? List.of() : former.stopAndExport();
        int restarts = group == null ? 0 : GroupName.restarts(group); // it belongs to the latest that it has heard of
        becomeVoter(new Founders(GroupName.create(restarts + 1, environment.random()), List.of(self)), 0, legacy);
        if (isAutomatic && voter != null) {
            voter.awaitSecondVoter();
        }
        return legacy.stream()
                .flatMap(List::stream)
                .anyMatch(fact -> fact.kind() == Fact.Kind.ENTRY || fact.kind() == Fact.Kind.COUNTER);
    }

    private void becomeVoter(Founders founders, long admission, List<List<Fact>> legacy) {
        joinGroup(founders.group());
        if (admission <= lastAdmission || !founders.group().equals(group) || departure != null) {
            return; // to be the same voter twice would be to forget its votes and its log
        }
        lastAdmission = admission;
        stopVoting();
        VoterNode node = new VoterNode(founders, new Voter(self, admission), settings, environment, this::send);
        node.start(legacy);
        voter = node;
        publish();
    }

    private void stopVoting() {
        VoterNode node = voter;
        voter = null;
        if (node != null) {
            node.stop();
            publish();
        }
    }

    private void publish() {
        VoterNode node = voter;
        String role = node == null || !node.votes()
                ? ""
                : self.equals(node.leader()) ? RaftGroupKey.LEADER : RaftGroupKey.VOTER;
        String text = group == null ? "" : group + role;
        if (!text.equals(published)) {
            published = text;
            environment.publish(text);
        }
        updateClient();
    }

    private void tick() {
        if (isStopped) {
            return;
        }
        timer = environment.setTimer(TICK_MILLIS, this::tick);
        locks.tick();
        TreeSet<String> members = new TreeSet<>(peers.live().keySet());
        members.add(self);
        String current = group;
        if (current == null) {
            bootstrap.tick(members);
        } else {
            recoverIfDue(current);
        }
        VoterNode node = voter;
        if (node != null) {
            node.tick(members, peers.gone());
            if (node.isRemoved()) {
                stopVoting();
            }
            publish(); // it may have been elected
        }
        boolean isKnownToLeader = client.session() != 0 || voter != null || tokenFloor != 0;
        if (isKnownToLeader && (ticks % TICKS_BETWEEN_KEEP_ALIVES == 0 || departure != null)) {
            sendKeepAlive();
        }
        ticks++;
        client.tick();
        troubledTicks = view().trouble() == null ? 0 : troubledTicks + 1;
        client.endSilentSession(2 * settings.sessionMillis() / TICK_MILLIS);
        closeSessionIfDue(); // also one that was still being opened when this member began to leave
        stopIfReleased();
    }

    private void stopIfReleased() {
        boolean isReleased = (voter == null || peers.live().isEmpty()) && client.session() == 0;
        if (departure != null && (isReleased || departure.isOverdue(environment.nanoTime(), client))) {
            hasLeaveTimedOut = !isReleased;
            stop();
        }
    }

    /** {@return whether this member stopped before the group had confirmed that it left} */
    public boolean hasLeaveTimedOut() {
        return hasLeaveTimedOut;
    }

    private void sendKeepAlive() {
        VoterNode node = voter;
        long admission = node == null ? 0 : node.self().admission();
        long session = client.session();
        long floor = tokenFloor;
        String sentIn = group;
        client.callUrgently(Command.presence(self, admission, departure != null, locks.heldCount(), floor))
                .thenAccept(answer -> {
                    if (answer.isDone()) {
                        locks.keepAliveAnswered(session, answer);
                    } else {
                        client.endSession(session);
                    }
                    if (floor == tokenFloor && Objects.equals(sentIn, group)) {
                        tokenFloor = 0;
                    }
                    if (answer.number() == 0 && node != null && node == voter) {
                        stopVoting(); // it was removed without hearing of it
                    }
                });
    }

    private void send(String member, Message message) {
        send(Route.direct(member), message);
    }

    private void send(Route route, Message message) {
        if (!isStopped) {
            router.send(route, message);
        }
    }

    /** {@return the group's answer} Fails with a {@link Rejection} or another {@link IllegalStateException} that says why. */
    public CompletableFuture<Answer> call(Command command) {
        return unlessRefused(() -> client.submit(command, GroupClient.TIMEOUT_NANOS).answer);
    }

    /** {@return the entries of a map at one moment} With {@code isKeysOnly}, the values may be empty. */
    public CompletableFuture<Map<String, String>> entries(String map, boolean isKeysOnly) {
        return unlessRefused(() -> MapReader.read(client, map, isKeysOnly));
    }

    /** {@return the lock, when it is this member's turn} Fails after {@code timeoutMillis}. Cancel it to leave the queue. */
    public CompletableFuture<HeldLock> acquire(String lock, long timeoutMillis) {
        return unlessRefused(() -> locks.acquire(lock, timeoutMillis));
    }

    /** {@return the time until this member's locks are lost, unless the lease is renewed; 0 or less if it has expired} */
    public long leaseRemainingMillis() {
        return lease.remainingMillis(environment.nanoTime());
    }

    /** {@return the length of this member's lease at the leader} */
    public long leaseMillis() {
        return lease.effectiveMillis();
    }

    private <T> CompletableFuture<T> unlessRefused(Supplier<CompletableFuture<T>> operation) {
        String reason = refusal();
        CompletableFuture<T> result =
                reason == null ? operation.get() : CompletableFuture.failedFuture(new IllegalStateException(reason));
        result.whenComplete((value, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            refused += cause instanceof IllegalStateException && !result.isCancelled() ? 1 : 0;
        });
        return result;
    }

    private @Nullable String refusal() {
        if (hasLeft()) {
            return Reasons.LEFT;
        }
        return group == null || otherGroup == null ? null : Reasons.twoGroups(group, otherGroup);
    }

    /** {@return the group as this member sees it} */
    public GroupView view() {
        VoterNode node = voter != null && voter.votes() ? voter : null;
        String leader = node == null ? peers.leader(group) : node.leader();
        if (leader == null && client.isForwarding()) {
            leader = client.leader();
        }
        String trouble = refusal();
        if (trouble == null && (leader == null || client.isSilentFor(GroupClient.TIMEOUT_NANOS))) {
            trouble = group == null ? bootstrap.describeWait() : Reasons.NO_QUORUM;
        }
        List<String> voters = node == null ? peers.voters(group) : node.voters();
        return new GroupView(group, leader, voters, node != null, otherGroup, refused, trouble);
    }

    /** {@return sentences about risks that do not stop operations} */
    public List<String> warnings() {
        String zone = new Placement(environment::describe).zoneWithQuorum(view().voters());
        return zone == null
                ? List.of()
                : List.of("The zone " + zone + " holds a quorum of the voters, so the group would not survive its loss."
                        + " Run members in three zones");
    }

    /** Frees this member's locks, hands its vote over, and stops. {@return completes when it has stopped} */
    public CompletableFuture<Void> leave() {
        Departure left = departure;
        if (left == null && isStopped) {
            return CompletableFuture.completedFuture(null);
        }
        if (left == null) {
            left = new Departure(environment.nanoTime(), locks.hasWatchedLocks());
            departure = left;
            locks.failAll(Reasons.LEFT);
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
        if (departure != null && departure.startsClosing(session, environment.nanoTime())) {
            client.submit(Command.end(session), Departure.MAX_NANOS).answer.thenAccept(ended -> {
                client.endSession(session);
                stopIfReleased();
            });
        }
    }

    /** Stops at once, as a process that ends does. */
    public void stop() {
        if (!isStopped) {
            isStopped = true;
            stopVoting();
            timer.cancel();
            locks.failAll(Reasons.LEFT);
            client.stop();
        }
        if (departure != null) {
            departure.done.complete(null);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.status.Durability;
import io.gossip.consistent.internal.group.GroupSuccession;
import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.group.StorageGossip;
import io.gossip.consistent.internal.member.ReplicaState.None;
import io.gossip.consistent.internal.member.ReplicaState.Parked;
import io.gossip.consistent.internal.member.ReplicaState.Resuming;
import io.gossip.consistent.internal.member.ReplicaState.Retired;
import io.gossip.consistent.internal.member.ReplicaState.Running;
import io.gossip.consistent.internal.member.ReplicaState.Withdrawn;
import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.LogPosition;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.server.RaftReplicaServer;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.consistent.internal.storage.Journal;
import io.gossip.consistent.internal.storage.StoredReplica;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Owns the {@linkplain ReplicaState state} of a member's replica, with one method for each transition. Not thread-safe.
 *
 * <p>A voter is started empty at most once, because a second start would forget its votes and its log. Only one that has never been
 * stored, and so has never been heard, is started again.
 *
 * <p>A resumed replica may lack entries that a live member knows to be committed. Usually it has just been down, and it votes and
 * catches up. It does not lead meanwhile, which costs nothing: only voters that have forgotten entries could elect it. A sole voter
 * cannot have missed a commit, so its log is an older copy, and it is parked.
 */
final class LocalReplica {
    private static final int MAX_FORMER_GROUPS = 64;

    private final String self;
    private final RaftMemberSettings settings;
    private final RaftMemberEnvironment environment;
    private final GroupSuccession groups;
    private final GroupStorage storage;
    private final GroupSwitcher.Wiring member;
    private final Runnable onStopped;

    /** The last admission in each group, oldest group first. A member without a log may return to a group that it has left. */
    private final SequencedMap<String, Long> lastAdmissions = new LinkedHashMap<>();

    private ReplicaState state = new None();
    private @Nullable CompletableFuture<Void> seedSearch;

    /** Creates a member without a replica. {@code onStopped} is run whenever one has stopped. */
    LocalReplica(
            String self,
            RaftMemberSettings settings,
            RaftMemberEnvironment environment,
            GroupSuccession groups,
            GroupStorage storage,
            GroupSwitcher.Wiring member,
            Runnable onStopped) {
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.groups = groups;
        this.storage = storage;
        this.member = member;
        this.onStopped = onStopped;
    }

    ReplicaState state() {
        return state;
    }

    /** Continues a stored replica. The claim precedes the group, or the leader would replace the voter. */
    private void becomeResuming(Journal journal, StoredReplica log, @Nullable String storedRival) {
        String group = log.initial().group();
        long admission = log.self().admission();
        if (!log.self().member().equals(self)) {
            environment.storage().announce(new StorageGossip.Claim(group, log.self()));
            admission--; // an uncommitted admission may be given again, and then names another voter
        }
        lastAdmissions.merge(group, admission, Math::max);
        seedSearch = null;
        RaftReplicaServer server =
                newServer(log.initial(), log.self(), new RaftReplicaServer.Storage(journal, journal.resume(log)));
        server.resume();
        enter(storedRival == null ? new Resuming(server, true, 0) : new Parked(server, storedRival));
        if (state.isOlderCopy()) {
            storage.announceOutdated(group);
        }
    }

    /** Decides whether a replica from the disk may take part in its group. */
    void review(@Nullable String workingRival, long elapsedMillis) {
        RaftReplicaServer server = state.server();
        if (server == null) {
            return;
        }
        server.setKnownCommitted(environment.storage().committed(server.group()));
        if (state.isOlderCopy()) {
            if (groups.peers().leader(server.group()) != null) {
                becomeDisplaced(); // it may have applied other entries than the group at the same indexes, so it cannot
                // follow
                environment.storage().announce(null);
            }
        } else if (server.isOutdated() && isSoleVoter(server)) {
            becomeOlderCopy(server);
        } else if (!(state instanceof Running)) {
            passGate(server, workingRival, elapsedMillis);
        }
    }

    private static boolean isSoleVoter(RaftReplicaServer server) {
        return server.votes() && server.electors().size() == 1;
    }

    private void becomeOlderCopy(RaftReplicaServer server) {
        enter(new Parked(server, server.group()));
        member.wake().run();
        storage.announceOutdated(server.group());
        environment.error("Parked a Raft replica: " + RaftFailureMessages.outdated(server.group()));
    }

    private void passGate(RaftReplicaServer server, @Nullable String workingRival, long elapsedMillis) {
        if (seedSearch == null) {
            seedSearch = environment.findMembers();
        }
        ResumeGate.State current = ResumeGate.State.PARKED;
        long waitedMillis = 0;
        if (state instanceof Resuming resuming) {
            current = resuming.isAsking() ? ResumeGate.State.ASKING : ResumeGate.State.RESUMED;
            waitedMillis = resuming.waitedMillis() + elapsedMillis;
        }
        ResumeGate.Facts facts = new ResumeGate.Facts(
                workingRival != null,
                server.leader() != null || groups.peers().leader(server.group()) != null,
                seedSearch.isDone(),
                groups.peers().live().values().stream().allMatch(String::isEmpty),
                groups.seesOtherVoters(),
                groups.hasLedRival(),
                isSoleVoter(server) && server.lacks(environment.storage().committedByListed(server.group())));
        ReplicaState next = switch (ResumeGate.next(current, facts, waitedMillis)) {
            case ASKING -> new Resuming(server, true, waitedMillis);
            case RESUMED -> new Resuming(server, false, waitedMillis);
            case PARKED ->
                new Parked(server, Objects.requireNonNull(workingRival == null ? state.rival() : workingRival));
            case OPEN -> new Running(server);
        };
        if (state.isPaused() && !next.isPaused()) {
            environment.info(
                    "Resumed this member's replica of the Raft group " + server.group() + " from consistent-data-dir");
        }
        enter(next);
    }

    /** Starts an empty replica in place of any other, unless it has been started before; {@return whether it was started} */
    boolean becomeRunning(
            InitialRaftGroupConfiguration initialVoters,
            long admission,
            List<List<StateMachineSnapshotEntry>> exportedState) {
        if (state instanceof Withdrawn || admission <= lastAdmissions.getOrDefault(initialVoters.group(), -1L)) {
            return false;
        }
        lastAdmissions.put(initialVoters.group(), admission);
        if (lastAdmissions.size() > MAX_FORMER_GROUPS) {
            lastAdmissions.pollFirstEntry();
        }
        storeCommitted();
        becomeNone();
        begin(initialVoters, new VoterId(self, admission), exportedState);
        return true;
    }

    /** Starts an earlier process's initial voter empty, unless this directory has any trace of a log; {@return whether it was started} */
    boolean adopt(InitialRaftGroupConfiguration initialVoters, VoterId voter) {
        if (!(state instanceof None) || !storage.isDurable() || storage.bootstrapObstacle() != null) {
            return false;
        }
        environment.storage().announce(new StorageGossip.Claim(initialVoters.group(), voter));
        begin(initialVoters, voter, List.of());
        return true;
    }

    private void begin(
            InitialRaftGroupConfiguration initialVoters,
            VoterId id,
            List<List<StateMachineSnapshotEntry>> exportedState) {
        RaftReplicaServer server = newServer(initialVoters, id, storage.begin(initialVoters, id));
        member.wake().run();
        server.start(exportedState);
        enter(new Running(server));
    }

    /** Stops the replica, which no later process resumes. */
    void becomeRetired() {
        if (state.server() != null) {
            storeCommitted();
            enter(new Retired());
        }
        storage.retire();
    }

    private void storeCommitted() {
        RaftReplicaServer server = state.server();
        if (server != null) {
            storage.committed(server.committed().index());
        }
    }

    /**
     * Deletes the logs of earlier replicas once the group has committed the promotion of this one. The group must have had what they
     * had committed before it admitted this replica, because whatever it has added since says nothing about them.
     */
    void deleteRetiredLogs() {
        RaftReplicaServer server = state.server();
        if (!storage.isDurable() || server == null || server.leader() == null || !server.isPromoted()) {
            return;
        }
        long admission = server.self().admission(); // one more than the index of the configuration before it
        long promotedBy = server.committed().membersIndex();
        if (promotedBy >= admission) {
            storage.deleteRetired(new LogPosition(server.lastTerm(), promotedBy, Math.max(0, admission - 1)));
        }
    }

    /** Like {@link #becomeRetired}, but the group may lack writes of this replica, so its log is never deleted. */
    void becomeDisplaced() {
        enter(new Retired());
        storage.retireDisplaced();
    }

    /** Stops the replica and all storing. The member stays a client. */
    void becomeWithdrawn(String reason) {
        Durability.Log last = storedLog();
        StoredReplica retired = storage.retired();
        storage.fail(reason);
        member.wake().run();
        enter(new Withdrawn(
                state,
                retired,
                last == null
                        ? null
                        : new Durability.Log(
                                Durability.Use.RETIRED, last.group(), last.term(), last.index(), last.bytes())));
    }

    /**
     * Ends a withdrawal with the directory as it has been read again. To the other replicas, the result is a process that was paused,
     * because no message has revealed what the disk lacks. A replica of a group that this member has left meanwhile is retired.
     */
    void recover(Journal.Opened opened) {
        ReplicaState former = state instanceof Withdrawn withdrawn ? withdrawn.former() : state;
        RaftReplicaServer stopped = former.server();
        if (stopped != null
                && stopped.self().member().equals(self)
                && !opened.journal().holds(stopped.group(), stopped.self())) {
            // It was never stored, so it has never been heard. The leader may be waiting for it.
            lastAdmissions.put(stopped.group(), stopped.self().admission() - 1);
        }
        storage.recover(opened);
        enter(new None());
        resumeOrRetire(opened, former.rival());
    }

    /** Resumes the stored replica if it belongs to this member's group. {@code rival} parks it, as a stored one does. */
    void resumeOrRetire(Journal.Opened opened, @Nullable String rival) {
        StoredReplica log = opened.replica();
        StoredGroup stored = opened.journal().group();
        GroupSuccession.Group own = groups.own();
        if (log != null
                && stored != null
                && own != null
                && log.initial().group().equals(own.name())) {
            becomeResuming(opened.journal(), log, rival == null ? stored.rival() : rival);
        } else if (log != null || opened.retired() != null) {
            storage.retire();
            enter(new Retired());
        }
    }

    /** Stops the replica. If it is stored, the next process resumes it. */
    void becomeNone() {
        if (state.server() != null) {
            enter(new None());
        }
    }

    private void enter(ReplicaState next) {
        RaftReplicaServer former = state.server();
        RaftReplicaServer server = next.server();
        state = next;
        if (server != null) {
            server.setPaused(next.isPaused());
        } else if (former != null) {
            former.stop();
            onStopped.run();
        }
    }

    private RaftReplicaServer newServer(
            InitialRaftGroupConfiguration initialVoters, VoterId id, RaftReplicaServer.@Nullable Storage disk) {
        return new RaftReplicaServer(initialVoters, id, settings, environment, member.sender(), member.wake(), disk);
    }

    /** {@return the stored log, or null if there is none that matters} */
    Durability.@Nullable Log storedLog() {
        return state instanceof Withdrawn withdrawn ? withdrawn.log() : storage.log(state.use(), state.isOlderCopy());
    }

    /** {@return the replica, or the one that a withdrawal has stopped} */
    @Nullable
    RaftReplicaServer lastServer() {
        return state instanceof Withdrawn withdrawn ? withdrawn.former().server() : state.server();
    }

    /** {@return the state after the latest log that this member has} It changes nothing. */
    CompletableFuture<LocalState> export() {
        RaftReplicaServer server = lastServer();
        StoredReplica retired = state instanceof Withdrawn withdrawn ? withdrawn.retired() : storage.retired();
        if (retired != null) {
            return CompletableFuture.completedFuture(LocalState.of(retired));
        } else if (server != null && server.hasLog()) {
            return CompletableFuture.completedFuture(
                    new LocalState(server.group(), server.lastTerm(), server.lastIndex(), server.wholeLog()));
        }
        return storage.readRetired()
                .thenApply(log -> log.map(LocalState::of)
                        .orElseThrow(() -> new IllegalStateException(
                                "this member has no copy of the consistent data. Use one that has voted")));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.consistent.group.VoterRules.Change;
import io.gossip.consistent.group.VoterRules.Standing;
import io.gossip.consistent.internal.microraft.MajorityQuorum;
import io.gossip.consistent.message.Founders;
import io.gossip.consistent.message.Message;
import io.gossip.consistent.message.Message.Outcome;
import io.gossip.consistent.message.Voter;
import io.gossip.consistent.state.Answer;
import io.gossip.consistent.state.Command;
import io.gossip.consistent.state.Entry;
import io.gossip.consistent.state.Fact;
import io.gossip.consistent.state.Request;
import io.gossip.consistent.state.SharedState;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.RaftRole;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftGroupMembers;
import io.microraft.report.RaftNodeReport;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One voter: a Raft node with its copy of the state. While it leads it serves the members, ends the sessions whose
 * leases have expired, and keeps up the number of voters.
 *
 * <p>It never trusts the lease of MicroRaft 0.9, which counts those that only learn: reads ask a majority each time.
 * Confined.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails is tried again at the next review
final class VoterNode implements StateMachine, Transport {
    private static final int MOST_PENDING = 5_000;
    private static final int MOST_ENTRIES_SENT = 200;
    private static final long MOST_BEHIND = 200;

    private final Founders founders;
    private final Voter self;
    private final GroupSettings settings;
    private final Environment environment;
    private final BiConsumer<String, Message> sender;
    private final RaftClock clock;
    private final RaftTasks tasks;
    private final SharedState state;
    private final RaftNode raft;
    private final VoterChanges changes;
    private final MajorityQuorum quorum = new MajorityQuorum();

    private final SignsOfLife signsOfLife;
    private final Set<String> leaving = new HashSet<>();
    private Set<String> live = Set.of();
    private Set<String> gone = Set.of();
    private boolean leads;

    VoterNode(
            Founders founders,
            Voter self,
            GroupSettings settings,
            Environment environment,
            BiConsumer<String, Message> sender) {
        this.founders = founders;
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.sender = sender;
        this.clock = new RaftClock(environment::nanoTime);
        this.tasks = new RaftTasks(environment);
        this.signsOfLife = new SignsOfLife(settings.sessionMillis());
        this.state = new SharedState((member, session, claim, token) -> {
            if (leads) {
                sender.accept(member, new Message.Granted(session, claim, token));
            }
        });
        this.raft = RaftNode.newBuilder()
                .setGroupId(founders.group())
                .setLocalEndpoint(self)
                .setInitialGroupMembers(List.copyOf(founders.voters()))
                .setConfig(RaftConfig.newBuilder()
                        .setLeaderHeartbeatPeriodSecs(1)
                        .setLeaderHeartbeatTimeoutSecs(RaftClock.PACE)
                        .setAppendEntriesRequestBatchSize(MOST_ENTRIES_SENT)
                        .setCommitCountToTakeSnapshot(settings.snapshotEntries())
                        .setMaxPendingLogEntryCount(MOST_PENDING)
                        .setTransferSnapshotsFromFollowersEnabled(false)
                        .build())
                .setExecutor(tasks)
                .setTransport(this)
                .setStateMachine(this)
                .setRandom(new Random(environment.random().nextLong()))
                .setClock(clock)
                .setRaftNodeReportListener(this::changed)
                .build();
        this.changes = new VoterChanges(raft, environment, () -> review(live, gone));
    }

    /** {@code legacy}: what another group had; only for one who founds a group alone. */
    void start(List<List<Fact>> legacy) {
        raft.start();
        legacy.forEach(raft::replicate);
    }

    List<List<Fact>> legacy() {
        return state.legacy();
    }

    void stop() {
        raft.terminate();
        tasks.stop();
    }

    Voter self() {
        return self;
    }

    /** {@return false while it only learns: it may lack the state, and hears of a leader that has long lost its majority} */
    boolean votes() {
        return raft.getEffectiveMembers().getVotingMembers().contains(self);
    }

    /** {@return whether it was removed, and knows it} */
    boolean isOver() {
        return raft.getStatus() == RaftNodeStatus.TERMINATED;
    }

    /** {@return who leads, as far as this one knows} */
    @Nullable
    String leader() {
        RaftEndpoint leader = raft.getTerm().getLeaderEndpoint();
        return leader == null || (leader.equals(self) && !leads) ? null : ((Voter) leader).member();
    }

    /** {@return the members that vote, as far as this one knows} */
    List<String> voters() {
        return raft.getCommittedMembers().getVotingMembers().stream()
                .map(voter -> ((Voter) voter).member())
                .sorted()
                .toList();
    }

    private void changed(RaftNodeReport report) {
        boolean isLeader = report.getRole() == RaftRole.LEADER && report.getStatus() != RaftNodeStatus.TERMINATED;
        if (!isLeader || !leads) {
            signsOfLife.clear();
            leaving.clear();
        }
        if (!isLeader) {
            signsOfLife.leadershipLost();
        }
        leads = isLeader;
    }

    // ---- what Raft asks for

    void receive(RaftMessage message) {
        if (message instanceof AppendEntriesFailureResponse refusal && learns(refusal.getSender())) {
            LogTransfer.skipBack(refusal, 2L * settings.snapshotEntries() + MOST_PENDING, raft::handle);
        } else {
            quorum.filter(
                            message,
                            raft.getTerm().getTerm(),
                            raft.getEffectiveMembers().getVotingMembers())
                    .forEach(raft::handle);
        }
    }

    private boolean learns(RaftEndpoint member) {
        RaftGroupMembers members = raft.getEffectiveMembers();
        return members.getMembers().contains(member)
                && !members.getVotingMembers().contains(member);
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        Voter voter = (Voter) target;
        RaftMessage sent = message instanceof AppendEntriesRequest request ? LogTransfer.shortened(request) : message;
        sender.accept(voter.member(), new Message.Raft(voter.admission(), sent));
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return live.contains(((Voter) endpoint).member());
    }

    @Override
    public @Nullable Object runOperation(long commitIndex, Object operation) {
        if (operation instanceof Entry entry) {
            return state.apply(commitIndex, entry);
        }
        if (operation instanceof List<?>) {
            state.inherit(piece(operation));
            return null;
        }
        Request request = (Request) operation;
        Command command = request.command();
        Answer answer = state.read(request);
        boolean asksForItself = command.verb() == Command.Verb.PRESENCE;
        return asksForItself && isKnown(new Voter(command.name(), command.number()))
                ? new Answer(answer.isDone(), 1, null, answer.entries())
                : answer;
    }

    private boolean isKnown(Voter voter) {
        return raft.getCommittedMembers().getMembers().contains(voter)
                || raft.getEffectiveMembers().getMembers().contains(voter);
    }

    @Override
    public void takeSnapshot(long commitIndex, Consumer<Object> pieces) {
        state.snapshot().forEach(pieces);
    }

    @Override
    public void installSnapshot(long commitIndex, List<Object> pieces) {
        state.install(commitIndex, pieces.stream().map(VoterNode::piece).toList());
    }

    @SuppressWarnings("unchecked") // all lists here are pieces of a shared state
    private static List<Fact> piece(Object piece) {
        return (List<Fact>) piece;
    }

    @Override
    public Object getNewTermOperation() {
        return Entry.own(environment.wallMillis(), Command.tick());
    }

    // ---- what members ask for

    void serve(String from, Request request) {
        if (!leads || !signsOfLife.renew(request.session(), environment.nanoTime())) {
            reply(from, request, Outcome.ASK_AGAIN, null);
            return;
        }
        if (request.command().verb() == Command.Verb.PRESENCE
                && !request.command().key().isEmpty()) {
            leaving.add(from);
        }
        CompletableFuture<Ordered<@Nullable Answer>> answer =
                request.command().verb().isRead() ? read(request) : write(request);
        answer.whenComplete((result, failure) -> {
            if (failure != null) {
                reply(from, request, Outcome.ASK_AGAIN, null);
            } else {
                Answer given = result.getResult();
                reply(from, request, given == null ? Outcome.SESSION_ENDED : Outcome.ANSWERED, given);
            }
        });
    }

    private CompletableFuture<Ordered<@Nullable Answer>> write(Request request) {
        return raft.replicate(new Entry(environment.wallMillis(), request));
    }

    private CompletableFuture<Ordered<@Nullable Answer>> read(Request request) {
        return state.isBehind(environment.wallMillis())
                ? raft.replicate(Entry.own(environment.wallMillis(), Command.tick()))
                        .thenCompose(done -> query(request))
                : query(request);
    }

    private CompletableFuture<Ordered<@Nullable Answer>> query(Request request) {
        return raft.query(request, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
    }

    private void reply(String from, Request request, Outcome outcome, @Nullable Answer answer) {
        sender.accept(from, new Message.Reply(request.number(), outcome, leader(), answer));
    }

    // ---- what a leader does unasked

    /** To be called now and then with the members that are there, and those that are certainly gone. */
    void review(Set<String> members, Set<String> departed) {
        live = members;
        gone = departed;
        Ordered<RaftNodeReport> report = raft.getReport().getNow(null);
        if (report != null && !isOver()) {
            review(report.getResult());
        }
    }

    private void review(RaftNodeReport report) {
        if (report.getRole() != RaftRole.LEADER) {
            boolean isNew = report.getLog().getLastLogOrSnapshotIndex() == 0;
            if (isNew && self.admission() == 0) {
                // Whoever was to tell the other founders may have died over it.
                founders.members().stream()
                        .filter(member -> !member.equals(self.member()))
                        .forEach(member -> sender.accept(member, new Message.Vote(founders, 0)));
            }
            return;
        }
        List<Standing> group = standings(report);
        leads = VoterRules.hasMajority(group.stream().filter(Standing::votes).toList());
        if (leads) {
            endSessions();
            if (state.isBehind(environment.wallMillis())) {
                raft.replicate(Entry.own(environment.wallMillis(), Command.tick()));
            }
            keepVoters(report, group);
        }
    }

    /** Only silence ends a session. A member that seems gone may be running behind a firewall that rejects connections. */
    private void endSessions() {
        for (long session : new TreeSet<>(signsOfLife.silent(state.sessions(), environment.nanoTime()))) {
            raft.replicate(Entry.own(environment.wallMillis(), Command.end(session)));
        }
    }

    private List<Standing> standings(RaftNodeReport report) {
        RaftGroupMembers members = report.getEffectiveMembers();
        Map<RaftEndpoint, Long> matches = report.getLog().getFollowerMatchIndices();
        return members.getMembers().stream()
                .map(member -> {
                    boolean isSelf = member.equals(self);
                    long match = matches.getOrDefault(member, 0L);
                    long silentMillis = isSelf
                            ? 0
                            : (clock.millis() - report.getHeartbeatTimestamps().getOrDefault(member, 0L))
                                    / RaftClock.PACE;
                    if (!isSelf && match == 0) {
                        // It may not know that it is one of us; if it does, this means nothing.
                        sender.accept(
                                ((Voter) member).member(), new Message.Vote(founders, ((Voter) member).admission()));
                    }
                    return new Standing(
                            (Voter) member,
                            members.getVotingMembers().contains(member),
                            silentMillis,
                            match > 0 && report.getLog().getCommitIndex() - match < MOST_BEHIND);
                })
                .toList();
    }

    private void keepVoters(RaftNodeReport report, List<Standing> group) {
        long index = report.getCommittedMembers().getLogIndex();
        if (index != report.getEffectiveMembers().getLogIndex()) {
            return;
        }
        leaving.removeIf(member -> !live.contains(member)
                && group.stream().noneMatch(one -> one.voter().member().equals(member)));
        Set<String> staying = new HashSet<>(live);
        staying.removeAll(gone);
        staying.removeAll(leaving);
        Set<String> lost = new HashSet<>(gone);
        lost.addAll(leaving);
        // Greater than that of any earlier admission, for each one moves the index.
        Change change = VoterRules.next(self, settings.voters(), group, staying, lost, index + 1);
        List<Voter> heirs = group.stream()
                .filter(one -> one.votes() && one.answers() && one.hasCaughtUp())
                .map(Standing::voter)
                .filter(voter -> staying.contains(voter.member()))
                .toList();
        changes.begin(change, index, heirs);
    }
}

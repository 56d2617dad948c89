/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.lifecycle.Answer;
import io.gossip.common.internal.lifecycle.Patience;
import io.gossip.consistent.internal.client.RaftGroupClient;
import io.gossip.consistent.internal.group.GroupSuccession;
import io.gossip.consistent.internal.group.PeerRaftRoleTable;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.server.RaftReplicaServer;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes a member out of its group, when it closes and when its process exits. It gathers the facts, and carries out what
 * {@link Departure} and {@link Drain} decide. Not thread-safe.
 *
 * <p>A voter always tells the leader that it leaves. Whether it is then removed or keeps its vote is the leader's decision, and the
 * voter only decides how long to wait.
 */
@SuppressWarnings("FutureReturnValueIgnored") // each tick reviews the leave, whatever has failed
final class Leave {
    /**
     * The callbacks that a leave needs from the member.
     *
     * @param candidates gives a new set of the live members that can vote in the group, including this one
     * @param stop stops the member
     */
    record Wiring(
            Supplier<Set<String>> candidates,
            Supplier<LocalRaftGroupView> view,
            BiConsumer<String, ConsistentDataMessage> sender,
            Runnable stop) {}

    private final String self;
    private final RaftMemberEnvironment environment;
    private final GroupSuccession groups;
    private final GroupSwitcher switcher;
    private final RaftGroupClient client;
    private final Ticker ticker;
    private final Wiring member;
    private final FlushCheck flush = new FlushCheck();
    private @Nullable Departure departure;
    private @Nullable Drain drain;
    private @Nullable CompletableFuture<Void> memberSearch;
    private @Nullable CompletableFuture<Void> afterVote;
    private long startNanos;
    private boolean isStopped;
    private boolean hasTimedOut;

    Leave(
            String self,
            RaftMemberEnvironment environment,
            GroupSuccession groups,
            GroupSwitcher switcher,
            RaftGroupClient client,
            Ticker ticker,
            Wiring member) {
        this.self = self;
        this.environment = environment;
        this.groups = groups;
        this.switcher = switcher;
        this.client = client;
        this.ticker = ticker;
        this.member = member;
    }

    /** Begins the leave of a member that closes. It advances in {@link #closeSessionIfDue} and {@link #step}. */
    void begin(boolean awaitsLostHandlers) {
        memberSearch = null; // that of a drain may be old
        flush.reset();
        startNanos = environment.nanoTime();
        departure = new Departure(ticker.runningMillis(), awaitsLostHandlers);
        ticker.wake();
    }

    /** Begins the drain of a member whose process exits; {@return completes when the process may end} */
    CompletableFuture<Void> drain() {
        if (drain == null) {
            startNanos = departure == null ? environment.nanoTime() : startNanos;
            drain = new Drain(ticker.runningMillis());
            ticker.wake();
        }
        return drain.done;
    }

    /** Notes that the member has stopped, for whatever reason. */
    void stopped() {
        isStopped = true;
    }

    boolean hasBegun() {
        return departure != null;
    }

    boolean isDraining() {
        return drain != null;
    }

    /** {@return whether the leader is to be told that this member leaves} */
    boolean declinesVote() {
        return departure != null || (drain != null && drain.declinesVote());
    }

    /** {@return whether the member stopped before the group had confirmed that it left} */
    boolean hasTimedOut() {
        return hasTimedOut;
    }

    /** Must be called at each tick. */
    void stepDrain() {
        if (drain == null || departure != null || isStopped) {
            return;
        }
        askVoters();
        Departure.Facts facts = facts();
        if (drain.step(facts, ticker.runningMillis()) && !drain.done.isDone()) {
            RaftReplicaServer node = switcher.replica();
            boolean isOnlyInMemory = node != null && node.bytes() > 0 && !isDurable();
            if (facts.kept() != null) {
                logKeptVote(facts.kept(), drain.hasGivenUp());
            } else if (facts.isReplica() && (facts.hasSuccessor() || isOnlyInMemory)) {
                environment.warn(
                        "This member exits with its Raft vote, so the quorum or consistent maps and counters may be lost."
                                + " This is normal when the whole cluster stops; otherwise check the logs of the others for a lost quorum");
            }
            drain.done.complete(null);
        }
    }

    /** Frees the locks. The request is queued, so that the operations that were started before it are applied first. */
    void closeSessionIfDue() {
        long session = client.session();
        if (departure != null && departure.startsClosing(session, ticker.runningMillis())) {
            client.submit(new EndSession(session), RaftGroupClient.NO_TIMEOUT)
                    .response
                    .thenAccept(ended -> {
                        client.endSession(session);
                        stopIfReleased();
                    });
        }
    }

    /** Must be called at each tick. */
    void step() {
        if (departure != null && !isStopped) {
            askVoters();
            stopIfReleased();
        }
    }

    private void askVoters() {
        RaftReplicaServer voter = keepingVoter();
        String group = switcher.group();
        List<String> staying = voter == null ? List.of() : staying(voter.electors(), awaited());
        if (voter == null || group == null || !isLedBy(staying, voter)) {
            flush.reset();
            return;
        }
        flush.begin(voter.commitIndex());
        flush.missing(staying)
                .forEach(other -> member.sender.accept(other, new ConsistentDataMessage.FlushRequest(group)));
    }

    void replied(String from, ConsistentDataMessage.FlushReply reply) {
        RaftReplicaServer voter = keepingVoter();
        if (voter != null && voter.electors().contains(from) && reply.group().equals(switcher.group())) {
            flush.replied(from, reply.index());
            stopIfReleased();
        }
    }

    private void stopIfReleased() {
        if (departure == null || isStopped) {
            return;
        }
        Departure.Facts facts = facts();
        if (departure.step(facts, ticker.runningMillis()) instanceof Answer.Wait wait) {
            if (departure.givesNotice(ticker.runningMillis())) {
                environment.info("This member delays its stop for up to " + Patience.TIMEOUT_MILLIS / 1_000
                        + " s in all: " + wait.reason() + ". The Raft voters are "
                        + member.view.get().voters());
            }
            return;
        }
        RaftReplicaServer voter = switcher.replica();
        if (afterVote == null) {
            afterVote = environment.afterVote(departure.waitedMillis(ticker.runningMillis()));
            if (!afterVote.isDone()) {
                afterVote.thenRun(this::stopIfReleased);
            }
        }
        if (voter != null && !afterVote.isDone()) {
            return;
        }
        boolean hasGivenUp = departure.state() == Departure.State.GAVE_UP;
        if (facts.kept() != null) {
            hasTimedOut = hasGivenUp && facts.hasSession();
            logKeptVote(facts.kept(), hasGivenUp);
        } else {
            hasTimedOut = hasGivenUp;
            logStop(voter);
        }
        member.stop.run();
    }

    private void logKeptVote(Departure.Kept kept, boolean hasGivenUp) {
        String what = "This member stops as a voter of the Raft group " + switcher.group() + " (keep-vote)";
        if (hasGivenUp && kept.hasStayingVoter() && !kept.isFlushed()) {
            environment.warn(what + ", but not all voters that stay have confirmed in time that they have its writes."
                    + " Keep its consistent-data-dir, and start a member with it again before you stop another");
        } else {
            environment.info(what + ". Keep its consistent-data-dir, and start a member with it again");
        }
    }

    private void logStop(@Nullable RaftReplicaServer voter) {
        boolean isAlone = member.candidates.get().size() == 1;
        if (isDurable() && voter != null) {
            environment.info("This member stops with a replica of the Raft group " + switcher.group()
                    + ", which may need it to resume. Keep its consistent-data-dir, and start a member with it again");
        } else if ((isAlone || !groups.hasLeader()) && !groups.rivals().isEmpty()) {
            switcher.logDiscardedState("because it stopped, while other members belong to " + groups.rivals());
        } else if (isAlone && voter != null && voter.hasData()) {
            environment.warn("This member leaves although consistent maps and counters may be lost: it knows no"
                    + " reachable member that can take its vote. This is normal when the whole cluster stops;"
                    + " otherwise stop a member only while another one is ready");
        } else if (hasTimedOut && voter != null && voter.hasData()) {
            environment.warn("This member leaves although consistent maps and counters may be lost: no member has"
                    + " taken its vote in time. Keep the other voters running, and check their logs for a lost quorum");
        }
    }

    private Departure.Facts facts() {
        RaftReplicaServer node = switcher.replica();
        RaftReplicaServer keeping = keepingVoter();
        boolean isAlone = member.candidates.get().size() == 1;
        Set<String> awaited = awaited();
        List<String> voters =
                keeping != null ? keeping.electors() : node != null && node.knowsVoters() ? node.voters() : List.of();
        boolean hasSuccessor =
                environment.isHeirStarting(startNanos) || awaited.stream().anyMatch(this::stays);
        // Members that all drain keep their votes, so none of them will be alone.
        boolean isLast = isAlone || (departure == null && !hasSuccessor);
        return new Departure.Facts(
                node != null && !switcher.isParked(),
                client.delaysLeave(),
                isAlone,
                node != null && keeping == null && isLast && askSeeds(node),
                client.isSilentFor(Departure.SILENCE_NANOS),
                hasSuccessor,
                2 * voters.stream().filter(awaited::contains).count() > voters.size(),
                keeping == null ? null : kept(keeping, staying(voters, awaited), hasSuccessor));
    }

    /** A member that is still starting may turn out to be durable, or to be a voter that returns. */
    private Departure.Kept kept(RaftReplicaServer voter, List<String> staying, boolean hasSuccessor) {
        List<String> voters = voter.electors();
        boolean hasSpare = member.candidates.get().stream()
                .anyMatch(other -> stays(other)
                        && !voters.contains(other)
                        && environment.storage().isDurable(other));
        return new Departure.Kept(
                hasSpare || environment.isHeirStarting(startNanos) || (hasSuccessor && voter.hasSurplusVoter()),
                !staying.isEmpty(),
                isLedBy(staying, voter),
                flush.missing(staying).isEmpty());
    }

    /** {@return this member's replica if it votes in a group that keeps its votes, or else null} */
    @Nullable
    RaftReplicaServer keepingVoter() {
        RaftReplicaServer node = switcher.replica();
        return node != null && node.keepsVotes() && node.votes() && !switcher.isParked() ? node : null;
    }

    /** {@return the members that can vote, and are live or may return} */
    private Set<String> awaited() {
        Set<String> awaited = member.candidates.get();
        awaited.addAll(
                new PeerRaftRoleTable(environment.returningMembers(startNanos), Set.of()).outside(groups.rivals()));
        return awaited;
    }

    private List<String> staying(List<String> voters, Set<String> awaited) {
        return voters.stream().filter(awaited::contains).filter(this::stays).toList();
    }

    private boolean stays(String other) {
        return !other.equals(self) && !environment.isClosing(other);
    }

    private static boolean isLedBy(List<String> members, RaftReplicaServer node) {
        String leader = node.leader();
        return leader != null && members.contains(leader);
    }

    private boolean isDurable() {
        return environment.storage().isDurable(self);
    }

    /** {@return whether a seed node may still respond} One that has just restarted can be ready and still unknown. */
    private boolean askSeeds(RaftReplicaServer node) {
        if (memberSearch == null && node.hasState()) {
            memberSearch =
                    node.hasData() && !isDurable() ? environment.findHeirs(startNanos) : environment.findMembers();
            if (!memberSearch.isDone()) {
                memberSearch.thenRun(this::stopIfReleased);
            }
        }
        return memberSearch != null && !memberSearch.isDone();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import io.gossip.consistent.internal.group.RaftGroupNameFormat;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Accept;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Accepted;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Call;
import io.gossip.consistent.internal.message.ConsistentDataMessage.FlushReply;
import io.gossip.consistent.internal.message.ConsistentDataMessage.FlushRequest;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Forward;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Forwarded;
import io.gossip.consistent.internal.message.ConsistentDataMessage.GroupExists;
import io.gossip.consistent.internal.message.ConsistentDataMessage.ListReply;
import io.gossip.consistent.internal.message.ConsistentDataMessage.ListRequest;
import io.gossip.consistent.internal.message.ConsistentDataMessage.LockGranted;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Prepare;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Promise;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Raft;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Reply;
import io.gossip.consistent.internal.message.ConsistentDataMessage.StartReplica;
import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.PaxosBallot;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The rules of the Paxos rounds that choose the initial voters of a group. They follow from the messages that the processes send.
 *
 * <p><b>Source:</b> Lamport, <i>Paxos Made Simple</i>, 2001, §2.2.
 */
public final class BootstrapInvariants {
    private static final class Round {
        final Map<String, Promise> promises = new HashMap<>();
        final Set<String> acceptors = new HashSet<>();
        final Set<InitialRaftGroupConfiguration> proposals = new HashSet<>();
    }

    private final Findings findings;
    private final Predicate<String> wasBorn;
    private final Supplier<Set<String>> lostGroups;
    private final Map<String, Set<String>> lostAtAcceptance = new HashMap<>();
    private final Map<PaxosBallot, Round> rounds = new HashMap<>();
    private final Map<String, PaxosBallot> promised = new HashMap<>();
    private final Map<String, PaxosBallot> accepted = new HashMap<>();

    /** Creates the rules. Each of the {@code lostGroups}, which were in memory, ends an instance of Paxos. */
    public BootstrapInvariants(Findings findings, Predicate<String> wasBorn, Supplier<Set<String>> lostGroups) {
        this.findings = findings;
        this.wasBorn = wasBorn;
        this.lostGroups = lostGroups;
    }

    /** Notes any message of a process. {@code majority} is that of its {@code expected-members}. */
    public void sent(String sender, int majority, ConsistentDataMessage message) {
        switch (message) {
            case Promise promise -> {
                keepPromise(sender, promise.ballot(), message);
                PaxosBallot last = accepted.getOrDefault(sender, PaxosBallot.NONE);
                check(
                        promise.accepted().equals(last)
                                || (promise.accepted().equals(PaxosBallot.NONE)
                                        && round(last).proposals.stream()
                                                .anyMatch(value -> mayForget(sender, value.group()))),
                        sender,
                        message,
                        "hides what it has accepted");
                round(promise.ballot()).promises.put(sender, promise);
            }
            case Accept accept -> {
                Round round = round(accept.ballot());
                round.proposals.add(accept.initialVoters());
                check(
                        round.proposals.size() == 1
                                && supporters(round.promises.values(), accept.initialVoters()) >= majority,
                        sender,
                        message,
                        "no majority of the promises allows");
            }
            case Accepted response -> {
                keepPromise(sender, response.ballot(), message);
                accepted.put(sender, response.ballot());
                lostAtAcceptance.put(sender, lostGroups.get());
                round(response.ballot()).acceptors.add(sender);
            }
            case StartReplica start
            when start.admission() == 0
                    && RaftGroupNameFormat.restarts(start.initialVoters().group()) == 0 ->
                check(
                        rounds.values().stream()
                                .anyMatch(round -> round.proposals.contains(start.initialVoters())
                                        && round.acceptors.size() >= majority),
                        sender,
                        message,
                        "no majority has accepted");
            case Prepare _,
                    GroupExists _,
                    StartReplica _,
                    Raft _,
                    Call _,
                    Reply _,
                    LockGranted _,
                    Forward _,
                    Forwarded _,
                    ListRequest _,
                    ListReply _,
                    FlushRequest _,
                    FlushReply _ -> {}
        }
    }

    /** A value whose group is not born may still be chosen, until the loss of another group ends its instance. */
    private boolean mayForget(String acceptor, String group) {
        Set<String> lost = lostGroups.get();
        return wasBorn.test(group)
                ? lost.contains(group)
                : !lostAtAcceptance.getOrDefault(acceptor, lost).containsAll(lost);
    }

    private Round round(PaxosBallot ballot) {
        return rounds.computeIfAbsent(ballot, first -> new Round());
    }

    private void keepPromise(String sender, PaxosBallot ballot, ConsistentDataMessage message) {
        PaxosBallot before = promised.put(sender, ballot);
        check(before == null || ballot.compareTo(before) >= 0, sender, message, "breaks a promise");
    }

    /** {@return the size of the largest set of promises in which the highest accepted ballot has a value, or none has accepted any} */
    private static long supporters(Collection<Promise> promises, InitialRaftGroupConfiguration value) {
        PaxosBallot highest = promises.stream()
                .filter(promise -> value.equals(promise.initialVoters()))
                .map(Promise::accepted)
                .max(PaxosBallot::compareTo)
                .orElse(PaxosBallot.NONE);
        return promises.stream()
                .filter(promise -> promise.accepted().compareTo(highest) <= 0)
                .count();
    }

    private void check(boolean holds, String sender, ConsistentDataMessage message, String fault) {
        findings.check(Checker.BOOTSTRAP, holds, () -> sender + " sent " + message + ", which " + fault);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.group.VoterRules.Change;
import io.gossip.consistent.internal.group.VoterRules.ReplicaStatus;
import io.gossip.consistent.internal.message.Voter;
import io.gossip.consistent.internal.microraft.MembershipChanges;
import io.gossip.consistent.internal.microraft.RaftReplica;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Carries out the membership changes that {@link VoterRules} decide on the leader, one at a time. Not thread-safe. */
final class VoterManager {
    private static final long LEARNER_POLL_MILLIS = 20;

    /** A member replaces a working voter only after it has been live for this long, so that a crash loop causes no churn. */
    private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long UNREACHABLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final RaftReplica raft;
    private final MembershipChanges changes;
    private final Environment environment;
    private final VoterRules rules;
    private final Runnable review;
    private final Set<String> leaving = new HashSet<>();
    private final Map<String, Long> liveSinceNanos = new HashMap<>();
    private final Map<String, Long> unreachableSinceNanos = new HashMap<>();
    private boolean isReviewDue;
    private boolean isConfirmingQuorum;
    private boolean isQuorumConfirmed;

    /**
     * Creates a manager. {@code review} is run when the next change may be due, and {@code afterChange} when one was
     * committed.
     */
    VoterManager(RaftReplica raft, int wantedVoters, Environment environment, Runnable review, Runnable afterChange) {
        this.raft = raft;
        this.changes = new MembershipChanges(raft.node(), environment, () -> {
            afterChange.run();
            reviewAfter(1);
        });
        this.environment = environment;
        this.rules = new VoterRules(
                (Voter) raft.node().getLocalEndpoint(), wantedVoters, new Placement(environment::describe));
        this.review = review;
    }

    void memberIsLeaving(String member) {
        leaving.add(member);
    }

    /**
     * Notes the live members. Followers do so too, so that they know which members are stable when they are elected.
     */
    void observe(Set<String> live) {
        long nowNanos = environment.nanoTime();
        liveSinceNanos.keySet().retainAll(live);
        live.forEach(member -> liveSinceNanos.putIfAbsent(member, nowNanos));
        unreachableSinceNanos.values().removeIf(since -> nowNanos - since > UNREACHABLE_NANOS);
    }

    /** Begins the next change, unless one is under way. */
    void manage(List<ReplicaStatus> group, Set<String> gone) {
        if (changes.isPending() || isConfirmingQuorum) {
            return;
        }
        VoterRules.Members members = members(group, gone);
        // The admission is greater than every earlier one, because each of them moved the index.
        Change change = rules.next(group, members, changes.index() + 1);
        Voter voter = change.voter();
        if (voter == null) {
            return;
        }
        switch (change.step()) {
            case ADD_LEARNER -> changes.addLearner(voter);
            case PROMOTE -> changes.promote(voter);
            case REMOVE -> {
                if (isQuorumConfirmed) {
                    changes.remove(voter, successorOf(voter, group, members));
                } else {
                    confirmQuorumAndReview();
                }
            }
            case AWAIT_LEARNER -> reviewAfter(LEARNER_POLL_MILLIS);
            case NOTHING -> {}
        }
    }

    /** A removal takes effect when it is appended. If it left a voter that has just died in the quorum, the group would be lost. */
    @SuppressWarnings("FutureReturnValueIgnored") // after a failure, the next review decides again
    private void confirmQuorumAndReview() {
        isConfirmingQuorum = true;
        raft.read(() -> true).whenComplete((confirmed, failure) -> {
            isConfirmingQuorum = false;
            if (failure == null) {
                isQuorumConfirmed = true;
                review.run();
                isQuorumConfirmed = false;
            }
        });
    }

    private VoterRules.Members members(List<ReplicaStatus> group, Set<String> gone) {
        long nowNanos = environment.nanoTime();
        leaving.removeIf(member -> !liveSinceNanos.containsKey(member)
                && group.stream().noneMatch(replica -> replica.member().equals(member)));
        for (ReplicaStatus replica : group) {
            if (replica.silentMillis() >= VoterRules.SILENCE_MILLIS && liveSinceNanos.containsKey(replica.member())) {
                unreachableSinceNanos.put(replica.member(), nowNanos);
            }
        }
        Set<String> staying = new HashSet<>();
        Set<String> stable = new HashSet<>();
        liveSinceNanos.forEach((member, since) -> {
            if (!gone.contains(member) && !leaving.contains(member)) {
                staying.add(member);
                if (nowNanos - since >= STABLE_NANOS) {
                    stable.add(member);
                }
            }
        });
        return new VoterRules.Members(staying, stable, unreachableSinceNanos.keySet(), gone, leaving);
    }

    private static @Nullable Voter successorOf(Voter voter, List<ReplicaStatus> group, VoterRules.Members members) {
        return group.stream()
                .filter(other -> other.votes() && other.responds() && other.hasCaughtUp() && members.isLive(other))
                .map(ReplicaStatus::voter)
                .filter(other -> !other.equals(voter))
                .findFirst()
                .orElse(null);
    }

    private void reviewAfter(long millis) {
        if (!isReviewDue) {
            isReviewDue = true;
            environment.setTimer(millis, () -> {
                isReviewDue = false;
                review.run();
            });
        }
    }
}

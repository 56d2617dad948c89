/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.message.Voter;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides the leader's next membership change, so that the group keeps its number of live voters, spread over zones and hosts.
 *
 * <ul>
 *   <li>A new member is a learner first. It is promoted when it has the state, and only then is the voter that it replaces removed.
 *       In the other order, two failures within seconds would end the group.
 *   <li>Nothing changes unless a quorum of the voters responds, before and after the change.
 *   <li>A silent voter stays until it can be replaced, because it may come back. One that is gone does not stay.
 *   <li>One of two voters is removed only at its own request. Otherwise the other could commit alone without its knowledge, and
 *       {@link Recovery} could not trust its log.
 * </ul>
 */
final class VoterRules {
    /** A voter is replaced after this silence, even if gossip still hears from it. */
    static final long SILENCE_MILLIS = 5_000;

    /** A voter that has responded within this time counts towards a quorum. */
    static final long RESPONSE_MILLIS = 1_000;

    /** A voter or a learner as the leader sees it. */
    record Standing(Voter voter, boolean votes, long silentMillis, boolean hasCaughtUp) {
        boolean responds() {
            return silentMillis < RESPONSE_MILLIS;
        }

        String member() {
            return voter.member();
        }
    }

    /**
     * The members of the cluster, by what they may be used for.
     *
     * @param staying live members that are not leaving
     * @param stable staying members that have been live for a while, and may replace a working voter
     * @param unreachable members that have lately failed to respond as learners or voters
     * @param gone members that are certainly gone
     * @param leaving members that have asked to be removed
     */
    record Members(
            Set<String> staying, Set<String> stable, Set<String> unreachable, Set<String> gone, Set<String> leaving) {
        boolean lives(Standing standing) {
            return staying.contains(standing.member()) && standing.silentMillis < SILENCE_MILLIS;
        }
    }

    enum Step {
        NOTHING,
        ADD_LEARNER,
        AWAIT_LEARNER,
        PROMOTE,
        REMOVE
    }

    /** {@code voter} is null for {@link Step#NOTHING}. */
    record Change(Step step, @Nullable Voter voter) {
        static final Change NOTHING = new Change(Step.NOTHING, null);
    }

    private final Voter leader;
    private final int wanted;
    private final Placement placement;

    VoterRules(Voter leader, int wanted, Placement placement) {
        this.leader = leader;
        this.wanted = wanted;
        this.placement = placement;
    }

    /**
     * {@return the next change}
     *
     * @param group the voters and learners, including the leader
     * @param admission the number for a member that is added now
     */
    Change next(List<Standing> group, Members members, long admission) {
        List<Standing> voters = group.stream().filter(Standing::votes).toList();
        if (!hasQuorum(voters)) {
            return Change.NOTHING;
        }
        List<String> living =
                voters.stream().filter(members::lives).map(Standing::member).toList();
        for (Standing learner : group) {
            if (!learner.votes) {
                if (!members.lives(learner) || !isWanted(learner.member(), living)) {
                    return new Change(Step.REMOVE, learner.voter);
                }
                return new Change(learner.hasCaughtUp ? Step.PROMOTE : Step.AWAIT_LEARNER, learner.voter);
            }
        }
        List<String> candidates = placement.best(living, candidates(voters, living, members));
        if (!candidates.isEmpty()) {
            String candidate = candidates.get((int) (admission % candidates.size()));
            return new Change(Step.ADD_LEARNER, new Voter(candidate, admission));
        }
        return removal(voters, living, members);
    }

    private boolean isWanted(String candidate, List<String> living) {
        return living.size() < wanted || (living.size() == wanted && placement.improves(living, candidate));
    }

    private List<String> candidates(List<Standing> voters, List<String> living, Members members) {
        boolean isMissing = living.size() < wanted;
        boolean isHealthy = voters.size() == wanted && voters.stream().allMatch(Standing::responds);
        if (!isMissing && (!isHealthy || placement.cost(living) == 0)) {
            return List.of();
        }
        List<String> all = (isMissing ? members.staying : members.stable)
                .stream()
                        .filter(member -> voters.stream()
                                .noneMatch(voter -> voter.member().equals(member)))
                        .filter(member -> isWanted(member, living))
                        .sorted()
                        .toList();
        List<String> reachable = all.stream()
                .filter(member -> !members.unreachable.contains(member))
                .toList();
        return reachable.isEmpty() && isMissing ? all : reachable;
    }

    private Change removal(List<Standing> voters, List<String> living, Members members) {
        return voters.stream()
                .filter(voter -> isRemovable(voter, voters.size(), living.size(), members))
                .filter(voter -> hasQuorumWithout(voter, voters, members))
                .min(Comparator.comparing(members::lives)
                        .thenComparing(Standing::responds)
                        .thenComparing(voter -> placement.costWithout(living, voter.member()))
                        .thenComparing(voter -> voter.voter.equals(leader)))
                .map(voter -> new Change(Step.REMOVE, voter.voter))
                .orElse(Change.NOTHING);
    }

    /** A new leader takes every voter to have just responded, so only those count that have acknowledged its log. */
    private static boolean hasQuorumWithout(Standing removed, List<Standing> voters, Members members) {
        long working = voters.stream()
                .filter(voter -> !voter.equals(removed) && voter.responds() && voter.hasCaughtUp)
                .filter(voter -> !members.gone.contains(voter.member()))
                .count();
        return 2 * working > voters.size() - 1;
    }

    private boolean isRemovable(Standing voter, int voters, int living, Members members) {
        if (living > wanted || members.leaving.contains(voter.member())) {
            return true;
        }
        return voters > 2 && !members.lives(voter) && (living == wanted || members.gone.contains(voter.member()));
    }

    /** {@return whether more than half of the voters have responded lately} */
    static boolean hasQuorum(List<Standing> voters) {
        return 2 * voters.stream().filter(Standing::responds).count() > voters.size();
    }
}

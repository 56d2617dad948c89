/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Makes each invariant of Raft fail with forged replicas. At first, a leads term 1, and has committed one entry with b. */
class RaftInvariantsTest {
    private final Findings findings = new Findings(() -> 0);
    private final List<Object> committed = new ArrayList<>();
    private final GroupInvariants group = new GroupInvariants("group", findings, committed::add);
    private final Forged a = start("a");
    private final Forged b = start("b");
    private final Forged c = start("c");

    RaftInvariantsTest() {
        elect(a, 1, b);
        a.append(1, "first");
        replicate(a, b);
        a.commit(1);
        b.commit(1);
    }

    private final class Forged implements ReplicaView {
        final String id;
        final List<Integer> terms = new ArrayList<>();
        final List<String> operations = new ArrayList<>();
        List<String> voters = List.of("a", "b", "c");
        List<String> silent = List.of();
        int term;
        boolean hasVoted;
        boolean leads;
        long commit;
        long corruption;

        @Nullable
        Forged disk;

        Forged(String id) {
            this.id = id;
        }

        ReplicaInvariants invariants() {
            return group.replica(id);
        }

        void observe() {
            invariants().observe(this);
        }

        void append(int entryTerm, String operation) {
            terms.add(entryTerm);
            operations.add(operation);
            observe();
        }

        void dropLast() {
            terms.remove(/* index */ terms.size() - 1);
            operations.remove(operations.size() - 1);
        }

        void commit(long index) {
            commit = index;
            observe();
        }

        /** {@return what a flush stores, and what the next process resumes} */
        Forged copy() {
            Forged copy = new Forged(id);
            copy.terms.addAll(terms);
            copy.operations.addAll(operations);
            copy.voters = voters;
            copy.term = term;
            copy.hasVoted = hasVoted;
            return copy;
        }

        @Override
        public long snapshotIndex() {
            return 0;
        }

        @Override
        public long lastIndex() {
            return terms.size();
        }

        @Override
        public int termAt(long index) {
            return index == 0 ? 0 : terms.get((int) index - 1);
        }

        @Override
        public int term() {
            return term;
        }

        @Override
        public boolean hasVoted() {
            return hasVoted;
        }

        @Override
        public String process() {
            return id;
        }

        @Override
        public boolean leads() {
            return leads;
        }

        @Override
        public long commitIndex() {
            return commit;
        }

        @Override
        public Collection<?> voters() {
            return voters;
        }

        @Override
        public boolean hears(Object voter) {
            return !silent.contains(voter.toString());
        }

        @Override
        public Object operationAt(long index) {
            return operations.get((int) index - 1);
        }

        @Override
        public long fingerprint() {
            return operations.subList(0, (int) commit).hashCode() + corruption;
        }

        @Override
        public @Nullable Log stored() {
            return disk;
        }
    }

    private Forged start(String id) {
        return resume(new Forged(id), false);
    }

    private static Forged resume(Forged replica, boolean isTampered) {
        replica.invariants().started(replica, isTampered);
        replica.observe();
        return replica;
    }

    private static void vote(Forged voter, int term, Forged candidate) {
        voter.term = term;
        voter.hasVoted = true;
        voter.leads = false;
        voter.invariants().revealed(voter, term);
        voter.invariants().voted(voter, term, candidate.id);
        voter.observe();
    }

    private static void elect(Forged leader, int term, Forged... others) {
        Stream.concat(Stream.of(leader), Stream.of(others)).forEach(voter -> vote(voter, term, leader));
        leader.leads = true;
        leader.observe();
    }

    private static void replicate(Forged leader, Forged follower) {
        follower.term = leader.term;
        for (long index = follower.lastIndex() + 1; index <= leader.lastIndex(); index++) {
            follower.append(leader.termAt(index), (String) leader.operationAt(index));
        }
        follower.invariants().acknowledged(follower, leader.term, leader.lastIndex());
    }

    private void assertViolated(Checker... invariants) {
        assertThat(findings.verdicts().entrySet())
                .filteredOn(verdict -> !verdict.getValue().violations().isEmpty())
                .extracting(verdict -> verdict.getKey())
                .as(findings.verdicts()::toString)
                .containsExactlyInAnyOrder(invariants);
    }

    @Test
    void aChangeOfLeadersViolatesNothing() {
        a.append(1, "lost");
        elect(b, 2, c);
        b.append(2, "second");
        replicate(b, c);
        b.commit(2);
        a.leads = false;
        a.dropLast();
        replicate(b, a);
        a.commit(2);

        assertViolated();
        assertThat(committed).containsExactly("first", "second");
    }

    @Test
    void aTermHasOneLeader() {
        c.voters = List.of("c");
        c.append(1, "first");
        elect(c, 1);

        assertViolated(Checker.ELECTION_SAFETY);
    }

    @Test
    void aLeaderNeedsTheVotesOfAMajority() {
        elect(b, 2);

        assertViolated(Checker.ELECTION_SAFETY);
    }

    @Test
    void theOnlyVoterMayLeadATermAgainOnlyIfItHasNotRevealedIt() {
        a.voters = List.of("a");
        leadAlone(a.copy(), "unflushed");
        Forged resumed = leadAlone(a.copy(), "different");
        assertViolated();

        resumed.invariants().revealed(resumed, 2);
        leadAlone(a.copy(), "different");
        assertViolated(Checker.RESUMPTION, Checker.ELECTION_SAFETY);
    }

    private static Forged leadAlone(Forged stored, String operation) {
        Forged resumed = resume(stored, false);
        resumed.term++;
        resumed.leads = true;
        resumed.append(resumed.term, operation);
        return resumed;
    }

    @Test
    void aVoterVotesOnceInATerm() {
        vote(b, 1, c);

        assertViolated(Checker.ONE_VOTE);
    }

    @Test
    void aLeaderKeepsItsEntries() {
        a.append(1, "second");
        a.dropLast();
        a.observe();

        assertViolated(Checker.LEADER_APPEND_ONLY);
    }

    @Test
    void entriesWithTheSameIndexAndTermAreEqual() {
        c.append(1, "other");

        assertViolated(Checker.LOG_MATCHING);
    }

    @Test
    void equalEntriesFollowEqualEntries() {
        a.append(1, "second");
        c.append(0, "other");
        c.append(1, "second");

        assertViolated(Checker.LOG_MATCHING);
    }

    @Test
    void aLeaderHasAllCommittedEntries() {
        elect(c, 2, b);

        assertViolated(Checker.LEADER_COMPLETENESS);
    }

    @Test
    void twoOfFourVotersCommitNothing() {
        a.voters = List.of("a", "b", "c", "d");
        a.append(1, "second");
        replicate(a, b);
        a.commit(2);

        assertViolated(Checker.COMMIT_QUORUM);
    }

    @Test
    void aRemovalLeavesAMajorityThatResponds() {
        a.silent = List.of("c");
        a.voters = List.of("a", "b", "c", "d");
        a.append(1, "d joins");
        a.voters = List.of("a", "b", "c");
        a.append(1, "d leaves");
        assertViolated();

        a.voters = List.of("a", "c");
        a.append(1, "b leaves");
        assertViolated(Checker.VOTER_REMOVAL);
    }

    @Test
    void aLeaderDoesNotCommitAnEarlierTermByCounting() {
        a.append(1, "second");
        elect(a, 2, b);
        replicate(a, b);
        a.commit(2);

        assertViolated(Checker.COMMIT_QUORUM);
    }

    @Test
    void replicasApplyTheSameEntries() {
        c.append(2, "other");
        c.commit(1);

        assertViolated(Checker.STATE_MACHINE_SAFETY);
    }

    @Test
    void aFollowerKeepsItsCommittedEntries() {
        b.dropLast();
        b.append(2, "other");

        assertViolated(Checker.STATE_MACHINE_SAFETY);
    }

    @Test
    void theSameEntriesGiveTheSameState() {
        while (a.lastIndex() < ReplicaInvariants.FINGERPRINT_INTERVAL) {
            a.append(1, "more");
        }
        for (Forged replica : List.of(b, c)) {
            replicate(a, replica);
        }
        a.commit(a.lastIndex());
        b.commit(a.lastIndex());
        assertViolated();

        c.corruption = 1;
        c.commit(a.lastIndex());
        assertViolated(Checker.EQUAL_STATES);
    }

    @Test
    void aTermNeverFalls() {
        b.term = 0;
        b.observe();

        assertViolated(Checker.MONOTONICITY);
    }

    @Test
    void aCommitIndexFallsOnlyAtARestart() {
        Forged resumed = resume(b.copy(), false);
        assertViolated();

        resumed.commit(1);
        resumed.commit(0);
        assertViolated(Checker.MONOTONICITY);
    }

    @Test
    void aReplicaResumesWithItsTerm() {
        Forged stored = c.copy();
        c.invariants().revealed(c, 1);
        resume(stored, false);

        assertViolated(Checker.RESUMPTION);
    }

    @Test
    void aReplicaResumesWithItsVote() {
        b.hasVoted = false;
        resume(b.copy(), false);

        assertViolated(Checker.RESUMPTION);
    }

    @Test
    void aReplicaResumesWithWhatItHasAcknowledged() {
        Forged stored = b.copy();
        a.append(1, "second");
        replicate(a, b);
        resume(stored, false);

        assertViolated(Checker.RESUMPTION);
    }

    @Test
    void aReplicaResumesWithItsCommittedEntries() {
        a.dropLast();
        resume(a.copy(), false);

        assertViolated(Checker.RESUMPTION);
    }

    @Test
    void anOlderCopyExcusesNothingUntilItTakesPart() {
        Forged outdated = resume(new Forged("b"), true);
        a.invariants().voted(a, 1, "c");
        assertViolated(Checker.ONE_VOTE);
        assertThat(group.hasDiverged()).isFalse();

        elect(c, 2, outdated);
        assertViolated(Checker.ONE_VOTE);
        assertThat(group.hasDiverged()).isTrue();
    }

    @Test
    void aTermWaitsForTheDisk() {
        c.disk = c.copy();
        c.invariants().revealed(c, 1);

        assertViolated(Checker.FLUSH_FIRST);
    }

    @Test
    void aVoteWaitsForTheDisk() {
        c.term = 2;
        c.disk = c.copy();
        vote(c, 2, b);

        assertViolated(Checker.FLUSH_FIRST);
    }

    @Test
    void anAcknowledgementWaitsForTheDisk() {
        b.disk = b.copy();
        replicate(a, b);
        assertViolated();

        a.append(1, "second");
        replicate(a, b);
        assertViolated(Checker.FLUSH_FIRST);
    }

    @Test
    void anEntryIsCommittedAndAnsweredOnlyWhenTheLeaderHasStoredIt() {
        a.disk = a.copy();
        ReplicaInvariants.Arrival write = a.invariants().requested(a, true);
        a.append(1, "second");
        replicate(a, b);
        a.commit(2);
        assertViolated();
        assertThat(committed).containsExactly("first");

        a.invariants().replied(a, write, "a write");
        assertViolated(Checker.FLUSH_FIRST);
    }

    @Test
    void aWriteIsAnsweredAfterItsCommit() {
        ReplicaInvariants.Arrival write = a.invariants().requested(a, true);
        a.append(1, "second");
        a.invariants().replied(a, write, "a write");

        assertViolated(Checker.FRESH_REPLIES);
    }

    @Test
    void aDeposedLeaderAnswersNoRead() {
        elect(b, 2, c);
        ReplicaInvariants.Arrival earlier = a.invariants().requested(a, false);
        b.append(2, "second");
        replicate(b, c);
        b.commit(2);
        a.invariants().replied(a, earlier, "a read");
        assertViolated();

        a.invariants().replied(a, a.invariants().requested(a, false), "a read");
        assertViolated(Checker.FRESH_REPLIES);
    }
}

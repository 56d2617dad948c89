/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.check.Findings;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The properties of Raft that relate the replicas of one group to each other, over the group's whole life.
 *
 * <p>A durable replica changes its memory before its disk, and a crash may undo what it has not revealed. So a vote or an acknowledgement
 * counts when it is sent, and an entry is committed when a replica has both applied and stored it.
 *
 * <p><b>Source:</b> Ongaro and Ousterhout, <i>In Search of an Understandable Consensus Algorithm</i>, 2014, figures 2 and 3.
 */
public final class GroupInvariants {
    private record Entry(int previousTerm, Object operation) {}

    private static final class Term {
        /** The process that each voter has voted for. */
        final Map<Object, String> votes = new HashMap<>();

        final Map<Object, Long> acknowledged = new HashMap<>();
        final Map<Long, Entry> entries = new HashMap<>();
        final Map<Long, Long> fingerprints = new HashMap<>();

        @Nullable
        Object leader;

        boolean isRevealed;
    }

    private final String name;
    private final Findings findings;
    private final Consumer<Object> onCommit;
    private final Map<Object, ReplicaInvariants> replicas = new HashMap<>();
    private final Map<Integer, Term> terms = new HashMap<>();

    /** The term of each committed entry. */
    private final NavigableMap<Long, Integer> committed = new TreeMap<>();

    /** For each term, the highest index that a replica in that term knew to be committed. */
    private final NavigableMap<Integer, Long> committedBy = new TreeMap<>();

    private boolean hasOutdatedReplica;
    private boolean hasDiverged;

    /** @param onCommit is given each operation when it is first seen committed */
    public GroupInvariants(String name, Findings findings, Consumer<Object> onCommit) {
        this.name = name;
        this.findings = findings;
        this.onCommit = onCommit;
    }

    /** {@return the invariants of a voter id, whichever process runs it} */
    public ReplicaInvariants replica(Object id) {
        return replicas.computeIfAbsent(id, unknown -> new ReplicaInvariants(id, this));
    }

    /** {@return whether a property was violated after a replica had taken part that had lost what it had promised} */
    public boolean hasDiverged() {
        return hasDiverged;
    }

    /** Raft assumes that disks keep what they have flushed, so none of its properties binds the group any longer. */
    void outdatedReplicaTookPart() {
        hasOutdatedReplica = true;
    }

    void check(Checker checker, boolean holds, Supplier<String> violation) {
        hasDiverged |= hasOutdatedReplica && !holds;
        findings.judge(
                checker,
                holds,
                hasOutdatedReplica ? Reason.OLDER_COPY : null,
                () -> "In the group " + name + ", " + violation.get());
    }

    private Term term(int number) {
        return terms.computeIfAbsent(number, unknown -> new Term());
    }

    void revealed(int term) {
        term(term).isRevealed = true;
    }

    void voted(Object voter, int term, String candidate) {
        String earlier = term(term).votes.putIfAbsent(voter, candidate);
        check(
                Checker.ONE_VOTE,
                earlier == null || earlier.equals(candidate),
                () -> voter + " voted for both " + earlier + " and " + candidate + " in term " + term);
    }

    void acknowledged(Object voter, int term, long index) {
        term(term).acknowledged.merge(voter, index, Math::max);
    }

    void elected(Object id, ReplicaView leader) {
        int number = leader.term();
        if (id.equals(term(number).leader) && !term(number).isRevealed) {
            terms.remove(number); // the only voter has crashed before it had stored this term
        }
        Term term = term(number);
        Object earlier = term.leader;
        term.leader = id;
        check(Checker.ELECTION_SAFETY, earlier == null, () -> id + " leads term " + number + " after " + earlier);
        check(
                Checker.ELECTION_SAFETY,
                isMajority(
                        leader.voters(),
                        voter -> voter.equals(id) || leader.process().equals(term.votes.get(voter))),
                () -> id + " leads term " + number + " with the votes " + term.votes + " of " + leader.voters());
        committedBy.headMap(number).values().stream()
                .max(Long::compare)
                .ifPresent(index -> check(
                        Checker.LEADER_COMPLETENESS,
                        leader.has(index, Objects.requireNonNull(committed.get(index))),
                        () -> id + " leads term " + number + " without the committed entry " + index));
    }

    /** The voters may have changed while the leader advanced its commit index, so either set may have been in force. */
    void advanced(Object id, ReplicaView leader, Collection<?> formerVoters) {
        long index = leader.commitIndex();
        Map<Object, Long> acknowledged = term(leader.term()).acknowledged;
        Predicate<Object> hasEntry = voter -> voter.equals(id) || acknowledged.getOrDefault(voter, 0L) >= index;
        check(
                Checker.COMMIT_QUORUM,
                leader.has(index, leader.term())
                        && (isMajority(leader.voters(), hasEntry) || isMajority(formerVoters, hasEntry)),
                () -> id + " committed entry " + index + " of term " + leader.termAt(index) + " in term "
                        + leader.term() + ", with the acknowledgements " + acknowledged + " of " + leader.voters());
    }

    /** Raft allows any removal, but the new voters are in force at once. Without a working majority of them, it could never be undone. */
    void shrank(Object id, ReplicaView leader) {
        findings.check(
                Checker.VOTER_REMOVAL,
                isMajority(leader.voters(), voter -> voter.equals(id) || leader.hears(voter)),
                () -> "In the group " + name + ", " + id + " reduced the voters to " + leader.voters()
                        + ", of which no majority responds");
    }

    private static boolean isMajority(Collection<?> voters, Predicate<Object> counts) {
        int count = 0;
        for (Object voter : voters) {
            count += counts.test(voter) ? 1 : 0;
        }
        return 2 * count > voters.size();
    }

    /** If equal entries also follow equal terms, then by induction the logs are equal up to them. */
    void appended(Object id, ReplicaView replica, long index) {
        int term = replica.termAt(index);
        Entry entry = new Entry(replica.termAt(index - 1), replica.operationAt(index));
        Entry earlier = term(term).entries.putIfAbsent(index, entry);
        if (earlier != null) {
            check(
                    Checker.LOG_MATCHING,
                    earlier.equals(entry),
                    () -> id + " has " + entry + " at index " + index + " of term " + term + ", but another log has "
                            + earlier);
        }
    }

    /** {@return the highest index that is known to be committed} */
    long commitIndex() {
        return committed.isEmpty() ? 0 : committed.lastKey();
    }

    void committed(Object id, ReplicaView replica, long index) {
        int term = replica.termAt(index);
        Integer earlier = committed.putIfAbsent(index, term);
        if (earlier == null) {
            committedBy.merge(replica.term(), index, Math::max);
            if (index > replica.snapshotIndex() && !hasOutdatedReplica) {
                onCommit.accept(replica.operationAt(index));
            }
        } else {
            check(
                    Checker.STATE_MACHINE_SAFETY,
                    earlier == term,
                    () -> id + " applied an entry of term " + term + " at index " + index
                            + ", where another replica applied one of term " + earlier);
        }
    }

    void applied(Object id, ReplicaView replica) {
        long index = replica.commitIndex();
        long fingerprint = replica.fingerprint();
        Long earlier = term(replica.termAt(index)).fingerprints.putIfAbsent(index, fingerprint);
        if (earlier != null) {
            check(
                    Checker.EQUAL_STATES,
                    earlier == fingerprint,
                    () -> "the state of " + id + " after entry " + index + " differs from that of another replica");
        }
    }
}

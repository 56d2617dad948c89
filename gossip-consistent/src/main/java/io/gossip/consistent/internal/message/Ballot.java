/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

/**
 * A Paxos ballot, which identifies one attempt to bootstrap a group. Ballots are ordered by round, then by proposer.
 */
public record Ballot(long round, String member) implements Comparable<Ballot> {
    /** The ballot that precedes all others. */
    public static final Ballot NONE = new Ballot(0, "");

    @Override
    public int compareTo(Ballot other) {
        int order = Long.compare(round, other.round);
        return order == 0 ? member.compareTo(other.member) : order;
    }
}

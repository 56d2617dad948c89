/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

/**
 * A Paxos ballot, which identifies one attempt to bootstrap a group. Ballots are ordered by round, then by proposer.
 */
public record PaxosBallot(long round, String member) implements Comparable<PaxosBallot> {
    /** The ballot that precedes all others. */
    public static final PaxosBallot NONE = new PaxosBallot(0, "");

    @Override
    public int compareTo(PaxosBallot other) {
        int order = Long.compare(round, other.round);
        return order == 0 ? member.compareTo(other.member) : order;
    }
}

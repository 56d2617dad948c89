/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

/** One attempt to found a group; the later one counts. */
public record Ballot(long round, String member) implements Comparable<Ballot> {
    /** Before all others. */
    public static final Ballot NONE = new Ballot(0, "");

    @Override
    public int compareTo(Ballot other) {
        int order = Long.compare(round, other.round);
        return order == 0 ? member.compareTo(other.member) : order;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

/**
 * Staggers the members of local discovery that could each bootstrap a Raft group alone. The member with the lowest port
 * goes first. A member on a lower port may not use consistent data and then never bootstraps, so each of them gets one
 * turn of limited length.
 *
 * <p>The wait restarts when the number of members ahead changes. Otherwise a member that joins or leaves could make two
 * turns end together.
 */
final class LocalBootstrapTurnTimer {
    /** The length of one turn, in running time. */
    static final long TURN_MILLIS = 10_000;

    private int ahead;
    private long waitedMillis;

    /** {@return whether one of the live members on lower ports still has its turn} */
    boolean mustWait(int membersAhead) {
        return (membersAhead == ahead ? waitedMillis : 0) < membersAhead * TURN_MILLIS;
    }

    void step(int membersAhead, long elapsedMillis) {
        waitedMillis = Math.min((membersAhead == ahead ? waitedMillis : 0) + elapsedMillis, membersAhead * TURN_MILLIS);
        ahead = membersAhead;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

/**
 * Decides whether a replica from the disk may take part in its group. A pure function, in running time.
 *
 * <p>The directory may be stale: the cluster can have run without it, in a rival group. If stale replicas regained their
 * quorum, old data would return. The rival may just as well be an empty group that started first, and no member can tell
 * which of the two is wanted. So a replica that finds a working rival is <i>parked</i> until an operator chooses. It stays
 * parked when the rival disappears, because a rolling update stops the rival's members one by one.
 */
final class ResumeGate {
    /**
     * Running members find a member without other seed nodes within a gossip round. A rival that is found later is handled like one
     * behind a partition.
     */
    private static final long ALONE_MILLIS = 1_200;

    /**
     * A rival has this long to elect a leader, and a member with later commits to become live. One stale voter must not keep a
     * whole group down. The replica then resumes, and is still parked if the rival works first.
     */
    private static final long DOUBT_MILLIS = 3_000;

    enum State {
        /** The replica is paused while its member looks for other groups. */
        ASKING,
        PARKED,
        /** The replica runs, but has had no leader in this process. */
        RESUMED,
        /** The replica is like any other. */
        OPEN
    }

    /**
     * The member's view at one moment.
     *
     * @param seesWorkingRival whether a rival works
     * @param isLed whether the stored group has a leader
     * @param isAlone whether no other live member announces a group
     * @param seesOtherVoters whether a member that may be running announces that it votes in another group
     * @param seesOtherLeader whether a live member announces that it leads a rival, which is not believed at once
     * @param mayBeOlderCopy whether the replica is a sole voter that lacks a commit which a member announces, live or not. A starting
     *     member hears of others before they are live
     */
    record Facts(
            boolean seesWorkingRival,
            boolean isLed,
            boolean hasAskedSeeds,
            boolean isAlone,
            boolean seesOtherVoters,
            boolean seesOtherLeader,
            boolean mayBeOlderCopy) {}

    private ResumeGate() {}

    /** {@return the next state} {@code waitedMillis} is the time since the replica was read. */
    static State next(State state, Facts facts, long waitedMillis) {
        boolean mayHaveRival = facts.seesWorkingRival || facts.seesOtherLeader;
        boolean isInDoubt = mayHaveRival || (state == State.ASKING && facts.mayBeOlderCopy);
        if (state == State.OPEN || (facts.isLed && (state == State.RESUMED || !isInDoubt))) {
            return State.OPEN;
        } else if (facts.seesWorkingRival) {
            return State.PARKED;
        }
        boolean hasAsked = facts.hasAskedSeeds && !facts.seesOtherLeader && waitedMillis >= waitMillis(facts);
        return state == State.ASKING && hasAsked ? State.RESUMED : state;
    }

    private static long waitMillis(Facts facts) {
        return facts.seesOtherVoters || facts.mayBeOlderCopy ? DOUBT_MILLIS : facts.isAlone ? ALONE_MILLIS : 0;
    }
}

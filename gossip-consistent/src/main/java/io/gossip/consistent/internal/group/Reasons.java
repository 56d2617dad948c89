/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

/**
 * The messages and exceptions with which operations fail. The messages are clauses, because status reports embed them.
 */
final class Reasons {
    static final String LEFT = "this member has left the group";
    static final String SESSION_ENDED =
            "this member's session ended, because it could not reach the Raft group for too long or the"
                    + " group was restarted. The operation may or may not have been applied";
    private static final String REMEDY =
            ". If the lost voters were restarted or do not come back, run 'gossip group restart'"
                    + " (ConsistentData.restart) at a surviving voter. With quorum-recovery=available, that happens by itself while more than"
                    + " half of expectedMembers are live";
    static final String NO_QUORUM = "no majority of the group's voters answers, so there is no quorum" + REMEDY;
    static final String NO_QUORUM_UNKNOWN_OUTCOME =
            "no majority of the group's voters answers, so there is no quorum. The operation may still be applied"
                    + REMEDY;
    static final String SLOW_UNKNOWN_OUTCOME =
            "the Raft group is working, but did not confirm the operation in time. It may still be applied";
    static final String NO_GROUP =
            "there is no group yet: the bootstrap needs a majority of expectedMembers or, if that is 1, the member that has no"
                    + " seed nodes. It also waits for silent seed nodes until bootstrap-timeout; 'gossip group status' names them";

    private Reasons() {}

    static String bootstrapDelayed(String obstacle) {
        return "there is no group yet: the bootstrap waits until bootstrap-timeout because " + obstacle;
    }

    static String twoGroups(String one, String other) {
        return "the cluster has two groups, " + one + " and " + other
                + ", as members that could not see one another were each enough for expectedMembers: run 'gossip group restart' at a voter of the one whose data shall stay";
    }

    static Rejection overloaded(String cause) {
        return new Rejection(
                Rejection.Kind.OVERLOAD,
                "Overloaded: " + cause
                        + ". The operation was not applied. Retry later, or start fewer operations at once");
    }

    /**
     * Returns the failure of a write at the state limit. {@code isCertain} is false if an earlier attempt got no
     * response.
     */
    static IllegalStateException stateLimit(long limitBytes, boolean isCertain) {
        String message = "Consistent maps and counters have reached their limit of " + limitBytes + " bytes. "
                + (isCertain ? "The write was not applied" : "An earlier attempt of this write may have been applied")
                + ". Remove entries, or raise max-consistent-bytes on all members";
        return isCertain ? new Rejection(Rejection.Kind.STATE_LIMIT, message) : new IllegalStateException(message);
    }
}

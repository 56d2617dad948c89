/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

/** What users are told when their operations fail. */
final class Reasons {
    static final String LEFT = "this member has left the group";
    static final String CUT_OFF = "this member was cut off from the group for too long";
    static final String NO_MAJORITY = "no majority of the group's voters answers";
    static final String NO_GROUP =
            "there is no group yet: no majority of the expectedMembers has met or, where that is 1, the member without seed nodes is not there."
                    + " The bootstrap also waits up to a minute for silent seed nodes; 'gossip group status' names them";

    private Reasons() {}

    static String bootstrapDelayed(String obstacle) {
        return "there is no group yet: the bootstrap waits up to " + BootstrapGate.TIMEOUT_MILLIS / 1_000
                + " s because " + obstacle;
    }

    static String twoGroups(String one, String other) {
        return "the cluster has two groups, " + one + " and " + other
                + ", as members that could not see one another were each enough for expectedMembers: run 'gossip group restart' at a voter of the one whose data shall stay";
    }
}

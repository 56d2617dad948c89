/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import org.jspecify.annotations.Nullable;

/** Whether the promise of {@code consistent-data-dir} applied. While it does, crashes excuse no lost quorum, second group or operator. */
final class Disks {
    /** The time in which a member stores the name of its group, also on the slowest disk. */
    private static final long STORE_MILLIS = 3_000;

    static final int KEPT_VOTERS = 3;

    private final History history;

    Disks(History history) {
        this.history = history;
    }

    /** {@return why a group need not resume by itself when all members are back} */
    @Nullable
    Reason forLostGroup(Group group) {
        if (!hasAcknowledged(group)) {
            return Reason.NOTHING_ACKNOWLEDGED;
        }
        if (group.hasDiverged) {
            return Reason.OLDER_COPY;
        }
        Group.Voters voters = group.votersAt(History.NEVER);
        if (!voters.haveMajority(Disks::isIntact)) {
            return Reason.DISKS_LOST;
        }
        return Reason.NEVER_JOINED.when(!voters.all().stream().allMatch(Disks::isIntact)
                && !voters.haveMajority(voter -> isIntact(voter) && voter.groups.containsValue(group)));
    }

    private static boolean isIntact(Life voter) {
        return voter.lostDisk == History.NEVER && !voter.isOutdated;
    }

    private boolean hasAcknowledged(Group group) {
        return history.holds.stream().anyMatch(hold -> hasServed(group, hold.group, hold.life, hold.from))
                || history.operations.stream()
                        .anyMatch(operation -> operation.kind.isConsistent()
                                && operation.hasSucceeded()
                                && hasServed(group, operation.group, operation.life, operation.returned));
    }

    /**
     * A member's group is sampled, so its first success in a new group can precede the record of its move.
     *
     * @param named the group that the member named at the time, or null if that is not certain
     */
    private static boolean hasServed(Group group, @Nullable String named, Life life, double time) {
        return named == null ? group.equals(life.groupAt(time)) && !group.copied.isEmpty() : named.equals(group.name);
    }

    /** {@return whether {@code keep-vote} kept a group from shrinking at a time} Only a voter whose files are lost may be removed without a successor. */
    boolean keepsVotes(Group.Voters voters, double time) {
        return history.hasDisks
                && voters.committed().size() >= KEPT_VOTERS
                && history.dataLives().stream()
                        .filter(life -> life.started <= time)
                        .allMatch(life -> life.options.isKeepVote()
                                && life.lostDisk > time
                                && !history.hasBrokenDisk(life, time));
    }

    /** {@return whether the directory of one of a group's first voters must have named an earlier group} */
    boolean knewEarlierGroup(Group group) {
        return history.hasDisks
                && group.votersAt(group.born).all().stream()
                        .anyMatch(voter -> history.lives.stream()
                                .anyMatch(earlier -> earlier.member == voter.member
                                        && earlier.ended <= voter.started
                                        && earlier.lostDisk > voter.started
                                        && hasStoredGroup(earlier)));
    }

    private boolean hasStoredGroup(Life life) {
        return life.groups.keySet().stream()
                .map(joined -> joined + STORE_MILLIS)
                .anyMatch(stored -> stored <= life.ended && !history.hasBrokenDisk(life, stored));
    }
}

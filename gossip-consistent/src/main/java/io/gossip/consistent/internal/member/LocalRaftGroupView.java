/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the Raft group as one member sees it.
 *
 * @param group the name of the group, or null if the member has not joined one yet
 * @param leader the leader, or null if it is unknown
 * @param voters the voters, according to Raft on a voter and according to gossip on other members
 * @param votes whether this member is a voter
 * @param otherGroup a rival group that works, which stops this member's operations; normally null
 * @param refused the number of operations that were rejected or got no response
 * @param trouble why operations cannot succeed now, or null if they can
 */
public record LocalRaftGroupView(
        @Nullable String group,
        @Nullable String leader,
        List<String> voters,
        boolean votes,
        @Nullable String otherGroup,
        long refused,
        @Nullable String trouble) {
    /**
     * The shortest outage that allows a restart. An election ends sooner, and a starting member discovers its group
     * sooner.
     */
    private static final long MIN_OUTAGE_MILLIS = 5_000;

    /**
     * Throws {@link IllegalStateException} if a restart would lose data needlessly.
     *
     * @param rivalVoters the live voters of all rivals, or null if there is no rival
     * @param hasLatestLog whether this member has stored a log that no live voter surpasses, even if it does not vote
     */
    void requireRestartable(
            String self,
            @Nullable List<String> rivalVoters,
            long outageMillis,
            boolean hasLatestLog,
            boolean allowEmpty) {
        if (trouble == null) {
            if (rivalVoters == null) {
                throw new IllegalStateException(
                        "The Raft group is available and led by " + leader + ", so there is nothing to restart");
            }
            if (!self.equals(leader)) {
                throw new IllegalStateException("The Raft group is available, and only its leader is sure to have the"
                        + " latest writes. To continue with this group, send the restart to " + leader);
            }
            return;
        }
        List<String> holders = voters.isEmpty() && rivalVoters != null ? rivalVoters : voters;
        if (!votes && !hasLatestLog && !holders.isEmpty()) {
            throw new IllegalStateException(
                    "This member is not a voter, so a restart here would lose all data. Send the restart to a voter"
                            + " instead, with that member's URL and node id. The voters, as NODE-ID/GENERATION@GOSSIP-ADDRESS: "
                            + String.join(", ", holders));
        }
        if (otherGroup == null && outageMillis < MIN_OUTAGE_MILLIS) {
            throw new IllegalStateException(
                    "The Raft group has been unavailable on this member for less than " + MIN_OUTAGE_MILLIS / 1_000
                            + " s, which is normal during an election or a start. Try again if the outage continues");
        }
        if (!votes && !hasLatestLog && !allowEmpty) {
            throw new IllegalStateException(
                    "This member has no data and sees no live voter, so a restart here would lose all data."
                            + " If all voters are permanently lost, repeat with --allow-empty (HTTP: allow_empty=true)");
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Finds out for a starting member whether the group still needs it, so that a rolling update does not stop the next voter
 * while this one's predecessor is being replaced. Not thread-safe.
 *
 * <p>Gossip takes seconds to notice a voter that has lost power, so the member probes the voters itself, with a request
 * that every release answers. A new voter also waits until its silent predecessor is removed: with four voters, the group
 * would not survive a second failure.
 */
final class VoterRollCall {
    final CompletableFuture<Void> done = new CompletableFuture<>();
    private final String self;
    private final int wanted;
    private final Set<String> heard = new HashSet<>();

    VoterRollCall(String self, int wanted) {
        this.self = self;
        this.wanted = wanted;
    }

    void heard(String member, LocalRaftGroupView view) {
        if (view.voters().contains(member)) {
            heard.add(member);
        }
    }

    List<String> silentVoters(LocalRaftGroupView view) {
        return view.voters().stream()
                .filter(voter -> !voter.equals(self) && !heard.contains(voter))
                .toList();
    }

    /** {@return whether the group has all the voters that this member can give it, or cannot change them anyway} */
    boolean isOver(LocalRaftGroupView view) {
        boolean mayElect = 2 * view.voters().size() > wanted;
        if (view.otherGroup() != null || (view.leader() == null && !mayElect)) {
            return true;
        }
        int silent = silentVoters(view).size();
        return view.votes()
                ? view.voters().contains(self) && silent == 0
                : view.voters().size() - silent >= wanted;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.group.GroupFates;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.VoterRoster;
import io.gossip.consistent.internal.server.RaftReplicaServer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link VoterRoster} of a member in memory up to date. Not thread-safe.
 *
 * <p>A member announces the roster of its replica from the time at which it votes. Only a leader adds members to the absent ones,
 * because a follower may be the one that is cut off.
 *
 * <p>Every member that finds that a majority of the voters has ended says so, whether it has voted or not. Others may lack the evidence:
 * no member gets the keys of its own predecessor, or sees that a voter was replaced by a process that has gone too.
 */
final class RosterAnnouncer {
    private final String self;
    private final RaftMemberEnvironment environment;
    private @Nullable VoterRoster announced;

    RosterAnnouncer(String self, RaftMemberEnvironment environment) {
        this.self = self;
        this.environment = environment;
    }

    /** Must be called at each tick, before the replica's role is announced, and before the replica stops. */
    void update(RaftReplicaServer replica) {
        VoterRoster former = announced != null && announced.group().equals(replica.group()) ? announced : null;
        long index = replica.committed().membersIndex();
        // A learner replays old configurations.
        if (former == null ? !replica.votes() : (former.reportsLoss() || index < former.index())) {
            return;
        }
        List<String> absent = former == null ? List.of() : former.absent();
        List<String> ended = former == null ? List.of() : former.ended();
        if (self.equals(replica.leader())) {
            GroupFates fates = environment.fates();
            absent = fates.notLive();
            ended = fates.endedBeside(replica.group());
        } else if (!absent.isEmpty()) {
            absent = environment.fates().notLive().stream()
                    .filter(absent::contains)
                    .toList();
        }
        announce(new VoterRoster(
                replica.group(),
                index,
                false,
                digests(replica.voters()),
                digests(replica.electors()),
                absent,
                ended,
                List.of()));
    }

    /** Announces the loss of this member's group, or without one that of an earlier group. Must be called at each tick. */
    void updateLoss(@Nullable String group, boolean hasLeader) {
        VoterRoster former = announced;
        if (!hasLeader) {
            environment.fates().loss(group).ifPresent(this::announce);
        } else if (former != null && former.reportsLoss() && former.group().equals(group)) {
            // A starting member has concluded that from the first keys that arrived.
            announce(new VoterRoster(
                    former.group(),
                    former.index(),
                    false,
                    former.committed(),
                    former.latest(),
                    List.of(),
                    List.of(),
                    List.of()));
        }
    }

    private void announce(VoterRoster roster) {
        if (!roster.equals(announced)) {
            announced = roster;
            environment.publishRoster(roster);
        }
    }

    private static List<String> digests(List<String> members) {
        return members.stream().map(VoterRoster::digest).toList();
    }
}

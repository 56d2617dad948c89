/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.MembersPublication;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Computes the fewest publications that lead from one snapshot to another. They keep handlers up to date when a view or a
 * consumer skips publications or a member's keys are reset.
 */
public final class SnapshotDiffCalculator {
    private static final Comparator<KeyChange> BY_VERSION =
            Comparator.comparing(KeyChange::version, Long::compareUnsigned);

    private SnapshotDiffCalculator() {}

    /**
     * Returns the membership changes with the later snapshot's sequence number, or empty if not even a pause has changed. As in the
     * node's own events, a live member is never just removed. The snapshots do not tell how it ended, so it counts as dead.
     */
    public static Optional<MembersPublication> members(ClusterPicture before, ClusterPicture after) {
        List<NodeIdentity> joined = new ArrayList<>();
        List<NodeIdentity> alive = new ArrayList<>();
        List<NodeIdentity> dead = new ArrayList<>();
        List<NodeIdentity> left = new ArrayList<>();
        boolean pauses = false;
        for (MemberPicture member : after.members()) {
            Optional<MemberPicture> known = before.member(member.identity());
            if (known.isEmpty()) {
                joined.add(member.identity());
            }
            pauses |= known.filter(old -> old.isPaused() != member.isPaused() || old.isOverdue() != member.isOverdue())
                    .isPresent();
            MemberState state = known.map(MemberPicture::state).orElse(MemberState.DEAD); // new members start as dead
            if (member.state() != state) {
                switch (member.state()) {
                    case LIVE -> alive.add(member.identity());
                    case DEAD -> dead.add(member.identity());
                    case LEFT -> left.add(member.identity());
                }
            }
        }
        List<NodeIdentity> removed = new ArrayList<>();
        for (MemberPicture member : before.members()) {
            if (after.member(member.identity()).isEmpty()) {
                removed.add(member.identity());
                if (member.isLive()) {
                    dead.add(member.identity());
                }
            }
        }
        if (!pauses && joined.isEmpty() && alive.isEmpty() && dead.isEmpty() && left.isEmpty() && removed.isEmpty()) {
            return Optional.empty();
        }
        List<NodeIdentity> live =
                after.liveMembers().stream().map(MemberPicture::identity).toList();
        return Optional.of(
                new MembersPublication(after.sequence(), after.clusterId(), joined, alive, dead, left, removed, live));
    }

    /** Returns one publication for each member of the later snapshot whose keys have changed. */
    public static List<KeysPublication> keys(ClusterPicture before, ClusterPicture after) {
        List<KeysPublication> publications = new ArrayList<>();
        for (MemberPicture member : after.members()) {
            if (before.member(member.identity()).filter(member::equals).isPresent()) {
                continue;
            }
            KeysPublication publication = keys(before, after, member);
            if (!publication.changes().isEmpty()) {
                publications.add(publication);
            }
        }
        return publications;
    }

    /** Returns the changes to one member's keys without a reset. Keys that have disappeared are reported as expired. */
    public static KeysPublication keys(ClusterPicture before, ClusterPicture after, MemberPicture member) {
        List<KeyMutation> old =
                before.member(member.identity()).map(MemberPicture::entries).orElse(List.of());
        return new KeysPublication(
                after.sequence(),
                after.clusterId(),
                member.identity(),
                false,
                member.maxVersion(),
                member.lastGcVersion(),
                changes(old, member.entries()));
    }

    private static List<KeyChange> changes(List<KeyMutation> before, List<KeyMutation> after) {
        List<KeyChange> changes = new ArrayList<>();
        int next = 0;
        for (KeyMutation entry : after) {
            while (next < before.size() && Utf8.compare(before.get(next).key(), entry.key()) < 0) {
                changes.add(expired(before.get(next++)));
            }
            boolean known = next < before.size() && before.get(next).key().equals(entry.key());
            if (!known || !before.get(next).equals(entry)) {
                changes.add(KeyChange.of(entry));
            }
            next += known ? 1 : 0;
        }
        before.subList(next, before.size()).forEach(entry -> changes.add(expired(entry)));
        changes.sort(BY_VERSION);
        return changes;
    }

    private static KeyChange expired(KeyMutation entry) {
        return new KeyChange(entry.key(), entry.value(), entry.version(), KeyChange.Kind.EXPIRED);
    }
}

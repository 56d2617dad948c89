/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ReadyPublication;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.internal.index.ImmutableSortedMemberTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the ready members that one reader knows, and computes their difference from those of a later update.
 *
 * <p>The {@linkplain SnapshotUpdate#ready ready members} depend only on the update, so a reader may skip any number of updates, and
 * nothing is computed without a reader. A comparison visits every member, and the keys of those that have changed. The usual update is
 * the next change of one member's keys, for which only those keys are compared.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class ReadyTracker {
    private final String prefix;
    private ImmutableSortedMemberTable known = ImmutableSortedMemberTable.of(List.of());
    private @Nullable SnapshotUpdate seen;

    /** Creates a tracker that knows no member, and ignores the changes of keys without a prefix, unless they are offers. */
    public ReadyTracker(String prefix) {
        this.prefix = prefix;
    }

    /** {@return the ready members of the last update} */
    public List<MemberPicture> members() {
        return known;
    }

    /** Advances to an update, and returns the difference if there is one. */
    public Optional<ReadyPublication> advance(SnapshotUpdate update) {
        SnapshotUpdate before = seen;
        seen = update;
        if (before != null
                && update.tellsAllSince(before)
                && update.publication() instanceof KeysPublication keys
                && !keys.reset()) {
            int at = known.indexOf(keys.node());
            MemberPicture member = update.ready(keys.node()).orElse(null);
            if (at < 0 && member == null) {
                return Optional.empty();
            }
            if (at >= 0 && member != null) {
                return replace(at, member, keys);
            }
        }
        return compare(update);
    }

    private Optional<ReadyPublication> replace(int at, MemberPicture member, KeysPublication keys) {
        MemberPicture former = known.get(at);
        known = known.with(at, member);
        for (KeyChange change : keys.changes()) {
            String key = change.key();
            if (isWatched(key) && !former.value(key).equals(member.value(key))) {
                return Optional.of(
                        new ReadyPublication(keys.clusterId(), List.of(), List.of(member), List.of(), known));
            }
        }
        return Optional.empty();
    }

    private Optional<ReadyPublication> compare(SnapshotUpdate update) {
        ImmutableSortedMemberTable former = known;
        known = ImmutableSortedMemberTable.of(update.ready());
        return compare(update.picture().clusterId(), former, known);
    }

    /** {@return the difference between the members of two publications} It does not change the tracker. */
    public Optional<ReadyPublication> between(ReadyPublication before, ReadyPublication after) {
        return compare(
                after.clusterId(),
                ImmutableSortedMemberTable.of(before.members()),
                ImmutableSortedMemberTable.of(after.members()));
    }

    private Optional<ReadyPublication> compare(
            String clusterId, ImmutableSortedMemberTable former, ImmutableSortedMemberTable current) {
        List<MemberPicture> added = new ArrayList<>();
        List<MemberPicture> updated = new ArrayList<>();
        for (MemberPicture member : current) {
            int at = former.indexOf(member.identity());
            if (at < 0) {
                added.add(member);
            } else if (differ(former.get(at), member)) {
                updated.add(member);
            }
        }
        List<MemberPicture> removed = former.stream()
                .filter(member -> current.indexOf(member.identity()) < 0)
                .toList();
        return added.isEmpty() && updated.isEmpty() && removed.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReadyPublication(clusterId, added, updated, removed, current));
    }

    private boolean differ(MemberPicture former, MemberPicture member) {
        return !former.equals(member)
                && (former.isPaused() != member.isPaused()
                        || !former.value(ServiceInfo.KEY).equals(member.value(ServiceInfo.KEY))
                        || !former.values(ReservedKeys.OFFERS).equals(member.values(ReservedKeys.OFFERS))
                        || !former.values(prefix).equals(member.values(prefix)));
    }

    private boolean isWatched(String key) {
        return key.equals(ServiceInfo.KEY)
                || key.startsWith(ReservedKeys.OFFERS)
                || (key.startsWith(prefix) && (ReservedKeys.isReserved(prefix) || !ReservedKeys.isReserved(key)));
    }
}

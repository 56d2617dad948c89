/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.inprocess.SnapshotDiffCalculator;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import java.util.ArrayList;
import java.util.List;

/**
 * The numbered publications that replace those between two updates.
 *
 * <p>A subscriber may apply publications to a snapshot by their numbers, and that snapshot may lack only the last change. So only the
 * publication that covers the last change gets its number, and it is always sent, to show the gap. The others repeat the number before
 * the gap, which such a subscriber discards.
 */
final class Difference {
    private static final List<NodeIdentity> NONE = List.of();

    private Difference() {}

    static List<MembersPublication> members(SnapshotUpdate before, SnapshotUpdate after) {
        MembersPublication change = SnapshotDiffCalculator.members(before.picture(), after.picture())
                .orElse(null);
        if (after.publication() instanceof MembersPublication last && !last.equals(before.publication())) {
            return List.of(
                    change != null
                            ? change
                            : new MembersPublication(
                                    last.sequence(), last.clusterId(), NONE, NONE, NONE, NONE, NONE, last.liveNodes()));
        }
        return change == null
                ? List.of()
                : List.of(new MembersPublication(
                        beforeGap(before, after),
                        change.clusterId(),
                        change.joined(),
                        change.alive(),
                        change.dead(),
                        change.left(),
                        change.removed(),
                        change.liveNodes()));
    }

    static List<KeysPublication> keys(SnapshotUpdate before, SnapshotUpdate after) {
        KeysPublication last =
                after.publication() instanceof KeysPublication keys && !keys.equals(before.publication()) ? keys : null;
        List<KeysPublication> all = new ArrayList<>();
        for (KeysPublication change : SnapshotDiffCalculator.keys(before.picture(), after.picture())) {
            if (last != null && change.node().equals(last.node())) {
                last = change;
            } else {
                all.add(new KeysPublication(
                        beforeGap(before, after),
                        change.clusterId(),
                        change.node(),
                        false,
                        change.maxVersion(),
                        change.lastGcVersion(),
                        change.changes()));
            }
        }
        if (last != null) {
            all.add(last);
        }
        return all;
    }

    /** Returns the start of a difference for a subscriber that has dropped some members. */
    static SnapshotUpdate without(List<NodeIdentity> removed, SnapshotUpdate known) {
        ClusterPicture picture = known.picture();
        MembersPublication removal = new MembersPublication(
                picture.sequence() + 1, picture.clusterId(), NONE, NONE, NONE, NONE, removed, NONE);
        return new SnapshotUpdate(
                known.member(), picture.after(removal), known.publication(), known.refilling(), known.unsettled());
    }

    /** The numbers of a redeployed verticle start again. */
    @SuppressWarnings("ReferenceEquality") // each run of the verticle has its own member
    private static long beforeGap(SnapshotUpdate before, SnapshotUpdate after) {
        if (before.member() != after.member()) {
            return 1;
        }
        ClusterPublication last = before.publication();
        return last == null ? before.picture().sequence() : last.sequence();
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberPicture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A notification of a new snapshot, which is passed to readers by reference.
 *
 * @param member the {@link InProcessSnapshotPublisher} that is its source, compared by identity
 * @param picture the new snapshot
 * @param publication the publication that led to it, or null if it does not follow from the previous snapshot
 * @param refilling the members whose keys may still be on their way after a reset. An update without a new snapshot removes some
 * @param unsettled the live members whose keys in the snapshot may be incomplete. One that has been ready ever since its keys were
 *     complete has its picture with those keys. An update without a new snapshot removes some
 */
@SuppressWarnings("ReferenceEquality") // each run of the verticle has its own member
public record SnapshotUpdate(
        Object member,
        ClusterPicture picture,
        @Nullable ClusterPublication publication,
        Set<NodeIdentity> refilling,
        Map<NodeIdentity, Optional<MemberPicture>> unsettled) {
    /** Returns the members that a {@link io.gossip.eventbus.ReadyPublication} lists, in identity order. */
    public List<MemberPicture> ready() {
        List<MemberPicture> ready = new ArrayList<>(picture.members().size());
        String laterId = null; // the generations of a node id are adjacent, and only its latest live one counts
        for (MemberPicture member : picture.members().reversed()) {
            if (member.isLive() && !member.identity().nodeId().equals(laterId)) {
                laterId = member.identity().nodeId();
                shown(member).ifPresent(ready::add);
            }
        }
        return List.copyOf(ready.reversed());
    }

    /** Returns one of the {@link #ready()} members. */
    public Optional<MemberPicture> ready(NodeIdentity identity) {
        return picture.member(identity.nodeId())
                .filter(latest -> latest.identity().equals(identity))
                .flatMap(this::shown);
    }

    private Optional<MemberPicture> shown(MemberPicture latest) {
        return unsettled.getOrDefault(latest.identity(), Optional.of(latest)).filter(picture::isReady);
    }

    /** Returns whether a reader that has seen the given update already has this state or a later one. */
    public boolean isCoveredBy(SnapshotUpdate seen) {
        return member == seen.member && picture.sequence() <= seen.picture.sequence();
    }

    /** Returns whether this update has the same snapshot as the given one, and only reports that keys have arrived. */
    public boolean endsTransfersOf(SnapshotUpdate seen) {
        return member == seen.member
                && picture.sequence() == seen.picture.sequence()
                && refilling.size() + unsettled.size() < seen.refilling.size() + seen.unsettled.size();
    }

    /** Returns whether this update directly follows the given one, with no publication missed. */
    public boolean follows(SnapshotUpdate seen) {
        return publication != null && member == seen.member && picture.sequence() == seen.picture.sequence() + 1;
    }

    /** Like {@link #follows}, but false for a write after a missed end of a transfer, because its readers look only at its keys. */
    public boolean tellsAllSince(SnapshotUpdate seen) {
        boolean isWrite = publication instanceof KeysPublication keys && !keys.reset();
        return follows(seen) && (!isWrite || unsettled.equals(seen.unsettled));
    }
}

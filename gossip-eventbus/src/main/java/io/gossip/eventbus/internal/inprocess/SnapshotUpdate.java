/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import org.jspecify.annotations.Nullable;

/**
 * One picture, the very object that its member has.
 *
 * @param member whose: a {@link LocalMember}, or what stands in for one
 * @param picture the picture
 * @param publication what made it of the one before; null if it does not follow from that
 */
public record SnapshotUpdate(
        Object member, ClusterPicture picture, @Nullable ClusterPublication publication) {
    /** Whether somebody who has seen another is told nothing new by this one. */
    public boolean isKnownTo(SnapshotUpdate seen) {
        return member == seen.member && picture.sequence() <= seen.picture.sequence();
    }

    /** Whether nothing happened between another and this one but its publication. */
    public boolean follows(SnapshotUpdate seen) {
        return publication != null && member == seen.member && picture.sequence() == seen.picture.sequence() + 1;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;

/** Estimates the bytes of heap that a change retains while it waits for a reader. */
public final class Footprint {
    /** The most that may wait for one reader. */
    public static final long MAX_BYTES = 32L << 20;

    private static final long PUBLICATION_BYTES = 128;
    private static final long CHANGE_BYTES = 96;
    private static final long REFERENCE_BYTES = 4;

    private Footprint() {}

    public static long of(ClusterPublication publication) {
        long bytes = PUBLICATION_BYTES;
        if (publication instanceof KeysPublication keys) {
            for (KeyChange change : keys.changes()) {
                bytes += CHANGE_BYTES + change.key().length() + change.value().length();
            }
        } else if (publication instanceof MembersPublication members) {
            bytes += REFERENCE_BYTES * members.liveNodes().size();
        }
        return bytes;
    }

    /** Includes the chunks of the key table that the snapshot does not share with the previous one. */
    public static long of(SnapshotUpdate update) {
        ClusterPublication publication = update.publication();
        if (publication instanceof KeysPublication keys) {
            int entries = update.picture()
                    .member(keys.node())
                    .map(member -> member.entries().size())
                    .orElse(0);
            long copied = Math.min(entries, (long) keys.changes().size() * ImmutableMemberEntryTable.MAX_CHUNK);
            return of(keys) + REFERENCE_BYTES * copied;
        }
        return publication == null ? PUBLICATION_BYTES : of(publication);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Estimates the bytes of heap that a change retains while it waits for a reader. */
public final class Footprint {
    /** The most that may wait for one reader. */
    public static final long MAX_BYTES = 32L << 20;

    private static final long PUBLICATION_BYTES = 128;
    private static final long CHANGE_BYTES = 96;
    private static final long REFERENCE_BYTES = 4;
    private static final long CONTAINER_BYTES = 160;
    private static final long FIELD_BYTES = 64;
    private static final long SNAPSHOT_BYTES = 768;

    /** A member's share of the member table and of the service indexes, which a membership change replaces. */
    private static final long MEMBER_BYTES = 128;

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

    /** Includes what the snapshot does not share with the previous one. */
    public static long of(SnapshotUpdate update) {
        ClusterPublication publication = update.publication();
        if (publication instanceof KeysPublication keys) {
            return of(keys)
                    + SNAPSHOT_BYTES
                    + update.picture()
                            .member(keys.node())
                            .map(member -> copiedBytes(member.entries(), keys))
                            .orElse(0L);
        }
        return (publication == null ? 0 : of(publication))
                + SNAPSHOT_BYTES
                + MEMBER_BYTES * update.picture().members().size();
    }

    /** Returns the bytes of the objects and arrays of a JSON value. It shares its strings with its publication. */
    public static long ofTree(Object json) {
        long bytes = 0;
        if (json instanceof JsonObject object) {
            bytes = CONTAINER_BYTES;
            for (Object value : object.getMap().values()) {
                bytes += FIELD_BYTES + ofTree(value);
            }
        } else if (json instanceof JsonArray array) {
            bytes = CONTAINER_BYTES;
            for (Object value : array.getList()) {
                bytes += REFERENCE_BYTES + ofTree(value);
            }
        }
        return bytes;
    }

    /** A change copies its chunk of the key table, and two arrays with an element for each chunk. */
    private static long copiedBytes(List<KeyMutation> entries, KeysPublication keys) {
        long copied = Math.min(entries.size(), (long) keys.changes().size() * ImmutableMemberEntryTable.MAX_CHUNK);
        return REFERENCE_BYTES
                * (copied + 2L * ImmutableMemberEntryTable.chunksOf(entries).size());
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.impl.log.RaftLog;
import io.microraft.impl.util.ArrayRingbuffer;
import java.lang.reflect.Field;

/**
 * Makes the cost of installing a snapshot independent of its index.
 *
 * <p><b>Upstream behaviour:</b> the log clears a slot of its ring buffer for every index from its first entry to the snapshot, also for
 * entries that it never had. A new or stale replica of an old group blocks its thread for seconds or minutes.
 *
 * <p><b>Correction:</b> MicroRaft notifies its store just before that loop, when the snapshot is complete and uncommitted membership
 * changes are reverted. This class then puts the ring into the state in which the loop would leave it. The ring is private, and no
 * method of the log advances it without the loop.
 *
 * <p><b>Report:</b> MICRORAFT.md#installing-a-snapshot-takes-time-in-proportion-to-its-index
 */
final class LogGapWorkaround {
    private final ArrayRingbuffer<?> ring;

    LogGapWorkaround(RaftLog log) {
        try {
            Field field = RaftLog.class.getDeclaredField("log");
            field.setAccessible(true);
            this.ring = (ArrayRingbuffer<?>) field.get(log);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException(
                    "Cannot access the log of this version of MicroRaft. Use the version that gossip-consistent depends on",
                    changed);
        }
    }

    /** Must be called just before the log discards its entries up to {@code index}. */
    void truncating(long index) {
        long sequence = index - 1;
        if (sequence > ring.tailSequence()) {
            ring.clear();
            ring.setHeadSequence(sequence + 1);
            ring.setTailSequence(sequence);
        }
    }
}

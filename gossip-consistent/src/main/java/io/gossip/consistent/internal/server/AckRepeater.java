/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a follower from falling silent while its acknowledgements wait for the disk.
 *
 * <p>A leader's timeout follows only its own disk, and a follower's checkpoint takes several flushes in a row. A leader that needs
 * this follower would step down, and the election would wait for the same disk. So the follower responds to heartbeats with its last
 * acknowledgement again. To Raft, that is a duplicate, which promises nothing new and confirms no later read.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class AckRepeater {
    /** The leader repeats a request within 400 ms, so the silence stays below its timeout of 1 s. */
    private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A follower whose disk hangs must fall silent, so that it is replaced. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier nanoTime;
    private ConsistentDataMessage.@Nullable Raft last;
    private boolean isWaiting;
    private long releasedNanos;
    private long sentNanos;

    AckRepeater(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Notes a message that may have to wait for the disk; {@return what to send to its recipient at once, or null} */
    @Nullable
    ConsistentDataMessage queued(ConsistentDataMessage message) {
        if (last == null
                || !(message instanceof ConsistentDataMessage.Raft raft)
                || !(raft.message() instanceof AppendEntriesSuccessResponse ack)
                || ack.getTerm() != last.message().getTerm()) {
            return null;
        }
        long nowNanos = nanoTime.getAsLong();
        boolean isDue = isWaiting && nowNanos - sentNanos >= SILENCE_NANOS && nowNanos - releasedNanos < LIMIT_NANOS;
        isWaiting = true;
        if (!isDue) {
            return null;
        }
        sentNanos = nowNanos;
        return last;
    }

    /** Notes that a message no longer waits for the disk. */
    void released(ConsistentDataMessage message) {
        if (message instanceof ConsistentDataMessage.Raft raft) {
            last = raft.message() instanceof AppendEntriesSuccessResponse ? raft : null;
            isWaiting = false;
            releasedNanos = nanoTime.getAsLong();
            sentNanos = releasedNanos;
        }
    }
}

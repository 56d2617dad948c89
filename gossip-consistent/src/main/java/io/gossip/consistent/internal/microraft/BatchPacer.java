/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Fits the batches that a leader sends to one follower in one term to the speed of their link.
 *
 * <p><b>Upstream behaviour:</b> batches are limited by the number of entries only, and are repeated after at most two heartbeat
 * periods. On a link that needs longer for one, the copies queue up without end.
 *
 * <p><b>Correction:</b> while a large batch is unanswered, its repetitions are replaced by empty requests that follow its last
 * entry. The channel is ordered, so the follower accepts those if the batch has arrived, and rejects them if it was lost. They
 * are ordinary Raft requests, so safety does not depend on that order. The size of a batch follows the measured round trips,
 * because heartbeats wait behind it. The shortest round trip stands for the latency, which smaller batches would not reduce.
 * The latency can rise, as can the flush time. So each late batch lowers the size, and at the lowest, the latency is measured again.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class BatchPacer {
    /** Repeating a smaller batch costs little, and saves a round trip after a loss. */
    private static final long LARGE_BYTES = 8_000;

    private static final long MIN_LIMIT_BYTES = 32_000;
    private static final long MAX_LIMIT_BYTES = 1_000_000;
    private static final int ENTRY_HEADER_BYTES = 32;

    /** The time that a batch may add to the shortest round trip: a quarter of the election timeout. */
    private static final long TRANSFER_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private record Batch(int lastTerm, long lastIndex, long flowNumber, long bytes, long sentNanos) {}

    private final ToLongFunction<Object> sizes;
    private final LongSupplier nanoTime;
    private @Nullable Batch unanswered;
    private long limitBytes = 2 * MIN_LIMIT_BYTES;
    private long shortestNanos = Long.MAX_VALUE;

    BatchPacer(ToLongFunction<Object> sizes, LongSupplier nanoTime) {
        this.sizes = sizes;
        this.nanoTime = nanoTime;
    }

    /** {@return what to send in place of a request} The follower acknowledges what it received, and is then sent the rest. */
    AppendEntriesRequest paced(AppendEntriesRequest request) {
        List<LogEntry> entries = request.getLogEntries();
        if (unanswered != null && !entries.isEmpty()) {
            return copy(request, unanswered.lastTerm, unanswered.lastIndex, List.of());
        }
        int count = 0;
        long bytes = 0;
        while (count < entries.size() && bytes < limitBytes) {
            bytes += sizeOf(entries.get(count++));
        }
        if (bytes >= LARGE_BYTES) {
            LogEntry last = entries.get(count - 1);
            unanswered = new Batch(
                    last.getTerm(),
                    last.getIndex(),
                    request.getFlowControlSequenceNumber(),
                    bytes,
                    nanoTime.getAsLong());
        }
        return count == entries.size()
                ? request
                : copy(request, request.getPreviousLogTerm(), request.getPreviousLogIndex(), entries.subList(0, count));
    }

    /** {@return whether a response settles a large batch, so that the next may follow} {@code matchIndex} is 0 for a rejection. */
    boolean settles(long flowNumber, long matchIndex) {
        Batch batch = unanswered;
        if (batch == null || (flowNumber < batch.flowNumber && matchIndex < batch.lastIndex)) {
            return false;
        }
        unanswered = null;
        if (matchIndex >= batch.lastIndex) {
            resize(batch.bytes, Math.max(1, nanoTime.getAsLong() - batch.sentNanos));
        }
        return true;
    }

    private void resize(long bytes, long roundTripNanos) {
        shortestNanos = Math.min(shortestNanos, roundTripNanos);
        long fittingBytes = (long) ((double) bytes * (shortestNanos + TRANSFER_NANOS) / roundTripNanos);
        // A batch that was in time lowers nothing. Growth is gradual, because a shaped link lets a first burst through.
        long wanted = fittingBytes < bytes
                ? Math.min(fittingBytes, limitBytes * 3 / 4)
                : Math.max(limitBytes, Math.min(fittingBytes, 2 * limitBytes));
        limitBytes = Math.clamp(wanted, MIN_LIMIT_BYTES, MAX_LIMIT_BYTES);
        if (wanted < MIN_LIMIT_BYTES) {
            shortestNanos = Long.MAX_VALUE;
        }
    }

    /** {@return whether the entries after {@code matchIndex} up to {@code lastIndex} have at most the size of some batches} */
    boolean fitsIn(int batches, long matchIndex, long lastIndex, LongFunction<@Nullable LogEntry> log) {
        long index = matchIndex;
        for (long bytes = 0; index < lastIndex && bytes < batches * limitBytes; index++) {
            LogEntry entry = log.apply(index + 1);
            if (entry == null) {
                return false;
            }
            bytes += sizeOf(entry);
        }
        return index >= lastIndex;
    }

    private long sizeOf(LogEntry entry) {
        return ENTRY_HEADER_BYTES + sizes.applyAsLong(entry.getOperation());
    }

    private static AppendEntriesRequest copy(
            AppendEntriesRequest request, int previousTerm, long previousIndex, List<LogEntry> entries) {
        return FACTORY.createAppendEntriesRequestBuilder()
                .setGroupId(request.getGroupId())
                .setSender(request.getSender())
                .setTerm(request.getTerm())
                .setPreviousLogTerm(previousTerm)
                .setPreviousLogIndex(previousIndex)
                .setCommitIndex(request.getCommitIndex())
                .setLogEntries(entries)
                .setQuerySequenceNumber(request.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(request.getFlowControlSequenceNumber())
                .build();
    }
}

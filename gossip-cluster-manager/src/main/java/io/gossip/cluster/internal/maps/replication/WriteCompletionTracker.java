/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of this member that wait for acknowledgements, oldest first.
 *
 * <p>A write completes when every awaited peer has it. A peer that acknowledges nothing for a second is no longer
 * awaited, so one frozen member delays the others once. The deadline measures a stall rather than the age of a write,
 * so that a burst is slowed down instead of being completed early; a much longer deadline bounds the age.
 *
 * <p>A peer that is already known to be dead or unreachable gets no deadline. It stops being awaited with the first write
 * that it misses and not earlier, because it is the acknowledgement of that write that makes it awaited again.
 *
 * <p>A write that no peer has waits for its first copy. With an {@code operation-timeout}, it does so until the peers are dead or
 * unreachable, and then succeeds as the writes behind it do.
 */
final class WriteCompletionTracker {
    /** The time without an acknowledgement after which writes stop waiting for a peer. */
    static final long STALL_MILLIS = 1_000;

    /** The wait for the first remote copy when all ready peers have stalled, unless {@code operation-timeout} is longer. */
    static final long FIRST_COPY_MILLIS = 5_000;

    /**
     * The time for which a write waits for a peer that is slow but makes progress. That peer then counts as lagging, which fails no
     * write.
     */
    static final long MAX_WAIT_MILLIS = 10_000;

    private record Write(
            long sequence,
            long bytes,
            long writtenAtMillis,
            boolean needsCopy,
            Consumer<WriteReplicationOutcome> callback) {}

    private final Collection<PeerAckAndBackoffState> peers;
    private final Queue<Write> writes = new ArrayDeque<>();
    private long bytes;
    private long completedSequence;
    private long rejectedSequence;

    /** {@code peers} is a live view. */
    WriteCompletionTracker(Collection<PeerAckAndBackoffState> peers) {
        this.peers = peers;
    }

    void add(VersionedMapEntry entry, long nowMillis, Consumer<WriteReplicationOutcome> callback) {
        boolean needsCopy = false;
        for (PeerAckAndBackoffState peer : peers) {
            if (isAbsent(peer, nowMillis)) {
                peer.stopAwaiting();
            }
            needsCopy |= peer.isAwaited() && peer.isReady();
        }
        writes.add(new Write(entry.sequence(), entry.bytes(), nowMillis, needsCopy, callback));
        bytes += entry.bytes();
    }

    private static boolean isAbsent(PeerAckAndBackoffState peer, long nowMillis) {
        return peer.isDead(nowMillis) || peer.isUnreachable(nowMillis);
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return writes.isEmpty();
    }

    /** {@return the sequence of the latest write that is no longer pending} */
    long completedSequence() {
        return completedSequence;
    }

    /** Fails the pending writes up to a sequence, because a peer dropped one of them. */
    void rejectUpTo(long sequence) {
        rejectedSequence = Math.max(rejectedSequence, sequence);
    }

    /** Stops waiting for the peers that have missed a deadline, and reports each of them. */
    void enforceDeadlines(long nowMillis, Consumer<PeerAckAndBackoffState> timedOut) {
        for (PeerAckAndBackoffState peer : peers) {
            Write oldest = peer.isAwaited() ? oldestUnconfirmed(peer) : null;
            if (oldest != null
                    && (peer.stalledForMillis(oldest.writtenAtMillis(), nowMillis) >= STALL_MILLIS
                            || nowMillis - oldest.writtenAtMillis() >= MAX_WAIT_MILLIS)) {
                peer.stopAwaiting();
                timedOut.accept(peer);
            }
        }
    }

    private @Nullable Write oldestUnconfirmed(PeerAckAndBackoffState peer) {
        for (Write write : writes) {
            if (write.sequence() > peer.confirmedSequence()) {
                return write;
            }
        }
        return null;
    }

    /** Completes the writes that have nothing left to wait for. */
    void complete(long nowMillis, long operationTimeoutMillis) {
        long confirmedByAll = Long.MAX_VALUE;
        for (PeerAckAndBackoffState peer : peers) {
            confirmedByAll = peer.isAwaited() ? Math.min(confirmedByAll, peer.confirmedSequence()) : confirmedByAll;
        }
        for (Write write = writes.peek(); write != null && write.sequence() <= confirmedByAll; write = writes.peek()) {
            boolean lacksCopy = write.needsCopy() && lacksCopy(write, operationTimeoutMillis > 0, nowMillis);
            if (lacksCopy
                    && nowMillis - write.writtenAtMillis() < Math.max(FIRST_COPY_MILLIS, operationTimeoutMillis)) {
                return;
            }
            WriteReplicationOutcome outcome =
                    lacksCopy ? WriteReplicationOutcome.TIMED_OUT : WriteReplicationOutcome.REPLICATED;
            finishOldest(write.sequence() <= rejectedSequence ? WriteReplicationOutcome.REJECTED_BY_PEER : outcome);
        }
    }

    /** {@return whether no peer has the write, although one that was expected to take it is still a member} */
    private boolean lacksCopy(Write write, boolean excusesAbsent, long nowMillis) {
        boolean isExpected = false;
        for (PeerAckAndBackoffState peer : peers) {
            if (peer.hasWrite(write.sequence())) {
                return false;
            }
            isExpected |= peer.wasAwaited() && peer.isReady() && !(excusesAbsent && isAbsent(peer, nowMillis));
        }
        return isExpected;
    }

    void timeOutAll() {
        while (!writes.isEmpty()) {
            finishOldest(WriteReplicationOutcome.TIMED_OUT);
        }
    }

    private void finishOldest(WriteReplicationOutcome outcome) {
        Write write = writes.remove();
        bytes -= write.bytes();
        completedSequence = write.sequence();
        write.callback().accept(outcome);
    }
}

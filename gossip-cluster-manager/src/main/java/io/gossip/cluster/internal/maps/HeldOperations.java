/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The map operations that wait, within a limit of time and memory, for this member to catch up after a pause.
 *
 * <p>A write gets its timestamp when it starts, so a longer wait would let a former lock holder replace its successor's value. While such
 * an operation may be among them, {@code operation-timeout} therefore does not apply.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class HeldOperations {
    /** The shortest limit. It outlasts the time after which a member that makes no progress serves what it has. */
    static final long TIMEOUT_MILLIS = 8_000;

    /** Unlike a write whose replication timed out, the operation had no effect. */
    static final class NotStartedException extends TimeoutException {
        private static final long serialVersionUID = 1L;

        NotStartedException(String message) {
            super(message);
        }
    }

    private record Held(long bytes, long sinceMillis, boolean mayBeHolder, Runnable start, Consumer<Exception> fail) {}

    private final long maxBytes;
    private final LongSupplier runningMillis;
    private final Queue<Held> queue = new ArrayDeque<>();
    private long bytes;
    private int ofHolders;

    HeldOperations(long maxBytes, LongSupplier runningMillis) {
        this.maxBytes = maxBytes;
        this.runningMillis = runningMillis;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Holds an operation whose key and value have the given size, or fails it at once if too many are held. */
    void add(long dataBytes, boolean mayBeHolder, Runnable start, Consumer<Exception> fail) {
        if (bytes > maxBytes) {
            fail.accept(new RejectedExecutionException("Cannot use the map: this member is catching up after a pause,"
                    + " and the operations that wait for that already take " + bytes
                    + " bytes. The operation had no effect. Start fewer operations at a time"));
            return;
        }
        Held held = new Held(
                VersionedMapEntry.OVERHEAD_BYTES + dataBytes, runningMillis.getAsLong(), mayBeHolder, start, fail);
        queue.add(held);
        bytes += held.bytes();
        ofHolders += mayBeHolder ? 1 : 0;
    }

    void startOldest() {
        remove().start().run();
    }

    void failOverdue(long operationTimeoutMillis) {
        long timeoutMillis = Math.max(TIMEOUT_MILLIS, ofHolders > 0 ? 0 : operationTimeoutMillis);
        while (!queue.isEmpty() && runningMillis.getAsLong() - queue.element().sinceMillis() >= timeoutMillis) {
            remove().fail()
                    .accept(new NotStartedException(
                            "Cannot use the map: this member was paused, and has not caught up with"
                                    + " the others within " + timeoutMillis / 1_000
                                    + " s. The operation had no effect."
                                    + " Try it again, and check this member's GC pauses and its network"));
        }
    }

    private Held remove() {
        Held held = queue.remove();
        bytes -= held.bytes();
        ofHolders -= held.mayBeHolder() ? 1 : 0;
        return held;
    }
}

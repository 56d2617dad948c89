/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots that clients are paging through, so that all pages of one read are consistent.
 *
 * <p>Readers at the same sequence number share a snapshot, but each has its own id, so a client that repeats the
 * request for its last page cannot release another client's snapshot. The number of snapshots and readers is bounded. A
 * snapshot is released when all its readers have finished or have been idle for too long.
 *
 * <p><b>Threads:</b> confined to the verticle's context.
 */
public final class PaginationSnapshotCache {
    /** The maximum number of distinct snapshots. */
    public static final int MAX_SNAPSHOTS = 16;

    /** The maximum number of concurrent paginated reads. */
    public static final int MAX_READERS = 1_024;

    static final long IDLE_MILLIS = 10_000;

    private final Vertx vertx;
    private final Map<Long, Reader> readers = new HashMap<>(); // by reader id
    private long last;

    PaginationSnapshotCache(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Pins a snapshot for a new reader, and returns the reader's id. */
    long pin(ClusterPicture picture) {
        Map<Long, ClusterPicture> pinned = new HashMap<>(); // by sequence
        readers.values().forEach(reader -> pinned.put(reader.picture.sequence(), reader.picture));
        ClusterPicture shared = pinned.getOrDefault(picture.sequence(), picture);
        if (readers.size() >= MAX_READERS || (shared == picture && pinned.size() >= MAX_SNAPSHOTS)) {
            throw ReplyExceptionFactory.unavailable("too many paginated reads (limits: " + MAX_READERS + " readers, "
                    + MAX_SNAPSHOTS + " snapshots): retry later");
        }
        keep(++last, shared);
        return last;
    }

    Optional<ClusterPicture> find(long readerId) {
        Optional<ClusterPicture> picture =
                Optional.ofNullable(readers.get(readerId)).map(Reader::picture);
        release(readerId);
        picture.ifPresent(pinned -> keep(readerId, pinned));
        return picture;
    }

    /** Ends a read, and releases its snapshot. */
    void release(long readerId) {
        @Nullable Reader reader = readers.remove(readerId);
        if (reader != null) {
            reader.timer.cancel();
        }
    }

    void close() {
        List.copyOf(readers.keySet()).forEach(this::release);
    }

    private void keep(long readerId, ClusterPicture picture) {
        readers.put(
                readerId,
                new Reader(picture, TimerHandleFactory.setTimer(vertx, IDLE_MILLIS, () -> release(readerId))));
    }

    private record Reader(ClusterPicture picture, TimerHandle timer) {}
}

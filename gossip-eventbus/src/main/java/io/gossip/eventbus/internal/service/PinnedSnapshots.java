/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Pictures that readers page through, so that all their pages are true at one sequence. Readers of one sequence share its
 * picture, but each has a number of its own: who asks for the last page twice lets go of nobody else's. Bounded in number,
 * and each is let go when all its readers have come to the end or asked for nothing for a while. Confined to the
 * verticle's context.
 */
public final class PinnedSnapshots {
    /** Different pictures. */
    public static final int MAX_HELD = 16;

    /** Readings under way. */
    public static final int MAX_READERS = 1_024;

    static final long IDLE_MILLIS = 10_000;

    private final Vertx vertx;
    private final Map<Long, Reader> readers = new HashMap<>(); // by number
    private long last;

    PinnedSnapshots(Vertx vertx) {
        this.vertx = vertx;
    }

    /** One more reader wants further pages of a picture; {@return the number to ask for it by} */
    long hold(ClusterPicture picture) {
        Map<Long, ClusterPicture> held = new HashMap<>(); // by sequence
        readers.values().forEach(reader -> held.put(reader.picture.sequence(), reader.picture));
        ClusterPicture shared = held.getOrDefault(picture.sequence(), picture);
        if (readers.size() >= MAX_READERS || (shared == picture && held.size() >= MAX_HELD)) {
            throw ServiceErrors.unavailable("too many snapshots are being paged through, ask again later");
        }
        keep(++last, shared);
        return last;
    }

    Optional<ClusterPicture> find(long number) {
        Optional<ClusterPicture> picture =
                Optional.ofNullable(readers.get(number)).map(Reader::picture);
        release(number);
        picture.ifPresent(held -> keep(number, held));
        return picture;
    }

    /** A reader has come to the end. */
    void release(long number) {
        @Nullable Reader reader = readers.remove(number);
        if (reader != null) {
            reader.timer.cancel();
        }
    }

    void close() {
        List.copyOf(readers.keySet()).forEach(this::release);
    }

    private void keep(long number, ClusterPicture picture) {
        readers.put(number, new Reader(picture, VertxTimers.setTimer(vertx, IDLE_MILLIS, () -> release(number))));
    }

    private record Reader(ClusterPicture picture, TimerHandle timer) {}
}

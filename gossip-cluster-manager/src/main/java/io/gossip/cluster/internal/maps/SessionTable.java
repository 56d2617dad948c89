/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.common.internal.serialization.BinaryMap;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The serialized web sessions in a map of either kind, by id.
 *
 * <p><b>Threads:</b> thread-safe. Futures complete on the caller's context.
 */
public interface SessionTable {
    /** A session is renewed after this fraction of its timeout. As much again is a margin for slow requests and clocks. */
    int RENEWALS_PER_TIMEOUT = 50;

    /**
     * A stored session.
     *
     * @param bytes its binary form, which nobody modifies
     * @param remainingMillis the time that it had left when it was read
     */
    record Row(byte[] bytes, long remainingMillis) {}

    /** Computes a write. It may run on the node's event loop and more than once, and throws to fail the update. */
    interface Edit {
        /** {@return the new value, or null to write nothing} */
        byte @Nullable [] apply(@Nullable Row current);
    }

    /** {@return the table in a map of the cluster manager} */
    static SessionTable of(AsyncMap<?, ?> map, LongSupplier wallMillis) {
        AsyncMap<?, ?> plain = map instanceof KindConflictCheckingMap<?, ?> checking ? checking.unchecked() : map;
        return plain instanceof EventuallyConsistentMap<?, ?> eventual
                ? eventual.sessions()
                : new ConsistentSessions(plain, (BinaryMap) plain, wallMillis);
    }

    /** {@return the time to live of a session that has just been written} Without a positive timeout, it never expires. */
    static long lifetimeMillis(long timeoutMillis) {
        return timeoutMillis <= 0 || timeoutMillis > Long.MAX_VALUE / 8
                ? Long.MAX_VALUE
                : timeoutMillis + 2 * (timeoutMillis / RENEWALS_PER_TIMEOUT);
    }

    /** {@return for how long a session needs no renewal; 0 or less if one is due} */
    static long freshMillis(Row row, long timeoutMillis) {
        long lifetime = lifetimeMillis(timeoutMillis);
        return lifetime == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : row.remainingMillis() - lifetime + timeoutMillis / RENEWALS_PER_TIMEOUT;
    }

    Future<@Nullable Row> read(String id);

    /**
     * Reads and writes a session in one step.
     *
     * @param likely the value that the caller saw last
     * @return the session after the write has been replicated; null if it has ended
     */
    Future<@Nullable Row> update(String id, byte @Nullable [] likely, long ttlMillis, Edit edit);

    /** Ends a session for good. */
    Future<Void> end(String id);

    /** Ends a session that gets a new id, and returns its last value; null if something else has ended it. */
    Future<byte @Nullable []> take(String id);

    /** Ends all sessions. */
    Future<Void> clear();

    /** {@return whether this member knows that new sessions may reach it late} */
    boolean mayLag();
}

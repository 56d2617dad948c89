/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.vertx.core.Future;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a sender's messages in order when a {@link BusConnection} is replaced under {@code keep-messages}.
 *
 * <p>After an outage, nobody can tell a connection that waits for TCP's retransmission from one that a firewall has forgotten. Further
 * writes to it might be lost, and writes to a new one might overtake it. So it is retired as usual, but then <em>drains</em>: its successor
 * queues the new messages, and connects only when the drain has ended. That is when the member has answered a ping behind the last message,
 * the connection has closed, or it has made no progress for {@link #MAX_MILLIS}. The receiver needs nothing beyond Vert.x's own protocol.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class Drains {
    /** TCP doubles its timeout, so it retransmits within 60 s of the beginning of an outage of 30 s. Linux's timers may be an eighth late. */
    static final long MAX_MILLIS = 65_000;

    private final Map<String, Future<?>> byMember = new ConcurrentHashMap<>();

    void add(String member, Future<Void> drained) {
        Future<?> all = byMember.merge(member, drained, Future::join);
        all.onComplete(ended -> byMember.remove(member, all));
    }

    /** {@return completes, on any thread, when the connections to a member that are draining now have finished} */
    Future<?> ended(String member) {
        return byMember.getOrDefault(member, Future.succeededFuture());
    }

    /** {@return a view of the Vert.x node ids of the members whose new messages would wait} */
    Set<String> nodeIds() {
        return Collections.unmodifiableSet(byMember.keySet());
    }
}

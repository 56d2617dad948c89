/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The last responses of expired sessions, from which a returning member learns the outcome of its writes. Not thread-safe.
 *
 * <p>An ended session applies nothing more, so its responses are final, and a missing one proves that the write was never applied.
 * They are in neither the log nor a snapshot, and never affect the state. Replicas may therefore differ in what they remember, and
 * forgetting a whole session is always safe: its writes fail with an unknown outcome.
 */
final class ExpiredSessions {
    /** Ten times the recommended {@code operation-timeout}. */
    static final long MAX_AGE_MILLIS = 600_000;

    /** Counted like the state. It holds the previous values for the full windows of several members. */
    static final long MAX_BYTES = 8 << 20;

    private record Expired(long timeMillis, long settledBelow, Map<Long, EncodedResponse> responses, long bytes) {}

    /** Oldest first. */
    private final Map<Long, Expired> sessions = new LinkedHashMap<>();

    private long bytes;

    /** Remembers a session. {@code responses} has those of all its applied requests from {@code settledBelow} on. */
    void add(long session, long settledBelow, Map<Long, EncodedResponse> responses, long nowMillis) {
        long size = RaftStateMachine.ENTRY_OVERHEAD_BYTES * (1 + responses.size())
                + responses.values().stream().mapToLong(EncodedResponse::length).sum();
        if (size <= MAX_BYTES) {
            sessions.put(session, new Expired(nowMillis, settledBelow, responses, size));
            bytes += size;
            trim(nowMillis);
        }
    }

    /** Forgets the sessions beyond the limits. */
    void trim(long nowMillis) {
        while (!sessions.isEmpty()) {
            Iterator<Expired> all = sessions.values().iterator();
            Expired oldest = all.next();
            if (bytes <= MAX_BYTES && nowMillis - oldest.timeMillis <= MAX_AGE_MILLIS) {
                return;
            }
            bytes -= oldest.bytes;
            all.remove();
        }
    }

    /** {@return the response to a request, {@link EncodedResponse#NEVER_APPLIED}, or null if the outcome is unknown} */
    @Nullable
    EncodedResponse outcome(long session, long number) {
        Expired expired = sessions.get(session);
        return expired == null || number < expired.settledBelow
                ? null
                : expired.responses.getOrDefault(number, EncodedResponse.NEVER_APPLIED);
    }
}

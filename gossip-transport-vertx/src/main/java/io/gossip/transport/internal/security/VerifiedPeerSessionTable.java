/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.core.identity.GossipAddress;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * The bounded table of verified peer sessions, each with its replay window.
 *
 * <p>An unverified session gets a challenge, which is an HMAC of its id and address under a local random key. So no
 * state is kept per challenge, as with SYN cookies. A correct response proves that the peer is active now: the key
 * changes whenever a session is evicted, which invalidates all recorded responses. Not thread-safe.
 */
final class VerifiedPeerSessionTable {
    private final int maxSessions;
    private final RandomGenerator random;

    /** Indexed by the first half of the session id. Object keys would cost two more cache misses per datagram. */
    private final LongObjectMap<VerifiedPeerSession> sessions = new LongObjectHashMap<>();

    private final Deque<Long> byAge = new ArrayDeque<>();
    private Mac challengeMac;

    VerifiedPeerSessionTable(int maxSessions, RandomGenerator random) {
        this.maxSessions = maxSessions;
        this.random = random;
        this.challengeMac = challengeMac(random);
    }

    /** {@return the session, or null if it is not verified} */
    @Nullable
    VerifiedPeerSession find(Random128 session) {
        VerifiedPeerSession found = sessions.get(session.first());
        return found != null && found.last == session.last() ? found : null;
    }

    /** {@return the challenge for a session that appears to be at an address} */
    Random128 challengeFor(Random128 session, GossipAddress source) {
        challengeMac.update(session.bytes());
        return Random128.read(
                ByteBuffer.wrap(challengeMac.doFinal(source.toString().getBytes(StandardCharsets.US_ASCII))));
    }

    /** Records a correct response. The oldest session may be evicted, and is challenged again if it is still active. */
    VerifiedPeerSession verified(Random128 session, long counter, GossipAddress source) {
        VerifiedPeerSession verified = find(session);
        if (verified == null) {
            if (sessions.containsKey(session.first())) {
                evict(session.first());
            } else if (sessions.size() == maxSessions) {
                evict(byAge.getFirst());
            }
            verified = new VerifiedPeerSession(session, counter, source);
            sessions.put(session.first(), verified);
            byAge.addLast(session.first());
        }
        verified.source = source;
        return verified;
    }

    private void evict(long first) {
        sessions.remove(first);
        byAge.remove(first);
        challengeMac = challengeMac(random);
    }

    private static Mac challengeMac(RandomGenerator random) {
        byte[] key = new byte[32];
        random.nextBytes(key);
        return Hkdf.mac(key);
    }
}

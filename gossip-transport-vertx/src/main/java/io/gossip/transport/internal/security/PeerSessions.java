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
 * Which starts of members have shown that they are alive, each with the counters it has used.
 *
 * <p>Others are asked for a number that follows from their start, their address and what only we know, so that nothing has to be kept of a
 * question. Whoever answers with it speaks now: with each start that is forgotten all numbers change, and what was recorded before
 * proves nothing any more. Confined.
 */
final class PeerSessions {
    private final int most;
    private final RandomGenerator random;

    /** By the first half of their numbers: a map of objects would have each datagram wait for memory twice more. */
    private final LongObjectMap<PeerSession> starts = new LongObjectHashMap<>();

    private final Deque<Long> byAge = new ArrayDeque<>();
    private Mac numbers;

    PeerSessions(int most, RandomGenerator random) {
        this.most = most;
        this.random = random;
        this.numbers = numbers(random);
    }

    /** {@return null if a start is not known} */
    @Nullable
    PeerSession find(Random128 start) {
        PeerSession found = starts.get(start.first());
        return found != null && found.last == start.last() ? found : null;
    }

    /** {@return what to ask a start for that seems to be at an address} */
    Random128 number(Random128 start, GossipAddress source) {
        numbers.update(start.bytes());
        return Random128.read(ByteBuffer.wrap(numbers.doFinal(source.toString().getBytes(StandardCharsets.US_ASCII))));
    }

    /** A start has answered. The one known for longest may have to go: if it lives, it is asked again. */
    PeerSession met(Random128 start, long counter, GossipAddress source) {
        PeerSession met = find(start);
        if (met == null) {
            if (starts.containsKey(start.first())) {
                forget(start.first());
            } else if (starts.size() == most) {
                forget(byAge.getFirst());
            }
            met = new PeerSession(start, counter, source);
            starts.put(start.first(), met);
            byAge.addLast(start.first());
        }
        met.source = source;
        return met;
    }

    private void forget(long first) {
        starts.remove(first);
        byAge.remove(first);
        numbers = numbers(random);
    }

    private static Mac numbers(RandomGenerator random) {
        byte[] key = new byte[32];
        random.nextBytes(key);
        return Hkdf.mac(key);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import io.gossip.core.identity.GossipAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Records which seed addresses send datagrams under another secret, and decides how to let them notice the mismatch too. Gossip
 * rounds do not suffice for that: a member with enough live peers may never contact a silent seed node.
 *
 * <p>Anybody can forge such a datagram. So only current seed addresses get a response, and both reactions have a rate limit. Other
 * senders are recorded only by the cluster's only seed node, which has no other evidence. It is pure, and not thread-safe.
 */
public final class SecretMismatches {
    private static final long CONTACT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long LOOKUP_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Outlasts ten lost contacts. */
    private static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final int MAX_SENDERS = 8;

    /** What the node does about a datagram. */
    public enum Reaction {
        NONE,
        /** It starts a handshake with the sender, which is a seed node. */
        CONTACT,
        /** It looks up its seeds, which may list the sender by now. */
        LOOK_UP
    }

    private final Map<GossipAddress, Long> recordedNanos = new HashMap<>();
    private Set<GossipAddress> seeds = Set.of();
    private long nextLookupNanos;

    public SecretMismatches(long nowNanos) {
        nextLookupNanos = nowNanos;
    }

    public void setSeeds(Set<GossipAddress> addresses) {
        seeds = addresses;
        recordedNanos.keySet().retainAll(addresses);
    }

    /** Notes a datagram under another secret, or one that only its sender or only this node would encrypt. */
    public Reaction received(GossipAddress source, long nowNanos) {
        if (seeds.contains(source)) {
            if (isRecorded(source, CONTACT_PAUSE_NANOS, nowNanos)) {
                return Reaction.NONE;
            }
            recordedNanos.put(source, nowNanos);
            return Reaction.CONTACT;
        }
        if (nowNanos - nextLookupNanos < 0) {
            return Reaction.NONE;
        }
        nextLookupNanos = nowNanos + LOOKUP_PAUSE_NANOS;
        return Reaction.LOOK_UP;
    }

    /** Also records the sender of such a datagram if it is no seed node. Only the cluster's only seed node does that. */
    public void receivedAtOnlySeed(GossipAddress source, long nowNanos) {
        recordedNanos.values().removeIf(recorded -> nowNanos - recorded >= MEMORY_NANOS);
        if (recordedNanos.size() < MAX_SENDERS || recordedNanos.containsKey(source)) {
            recordedNanos.put(source, nowNanos);
        }
    }

    /** {@return the recorded addresses that have sent such a datagram in about the last minute, in address order} */
    public List<GossipAddress> recent(long nowNanos) {
        return recordedNanos.keySet().stream()
                .filter(seed -> isRecorded(seed, MEMORY_NANOS, nowNanos))
                .sorted()
                .toList();
    }

    private boolean isRecorded(GossipAddress seed, long withinNanos, long nowNanos) {
        Long recorded = recordedNanos.get(seed);
        return recorded != null && nowNanos - recorded < withinNanos;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.store;

import io.gossip.core.identity.GossipAddress;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The persisted state of a node.
 *
 * @param owner the node that it belongs to; empty before the first run
 * @param highestGeneration the highest generation that was ever used; empty before the first run
 * @param keys the node's own visible keys, in the order in which they were written
 * @param configured the initial keys as they were last configured
 * @param peers the members that the node knew, most recently seen first
 */
public record MemberMemory(
        Optional<Owner> owner,
        Optional<Generation> highestGeneration,
        List<Key> keys,
        Map<String, String> configured,
        List<Peer> peers) {
    /** The state before the first run. */
    public static final MemberMemory NOTHING =
            new MemberMemory(Optional.empty(), Optional.empty(), List.of(), Map.of(), List.of());

    public MemberMemory {
        keys = List.copyOf(keys);
        configured = Collections.unmodifiableMap(new LinkedHashMap<>(configured));
        peers = List.copyOf(peers);
    }

    /**
     * The node that a persisted state belongs to.
     *
     * @param clusterId the id of its cluster
     * @param nodeId its node id
     */
    public record Owner(String clusterId, String nodeId) {}

    /**
     * A generation.
     *
     * @param value an unsigned number
     */
    public record Generation(long value) {}

    /**
     * One of the node's own keys.
     *
     * @param key the key
     * @param value the value
     * @param collectedSince the start of its time to live; empty for a value that does not expire
     */
    public record Key(String key, String value, Optional<Instant> collectedSince) {}

    /**
     * Another member.
     *
     * @param nodeId its node id
     * @param address its gossip address
     * @param lastSeen when it was last known to be live
     */
    public record Peer(String nodeId, GossipAddress address, Instant lastSeen) {}
}

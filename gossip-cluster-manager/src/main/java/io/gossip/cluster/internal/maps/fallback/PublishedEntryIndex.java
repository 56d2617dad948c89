/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.fallback;

import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.ReplicationHashFunctions;
import io.gossip.core.internal.text.Utf8;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An index of the map entries in the gossip state: which member publishes which write. It uses the store's buckets. */
final class PublishedEntryIndex {
    /** The overhead that the gossip state counts for an entry, plus the fixed part of its key. */
    private static final int OVERHEAD_BYTES = 128 + 16;

    record Copy(GossipedReplicationPeerInfo publisher, GossipEncodedMapEntry entry) {}

    private final Map<Integer, Map<QualifiedMapKey, List<Copy>>> buckets = new HashMap<>();
    private final Map<GossipedReplicationPeerInfo, Long> bytesByPublisher = new HashMap<>();
    private final Map<GossipedReplicationPeerInfo, Long> removalBytesByPublisher = new HashMap<>();
    private final Map<GossipedReplicationPeerInfo, Long> checksums = new HashMap<>();

    static long bytesOf(QualifiedMapKey key, GossipEncodedMapEntry entry) {
        return (long) OVERHEAD_BYTES + Utf8.length(key.map()) + Utf8.length(key.key()) + Utf8.length(entry.text());
    }

    /** {@return an immutable list} */
    List<Copy> of(QualifiedMapKey key) {
        return buckets.getOrDefault(key.bucket(), Map.of()).getOrDefault(key, List.of());
    }

    @Nullable
    GossipEncodedMapEntry of(QualifiedMapKey key, GossipedReplicationPeerInfo publisher) {
        for (Copy copy : of(key)) {
            if (copy.publisher().equals(publisher)) {
                return copy.entry();
            }
        }
        return null;
    }

    /** {@return a copy of the keys in a bucket, from 0 to below {@link LocalMapEntryStore#BUCKETS}} */
    List<QualifiedMapKey> keys(int bucket) {
        return List.copyOf(buckets.getOrDefault(bucket, Map.of()).keySet());
    }

    /** Sets what a member publishes for a key; null for nothing. */
    void set(QualifiedMapKey key, GossipedReplicationPeerInfo publisher, @Nullable GossipEncodedMapEntry entry) {
        List<Copy> copies = new ArrayList<>();
        long change = 0;
        long removalChange = 0;
        long checksumChange = 0;
        for (Copy copy : of(key)) {
            if (copy.publisher().equals(publisher)) {
                change -= bytesOf(key, copy.entry());
                checksumChange -= checksumOf(key, copy.entry());
                removalChange -= copy.entry().isRemoval() ? bytesOf(key, copy.entry()) : 0;
            } else {
                copies.add(copy);
            }
        }
        if (entry != null) {
            copies.add(new Copy(publisher, entry));
            change += bytesOf(key, entry);
            checksumChange += checksumOf(key, entry);
            removalChange += entry.isRemoval() ? bytesOf(key, entry) : 0;
        }
        if (bytesByPublisher.merge(publisher, change, Long::sum) == 0) {
            bytesByPublisher.remove(publisher);
        }
        if (removalBytesByPublisher.merge(publisher, removalChange, Long::sum) == 0) {
            removalBytesByPublisher.remove(publisher);
        }
        if (checksums.merge(publisher, checksumChange, Long::sum) == 0) {
            checksums.remove(publisher);
        }
        Map<QualifiedMapKey, List<Copy>> bucket = buckets.computeIfAbsent(key.bucket(), index -> new HashMap<>());
        if (!copies.isEmpty()) {
            bucket.put(key, List.copyOf(copies));
        } else {
            bucket.remove(key);
            buckets.remove(key.bucket(), Map.of());
        }
    }

    /** Part of the protocol. */
    private static long checksumOf(QualifiedMapKey key, GossipEncodedMapEntry entry) {
        long version = ReplicationHashFunctions.mix(2 * entry.timestamp() + (entry.isRemoval() ? 1 : 0));
        return ReplicationHashFunctions.add(ReplicationHashFunctions.add(version, key.map()), key.key());
    }

    /** {@return a checksum of the keys and versions that a member publishes} */
    long checksum(GossipedReplicationPeerInfo publisher) {
        return checksums.getOrDefault(publisher, 0L);
    }

    boolean isPublisher(GossipedReplicationPeerInfo member) {
        return bytesByPublisher.containsKey(member);
    }

    /** Visits what a member publishes. The action may modify this index. */
    void forEach(GossipedReplicationPeerInfo publisher, BiConsumer<QualifiedMapKey, GossipEncodedMapEntry> action) {
        for (int bucket = 0; bucket < LocalMapEntryStore.BUCKETS && isPublisher(publisher); bucket++) {
            for (QualifiedMapKey key : keys(bucket)) {
                GossipEncodedMapEntry entry = of(key, publisher);
                if (entry != null) {
                    action.accept(key, entry);
                }
            }
        }
    }

    /** {@return the size of what live members publish; the gossip state evicts the rest when it needs the capacity} */
    long liveBytes() {
        return sumOfLive(bytesByPublisher);
    }

    /** {@return the part of {@link #liveBytes} that removals take} */
    long liveRemovalBytes() {
        return sumOfLive(removalBytesByPublisher);
    }

    private static long sumOfLive(Map<GossipedReplicationPeerInfo, Long> sizes) {
        long bytes = 0;
        for (Map.Entry<GossipedReplicationPeerInfo, Long> publisher : sizes.entrySet()) {
            bytes += publisher.getKey().isLive() ? publisher.getValue() : 0;
        }
        return bytes;
    }
}

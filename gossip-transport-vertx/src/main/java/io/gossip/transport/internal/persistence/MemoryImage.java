/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A mutable in-memory copy of the persisted state of a node, built by applying records. It is a building block for implementations of
 * {@link MemberStore}.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class MemoryImage {
    private Optional<MemberMemory.Owner> owner = Optional.empty();
    private Optional<MemberMemory.Generation> highestGeneration = Optional.empty();
    private final Map<String, MemberMemory.Key> keys = new LinkedHashMap<>();
    private Map<String, String> configured = Map.of();
    private List<MemberMemory.Peer> peers = List.of();

    /** Creates an empty image, which corresponds to {@link MemberMemory#NOTHING}. */
    public MemoryImage() {}

    /**
     * Applies a record.
     *
     * @param record the change
     */
    public void add(MemberRecord record) {
        switch (record) {
            case MemberRecord.OwnedBy owned -> owner = Optional.of(owned.owner());
            case MemberRecord.GenerationUsed used -> raise(used.generation());
            case MemberRecord.KeySet set -> {
                keys.remove(set.key().key()); // the key written last stands at the end
                keys.put(set.key().key(), set.key());
            }
            case MemberRecord.KeyGone gone -> keys.remove(gone.key());
            case MemberRecord.OnlyKeys only -> keys.keySet().retainAll(only.keys());
            case MemberRecord.Configured initial -> configured = initial.keyValues();
            case MemberRecord.PeersKnown known -> peers = known.peers();
        }
    }

    /**
     * {@return a {@link MemberRecord.KeyGone} for each key that the record would remove} This serves stores whose
     * format has no {@link MemberRecord.OnlyKeys}. Call it before adding that record.
     *
     * @param only the keys to keep
     */
    public List<MemberRecord> gone(MemberRecord.OnlyKeys only) {
        return keys.keySet().stream()
                .filter(key -> !only.keys().contains(key))
                .<MemberRecord>map(MemberRecord.KeyGone::new)
                .toList();
    }

    /** {@return the state that results from all records so far} */
    public MemberMemory memory() {
        return new MemberMemory(owner, highestGeneration, List.copyOf(keys.values()), configured, peers);
    }

    /** {@return a compacted list of records that produces the same state} */
    public List<MemberRecord> records() {
        List<MemberRecord> records = new ArrayList<>();
        owner.map(MemberRecord.OwnedBy::new).ifPresent(records::add);
        highestGeneration
                .map(generation -> new MemberRecord.GenerationUsed(generation.value()))
                .ifPresent(records::add);
        keys.values().forEach(key -> records.add(new MemberRecord.KeySet(key)));
        records.add(new MemberRecord.Configured(configured));
        records.add(new MemberRecord.PeersKnown(peers));
        return records;
    }

    private void raise(long generation) {
        boolean higher = highestGeneration
                .map(known -> Long.compareUnsigned(generation, known.value()) > 0)
                .orElse(true);
        if (higher) {
            highestGeneration = Optional.of(new MemberMemory.Generation(generation));
        }
    }
}

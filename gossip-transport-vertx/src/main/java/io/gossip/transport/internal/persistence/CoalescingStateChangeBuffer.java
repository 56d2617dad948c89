/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.internal.text.Utf8;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Buffers state changes for the store, coalesced so that only the last record per subject is kept. If many different keys
 * change while the store hangs, they can still exceed the limit. The key records are then dropped, and replaced by all
 * current keys when the store responds. Confined to the node's context.
 */
public final class CoalescingStateChangeBuffer {
    /** The approximate memory of a record apart from its characters: objects, references and two strings. */
    private static final int RECORD_BYTES = 160;

    private final long limitBytes;
    private final Supplier<List<MemberMemory.Key>> allKeys;
    /** Indexed by key name for key records, and by class for other records. */
    private final Map<Object, MemberRecord> records = new LinkedHashMap<>();

    private long keyBytes;
    private boolean isOverflowing;

    public CoalescingStateChangeBuffer(long limitBytes, Supplier<List<MemberMemory.Key>> allKeys) {
        this.limitBytes = limitBytes;
        this.allKeys = allKeys;
    }

    public void add(MemberRecord record) {
        Object subject = subject(record);
        if (isOverflowing && subject instanceof String) {
            return;
        }
        keyBytes -= keyBytes(records.remove(subject)); // moves the latest write to the end
        records.put(subject, record);
        keyBytes += keyBytes(record);
        if (keyBytes > limitBytes) {
            records.keySet().removeIf(String.class::isInstance);
            keyBytes = 0;
            isOverflowing = true;
        }
    }

    private static Object subject(MemberRecord record) {
        if (record instanceof MemberRecord.KeySet set) {
            return set.key().key();
        }
        return record instanceof MemberRecord.KeyGone gone ? gone.key() : record.getClass();
    }

    private static long keyBytes(@Nullable MemberRecord record) {
        if (record instanceof MemberRecord.KeySet set) {
            return RECORD_BYTES
                    + (long) Utf8.length(set.key().key())
                    + Utf8.length(set.key().value());
        }
        return record instanceof MemberRecord.KeyGone gone ? RECORD_BYTES + (long) Utf8.length(gone.key()) : 0;
    }

    public boolean isEmpty() {
        return records.isEmpty() && !isOverflowing;
    }

    /** Returns whether key records are being dropped, which lasts until the next {@link #take}. */
    public boolean isOverflowing() {
        return isOverflowing;
    }

    public int size() {
        return records.size();
    }

    /** {@return an estimate of the memory that the key records take} */
    public long bytes() {
        return keyBytes;
    }

    /** Removes and returns all records. */
    public List<MemberRecord> take() {
        MemberRecord configured = records.remove(MemberRecord.Configured.class);
        List<MemberRecord> batch = new ArrayList<>(records.values());
        if (isOverflowing) {
            List<MemberMemory.Key> all = allKeys.get();
            all.forEach(key -> batch.add(new MemberRecord.KeySet(key)));
            // This record follows the keys, because only a prefix of the batch may be stored.
            batch.add(new MemberRecord.OnlyKeys(
                    all.stream().map(MemberMemory.Key::key).collect(Collectors.toSet())));
        }
        if (configured != null) {
            batch.add(configured); // last, so that after a partial write the configuration still counts as changed
        }
        records.clear();
        keyBytes = 0;
        isOverflowing = false;
        return batch;
    }
}

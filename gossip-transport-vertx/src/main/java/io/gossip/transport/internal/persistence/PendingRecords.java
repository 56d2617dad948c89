/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.identity.Utf8;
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
 * Records that wait for a store, as few as come to the same: of those that override each other only the last one is kept.
 * If even these are more than a limit, because ever new keys come and go while the store hangs, the ones about keys are
 * let go, and all keys that there are when the store answers take their place. Confined.
 */
public final class PendingRecords {
    /** What a record takes besides its text: objects, references, two texts. */
    private static final int RECORD_BYTES = 160;

    private final long limitBytes;
    private final Supplier<List<MemberMemory.Key>> allKeys;
    /** By the name of the key if it is about one, else by its class. */
    private final Map<Object, MemberRecord> records = new LinkedHashMap<>();

    private long keyBytes;
    private boolean keysLetGo;

    public PendingRecords(long limitBytes, Supplier<List<MemberMemory.Key>> allKeys) {
        this.limitBytes = limitBytes;
        this.allKeys = allKeys;
    }

    public void add(MemberRecord record) {
        Object subject = subject(record);
        if (keysLetGo && subject instanceof String) {
            return;
        }
        keyBytes -= keyBytes(records.remove(subject)); // what was written last stands at the end
        records.put(subject, record);
        keyBytes += keyBytes(record);
        if (keyBytes > limitBytes) {
            records.keySet().removeIf(String.class::isInstance);
            keyBytes = 0;
            keysLetGo = true;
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
        return records.isEmpty() && !keysLetGo;
    }

    /** Whether records about keys were let go, and further ones are, until the next {@link #take}. */
    public boolean isOverflowing() {
        return keysLetGo;
    }

    public int size() {
        return records.size();
    }

    /** {@return an estimate of the memory that records about keys take} */
    public long bytes() {
        return keyBytes;
    }

    /** {@return all records, which wait no longer} */
    public List<MemberRecord> take() {
        MemberRecord configured = records.remove(MemberRecord.Configured.class);
        List<MemberRecord> batch = new ArrayList<>(records.values());
        if (keysLetGo) {
            List<MemberMemory.Key> all = allKeys.get();
            all.forEach(key -> batch.add(new MemberRecord.KeySet(key)));
            // Behind them, for a part of all this may be stored.
            batch.add(new MemberRecord.OnlyKeys(
                    all.stream().map(MemberMemory.Key::key).collect(Collectors.toSet())));
        }
        if (configured != null) {
            batch.add(configured); // last: if only a part is stored, the configuration must be found changed once more
        }
        records.clear();
        keyBytes = 0;
        keysLetGo = false;
        return batch;
    }
}

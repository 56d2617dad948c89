/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.internal.controlkeys.ControlKeyClassifier;
import io.gossip.core.internal.text.Utf8;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one node state, indexed by key and by version, with their size counters. It enforces no rules:
 * {@link NodeState} decides what may be stored.
 */
final class EntryTable {
    private final NodeState owner;
    private final SortedKeyIndex byKey = new SortedKeyIndex();
    private final VersionIndex byVersion = new VersionIndex();
    private SharedNodeStateStorage storage;
    private int visible;
    private long bytes;
    private long controlFootprint;
    private long busAddressFootprint;
    private @Nullable List<KeyMutation> sortedMutations;

    EntryTable(NodeState owner, SharedNodeStateStorage storage) {
        this.owner = owner;
        this.storage = storage;
    }

    @Nullable
    StoredEntry find(String key) {
        return byKey.find(key);
    }

    /** Stores a mutation in place of {@code found}, the current entry of its key, and returns the retained instance. */
    KeyMutation put(@Nullable StoredEntry found, KeyMutation mutation, long nowNanos) {
        StoredEntry entry = found == null ? added(storage.instances().mutation(mutation)) : replaced(found, mutation);
        byVersion.insert(entry);
        count(0, entry.valueBytes);
        countControl(entry, 1);
        visible += entry.isVisible() ? 1 : 0;
        if (mutation.status() != EntryStatus.SET) {
            entry.ticket = new TombstoneAndTtlGcQueue.Ticket(owner, entry, nowNanos);
            storage.expiry().add(entry.ticket);
        }
        sortedMutations = null;
        return entry.mutation;
    }

    private StoredEntry added(KeyMutation mutation) {
        StoredEntry entry = new StoredEntry(mutation);
        byKey.add(entry);
        count(1, entry.keyBytes());
        return entry;
    }

    private StoredEntry replaced(StoredEntry entry, KeyMutation mutation) {
        unlink(entry);
        // Reuses the key instance that the index holds. Otherwise each overwritten key would be in memory twice.
        entry.mutation = byKey.holdsKeys()
                ? new KeyMutation(entry.mutation.key(), mutation.value(), mutation.version(), mutation.status())
                : storage.instances().mutation(mutation);
        entry.valueBytes = Utf8.length(mutation.value());
        return entry;
    }

    void remove(StoredEntry entry) {
        byKey.remove(entry.mutation.key());
        count(-1, -entry.keyBytes());
        unlink(entry);
        sortedMutations = null;
    }

    /** Removes the entries up to and including a version, unsigned. */
    void removeUpTo(long version) {
        for (StoredEntry entry = byVersion.oldest();
                entry != null && Long.compareUnsigned(entry.version(), version) <= 0;
                entry = byVersion.oldest()) {
            remove(entry);
        }
    }

    private void unlink(StoredEntry entry) {
        byVersion.remove(entry);
        count(0, -entry.valueBytes);
        countControl(entry, -1);
        visible -= entry.isVisible() ? 1 : 0;
        if (entry.ticket != null) {
            entry.ticket.unlink();
            entry.ticket = null;
        }
    }

    void clear() {
        cancelExpiry();
        count(-size(), -bytes);
        countControl(-controlFootprint);
        busAddressFootprint = 0;
        byKey.clear();
        byVersion.clear();
        visible = 0;
        sortedMutations = null;
    }

    private void count(int addedEntries, long addedBytes) {
        bytes += addedBytes;
        storage.size().add(addedEntries, addedBytes);
    }

    private void countControl(long addedBytes) {
        controlFootprint += addedBytes;
        storage.size().addControl(addedBytes);
    }

    private void countControl(StoredEntry entry, int sign) {
        String key = entry.mutation.key();
        if (ControlKeyClassifier.isControlKey(key)) {
            countControl(sign * entry.footprint());
            busAddressFootprint += ControlKeyClassifier.isBusAddress(key) ? sign * entry.footprint() : 0;
        }
    }

    /**
     * Removes the entries from the expiry queue, and moves their size counts and all later writes to {@code others}.
     */
    void moveTo(SharedNodeStateStorage target) {
        cancelExpiry();
        storage.size().add(-size(), -bytes);
        target.size().add(size(), bytes);
        storage.size().addControl(-controlFootprint);
        target.size().addControl(controlFootprint);
        storage = target;
    }

    private void cancelExpiry() {
        for (StoredEntry entry = byVersion.oldest(); entry != null; entry = entry.newer) {
            if (entry.ticket != null) {
                entry.ticket.unlink();
                entry.ticket = null;
            }
        }
    }

    /**
     * Renumbers all entries above {@code floor} in their current order, and drops the tombstones. Expiring values keep
     * their timestamps.
     */
    List<KeyChange> renumberAbove(long floor) {
        List<KeyChange> changes = new ArrayList<>();
        StoredEntry entry = byVersion.oldest();
        while (entry != null) {
            StoredEntry newer = entry.newer;
            if (entry.isVisible()) {
                KeyMutation old = entry.mutation;
                entry.mutation = new KeyMutation(old.key(), old.value(), floor + changes.size() + 1, old.status());
                changes.add(KeyChange.of(entry.mutation));
            } else {
                remove(entry);
            }
            entry = newer;
        }
        sortedMutations = null;
        return changes;
    }

    VersionIndex byVersion() {
        return byVersion;
    }

    TombstoneAndTtlGcQueue expiry() {
        return storage.expiry();
    }

    int visible() {
        return visible;
    }

    int size() {
        return byKey.size();
    }

    long bytes() {
        return bytes;
    }

    long busAddressFootprint() {
        return busAddressFootprint;
    }

    long controlFootprint() {
        return controlFootprint;
    }

    List<KeyMutation> visible(String prefix) {
        List<KeyMutation> found = new ArrayList<>();
        for (StoredEntry entry : byKey.from(prefix)) {
            if (!entry.mutation.key().startsWith(prefix)) {
                break;
            }
            if (entry.isVisible()) {
                found.add(entry.mutation);
            }
        }
        return found;
    }

    /** Returns all entries in version order, as a reset reports them. */
    List<KeyChange> asChanges() {
        List<KeyChange> changes = new ArrayList<>(size());
        for (StoredEntry entry = byVersion.oldest(); entry != null; entry = entry.newer) {
            changes.add(KeyChange.of(entry.mutation));
        }
        return changes;
    }

    /** Returns all mutations in key order. The list is cached until an entry changes. */
    List<KeyMutation> sortedMutations() {
        if (sortedMutations == null) {
            KeyMutation[] mutations = new KeyMutation[byKey.size()];
            int i = 0;
            for (StoredEntry entry : byKey.all()) {
                mutations[i++] = entry.mutation;
            }
            sortedMutations = List.of(mutations);
        }
        return sortedMutations;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.Utf8;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one node state by key and by version, with what is counted about them. Knows no rules: what may be
 * stored is decided by {@link NodeState}.
 */
final class EntryTable {
    private final NodeState owner;
    private final KeyIndex byKey = new KeyIndex();
    private final VersionIndex byVersion = new VersionIndex();
    private SharedTables tables;
    private int visible;
    private long bytes;
    private long controlFootprint;
    private long busAddressFootprint;
    private @Nullable List<KeyMutation> image;

    EntryTable(NodeState owner, SharedTables tables) {
        this.owner = owner;
        this.tables = tables;
    }

    @Nullable
    StoredEntry find(String key) {
        return byKey.find(key);
    }

    /** Stores a mutation in place of {@code found}, the present entry of its key; returns the instance that is kept. */
    KeyMutation put(@Nullable StoredEntry found, KeyMutation mutation, long nowNanos) {
        StoredEntry entry = found == null ? added(tables.instances().mutation(mutation)) : replaced(found, mutation);
        byVersion.insert(entry);
        count(0, entry.valueBytes);
        countControl(entry, 1);
        visible += entry.isVisible() ? 1 : 0;
        if (mutation.status() != EntryStatus.SET) {
            entry.ticket = new ExpiryQueue.Ticket(owner, entry, nowNanos);
            tables.expiry().add(entry.ticket);
        }
        image = null;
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
        // The key that the index holds already: otherwise each overwritten key would be kept twice.
        entry.mutation = byKey.holdsKeys()
                ? new KeyMutation(entry.mutation.key(), mutation.value(), mutation.version(), mutation.status())
                : tables.instances().mutation(mutation);
        entry.valueBytes = Utf8.length(mutation.value());
        return entry;
    }

    void remove(StoredEntry entry) {
        byKey.remove(entry.mutation.key());
        count(-1, -entry.keyBytes());
        unlink(entry);
        image = null;
    }

    private void unlink(StoredEntry entry) {
        byVersion.remove(entry);
        count(0, -entry.valueBytes);
        countControl(entry, -1);
        visible -= entry.isVisible() ? 1 : 0;
        if (entry.ticket != null) {
            entry.ticket.leave();
            entry.ticket = null;
        }
    }

    void clear() {
        stopWaiting();
        count(-size(), -bytes);
        countControl(-controlFootprint);
        busAddressFootprint = 0;
        byKey.clear();
        byVersion.clear();
        visible = 0;
        image = null;
    }

    private void count(int moreEntries, long moreBytes) {
        bytes += moreBytes;
        tables.size().add(moreEntries, moreBytes);
    }

    private void countControl(long moreBytes) {
        controlFootprint += moreBytes;
        tables.size().addControl(moreBytes);
    }

    private void countControl(StoredEntry entry, int sign) {
        String key = entry.mutation.key();
        if (Footprint.isControlKey(key)) {
            countControl(sign * entry.footprint());
            busAddressFootprint += Footprint.isBusAddress(key) ? sign * entry.footprint() : 0;
        }
    }

    /** Nothing of this state waits any more; what is stored later waits in {@code others}, and all is counted there. */
    void moveTo(SharedTables others) {
        stopWaiting();
        tables.size().add(-size(), -bytes);
        others.size().add(size(), bytes);
        tables.size().addControl(-controlFootprint);
        others.size().addControl(controlFootprint);
        tables = others;
    }

    private void stopWaiting() {
        for (StoredEntry entry = byVersion.oldest(); entry != null; entry = entry.newer) {
            if (entry.ticket != null) {
                entry.ticket.leave();
                entry.ticket = null;
            }
        }
    }

    /**
     * Gives all entries versions above {@code floor}, in their present order, and drops the tombstones. The time that the others
     * have waited still counts.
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
        image = null;
        return changes;
    }

    VersionIndex byVersion() {
        return byVersion;
    }

    ExpiryQueue expiry() {
        return tables.expiry();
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

    /** All mutations by key; the same list until something changes. */
    List<KeyMutation> image() {
        if (image == null) {
            KeyMutation[] mutations = new KeyMutation[byKey.size()];
            int i = 0;
            for (StoredEntry entry : byKey.all()) {
                mutations[i++] = entry.mutation;
            }
            image = List.of(mutations);
        }
        return image;
    }
}

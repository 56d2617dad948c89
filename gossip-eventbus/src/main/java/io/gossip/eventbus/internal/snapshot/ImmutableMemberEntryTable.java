/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.snapshot;

import static io.gossip.eventbus.internal.snapshot.PredicateBinarySearch.firstIndex;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An immutable table of one member's entries in UTF-8 order of their keys, split into chunks of at most
 * {@value #MAX_CHUNK} entries.
 *
 * <p>Changing <i>c</i> of <i>n</i> keys copies only the affected chunks and the list of chunks, which is about <i>c</i>
 * × 256 + <i>n</i> / 256 references. One change among 100,000 keys thus copies fewer than a thousand. A lookup is a
 * binary search. A table that is created from a list retains that list while any of its chunks is unchanged.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class ImmutableMemberEntryTable {
    public static final int MAX_CHUNK = 512;
    public static final ImmutableMemberEntryTable EMPTY = new ImmutableMemberEntryTable(List.of(), 0);
    private static final int UNKNOWN = -1;
    private static final int INITIAL_CHUNK_SIZE = MAX_CHUNK / 2;

    private final List<EntryChunk> chunks; // none is empty
    private final int[] starts; // the first index of each chunk, then the total size
    private int visibleCount; // computed lazily, with a benign race; UNKNOWN until then

    private ImmutableMemberEntryTable(List<EntryChunk> chunks, int visibleCount) {
        this.chunks = chunks;
        this.visibleCount = visibleCount;
        starts = new int[chunks.size() + 1];
        for (int i = 0; i < chunks.size(); i++) {
            starts[i + 1] = starts[i] + chunks.get(i).entries().size();
        }
    }

    /**
     * Creates a table without the {@linkplain ReservedKeys#isSecret secret} keys. The entries must have distinct keys
     * in UTF-8 order, and the list must not change afterwards.
     */
    public static ImmutableMemberEntryTable of(List<KeyMutation> entries) {
        int from = firstNotBelow(entries, 0, ReservedKeys.PREFIX);
        int to = firstIndex(
                from,
                entries.size(),
                at -> !ReservedKeys.isReserved(entries.get(at).key()));
        List<KeyMutation> reserved = entries.subList(from, to);
        List<KeyMutation> nonSecret = reserved.stream()
                .filter(entry -> !ReservedKeys.isSecret(entry.key()))
                .toList();
        List<EntryChunk> chunks = new ArrayList<>();
        if (nonSecret.size() == reserved.size()) {
            addChunks(entries, chunks);
        } else {
            addChunks(entries.subList(0, from), chunks);
            addChunks(nonSecret, chunks);
            addChunks(entries.subList(to, entries.size()), chunks);
        }
        return new ImmutableMemberEntryTable(chunks, UNKNOWN);
    }

    /** Returns the table after changes that are in version order. The last change of each key wins. */
    public ImmutableMemberEntryTable with(List<KeyChange> changes) {
        if (changes.isEmpty()) {
            return this;
        }
        List<KeyChange> sorted = lastOfEachKey(changes);
        List<EntryChunk> result = new ArrayList<>(chunks.size() + 1);
        int visibleDelta = 0;
        int next = 0; // the first chunk that is not in the result yet
        for (int from = 0; from < sorted.size(); ) {
            int at = chunkOf(sorted.get(from).key());
            int to = firstIndex(
                    from + 1, sorted.size(), i -> chunkOf(sorted.get(i).key()) > at);
            List<KeyMutation> chunk =
                    chunks.isEmpty() ? List.of() : chunks.get(at).retire();
            List<KeyMutation> merged = merge(chunk, sorted.subList(from, to));
            if (visibleCount != UNKNOWN) {
                for (KeyChange change : sorted.subList(from, to)) {
                    visibleDelta += visibleCount(merged, change.key()) - visibleCount(chunk, change.key());
                }
            }
            result.addAll(chunks.subList(next, at));
            addChunks(merged, result);
            next = Math.min(at + 1, chunks.size());
            from = to;
        }
        result.addAll(chunks.subList(next, chunks.size()));
        return new ImmutableMemberEntryTable(result, visibleCount == UNKNOWN ? UNKNOWN : visibleCount + visibleDelta);
    }

    private static List<KeyChange> lastOfEachKey(List<KeyChange> changes) {
        if (changes.size() == 1) {
            return changes;
        }
        TreeMap<String, KeyChange> byKey = new TreeMap<>(Utf8::compare);
        changes.forEach(change -> byKey.put(change.key(), change));
        return List.copyOf(byKey.values());
    }

    /** Returns the last chunk whose first key is not greater than the key, or else the first chunk. */
    private int chunkOf(String key) {
        int behind = firstIndex(
                0,
                chunks.size(),
                at -> Utf8.compare(chunks.get(at).entries().get(0).key(), key) > 0);
        return Math.max(0, behind - 1);
    }

    public Optional<KeyMutation> find(String key) {
        int at = firstIndex(0, size(), index -> Utf8.compare(entry(index).key(), key) >= 0);
        return at < size() && entry(at).key().equals(key) ? Optional.of(entry(at)) : Optional.empty();
    }

    public int size() {
        return starts[chunks.size()];
    }

    /**
     * Counts the keys without tombstones and reserved keys. The first call on a table from a list scans all entries.
     */
    public int visibleCount() {
        int known = visibleCount;
        if (known == UNKNOWN) {
            known = 0;
            for (EntryChunk chunk : chunks) {
                known += visibleCount(chunk.entries());
            }
            visibleCount = known;
        }
        return known;
    }

    /** Returns an unmodifiable view of all entries. */
    public List<KeyMutation> entries() {
        return new Entries();
    }

    /** Returns the chunks, none of them empty, behind a list that {@link #entries()} has returned. */
    public static List<EntryChunk> chunksOf(List<KeyMutation> entries) {
        return ((Entries) entries).chunks();
    }

    private final class Entries extends AbstractList<KeyMutation> {
        @Override
        public KeyMutation get(int index) {
            return entry(Objects.checkIndex(index, size()));
        }

        @Override
        public int size() {
            return ImmutableMemberEntryTable.this.size();
        }

        List<EntryChunk> chunks() {
            return Collections.unmodifiableList(chunks);
        }
    }

    /** Returns the entries with a key prefix, which are adjacent in UTF-8 order. */
    public List<KeyMutation> entries(String prefix) {
        int from = firstIndex(0, size(), at -> Utf8.compare(entry(at).key(), prefix) >= 0);
        int to = firstIndex(from, size(), at -> !entry(at).key().startsWith(prefix));
        return entries().subList(from, to);
    }

    private static int firstNotBelow(List<KeyMutation> entries, int from, String key) {
        return firstIndex(
                from, entries.size(), at -> Utf8.compare(entries.get(at).key(), key) >= 0);
    }

    private KeyMutation entry(int index) {
        int at = Arrays.binarySearch(starts, index);
        int chunk = at >= 0 ? at : -at - 2;
        return chunks.get(chunk).entries().get(index - starts[chunk]);
    }

    private static void addChunks(List<KeyMutation> entries, List<EntryChunk> target) {
        if (!entries.isEmpty() && entries.size() <= MAX_CHUNK) {
            target.add(new EntryChunk(entries));
            return;
        }
        for (int from = 0; from < entries.size(); from += INITIAL_CHUNK_SIZE) {
            target.add(new EntryChunk(entries.subList(from, Math.min(entries.size(), from + INITIAL_CHUNK_SIZE))));
        }
    }

    private static List<KeyMutation> merge(List<KeyMutation> entries, List<KeyChange> changes) {
        List<KeyMutation> merged = new ArrayList<>(entries.size() + changes.size());
        int next = 0;
        for (KeyChange change : changes) {
            int at = firstNotBelow(entries, next, change.key());
            merged.addAll(entries.subList(next, at));
            next = at;
            if (next < entries.size() && entries.get(next).key().equals(change.key())) {
                next++;
            }
            stored(change).ifPresent(merged::add);
        }
        merged.addAll(entries.subList(next, entries.size()));
        return merged;
    }

    private static Optional<KeyMutation> stored(KeyChange change) {
        return switch (change.kind()) {
            case SET -> Optional.of(entry(change, EntryStatus.SET));
            case DELETED -> Optional.of(entry(change, EntryStatus.TOMBSTONE));
            case DELETE_AFTER_TTL -> Optional.of(entry(change, EntryStatus.DELETE_AFTER_TTL));
            case EXPIRED -> Optional.empty();
        };
    }

    private static KeyMutation entry(KeyChange change, EntryStatus status) {
        return new KeyMutation(change.key(), change.value(), change.version(), status);
    }

    /**
     * Returns whether readers see an entry. Tombstones are hidden, and so are reserved keys unless they are requested.
     */
    public static boolean isVisible(KeyMutation entry, boolean reserved) {
        return entry.status() != EntryStatus.TOMBSTONE && (reserved || !ReservedKeys.isReserved(entry.key()));
    }

    private static int visibleCount(List<KeyMutation> entries, String key) {
        int at = firstNotBelow(entries, 0, key);
        return at < entries.size() && entries.get(at).key().equals(key) && isVisible(entries.get(at), false) ? 1 : 0;
    }

    private static int visibleCount(List<KeyMutation> entries) {
        int count = 0;
        for (KeyMutation entry : entries) {
            if (isVisible(entry, false)) {
                count++;
            }
        }
        return count;
    }
}

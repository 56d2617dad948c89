/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.NodeIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one member: its heartbeat, its versions and its entries, with the rules by which its owner, others
 * and time change them.
 *
 * <p>Laws: the pair (last GC version, max version), compared in this order, never decreases; no entry's version is
 * above max version. Last GC version may be above max version, while a reset is only partly transferred. The state limit
 * makes two exceptions: {@link #discard} sets any versions, and a copy that is not {@linkplain #isComplete complete} may hold
 * entries above its max version.
 *
 * <p>All versions and heartbeats are unsigned. Times are monotonic nanoseconds and must not run backwards. A write of the
 * owner returns the change, or nothing if it made none; it throws an {@link IllegalStateException} if the versions are used up.
 *
 * <p><b>Threads:</b> confined.
 */
public final class NodeState {
    private final NodeIdentity identity;
    private final EntryTable entries;
    private final int slot;
    private @Nullable SkippedVersions backlog;
    private NodeStateColumns numbers;
    private int row; // of the numbers: the slot, until it leaves its cluster state

    /** An empty state that belongs to no cluster state. */
    public NodeState(NodeIdentity identity) {
        this(identity, 0, SharedTables.ofOne());
    }

    NodeState(NodeIdentity identity, int slot, SharedTables tables) {
        this.identity = identity;
        this.slot = slot;
        this.entries = new EntryTable(this, tables);
        this.numbers = tables.numbers();
        this.row = slot;
        numbers.begin(row);
    }

    /** {@return whose state this is} */
    public NodeIdentity identity() {
        return identity;
    }

    /**
     * Its place in tables that are kept of all node states of one cluster state: a small number, from 0, that no other
     * state there has as long as this one is there. Another may have it afterwards.
     */
    public int slot() {
        return slot;
    }

    /** {@return the heartbeat as we tell it to others, unsigned} */
    public long heartbeat() {
        return numbers.heartbeat(row);
    }

    /** Stores a heartbeat (unsigned); whether it is to be believed is the caller's business. */
    public void heartbeat(long value) {
        numbers.heartbeat(row, value);
    }

    /** {@return version of the latest change included, unsigned} */
    public long maxVersion() {
        return numbers.maxVersion(row);
    }

    void maxVersion(long value) {
        numbers.maxVersion(row, value);
    }

    /** {@return greatest version among the entries that were collected, unsigned} */
    public long lastGcVersion() {
        return numbers.lastGcVersion(row);
    }

    void lastGcVersion(long value) {
        numbers.lastGcVersion(row, value);
    }

    // writes of the owner

    /** Sets a plain value. Nothing happens if the key has that very value and no time limit. */
    public Optional<KeyChange> set(String key, String value, long nowNanos) {
        return write(key, value, EntryStatus.SET, nowNanos);
    }

    /**
     * Sets a value that will be collected after the grace period. Nothing happens, and the time is not prolonged, if the
     * key already has that very value with a limit.
     */
    public Optional<KeyChange> setWithTtl(String key, String value, long nowNanos) {
        return write(key, value, EntryStatus.DELETE_AFTER_TTL, nowNanos);
    }

    /** Deletes a key: a tombstone takes its place. Nothing happens to an absent or a deleted key. */
    public Optional<KeyChange> delete(String key, long nowNanos) {
        StoredEntry entry = findVisible(key);
        return entry == null ? Optional.empty() : write(entry, key, "", EntryStatus.TOMBSTONE, nowNanos);
    }

    /**
     * Marks a key to be collected after the grace period, which begins anew with each call. Nothing happens to an
     * absent or a deleted key.
     */
    public Optional<KeyChange> deleteAfterTtl(String key, long nowNanos) {
        StoredEntry entry = findVisible(key);
        return entry == null
                ? Optional.empty()
                : write(entry, key, entry.mutation.value(), EntryStatus.DELETE_AFTER_TTL, nowNanos);
    }

    /**
     * Gives a key a new version without changing value or status; the time of a limited value begins anew. Nothing
     * happens to an absent or a deleted key.
     */
    public Optional<KeyChange> touch(String key, long nowNanos) {
        StoredEntry entry = findVisible(key);
        return entry == null
                ? Optional.empty()
                : write(entry, key, entry.mutation.value(), entry.mutation.status(), nowNanos);
    }

    /**
     * Moves all entries to versions above {@code newGcVersion}, in their present order, and drops the tombstones, so
     * that every peer resets to what is here. Limited values keep the time they have waited.
     *
     * @param newGcVersion becomes the last GC version; not below the present last GC and max version, unsigned
     * @return the entries that remain with their new versions, in version order
     * @throws IllegalArgumentException if {@code newGcVersion} is too low
     * @throws IllegalStateException if the versions would be used up; nothing was changed
     */
    public List<KeyChange> renumberAbove(long newGcVersion, long nowNanos) {
        if (isAbove(maxVersion(), newGcVersion) || isAbove(lastGcVersion(), newGcVersion)) {
            throw new IllegalArgumentException("the new last GC version " + Long.toUnsignedString(newGcVersion)
                    + " is below what " + identity + " has");
        }
        if (newGcVersion < 0 || newGcVersion + entries.visible() < 0) {
            throw versionsUsedUp();
        }
        List<KeyChange> changes = entries.renumberAbove(newGcVersion);
        lastGcVersion(newGcVersion);
        maxVersion(newGcVersion + changes.size());
        return changes;
    }

    private Optional<KeyChange> write(String key, String value, EntryStatus status, long nowNanos) {
        StoredEntry entry = entries.find(key);
        boolean isThere = entry != null
                && entry.mutation.status() == status
                && entry.mutation.value().equals(value);
        return isThere ? Optional.empty() : write(entry, key, value, status, nowNanos);
    }

    private Optional<KeyChange> write(
            @Nullable StoredEntry entry, String key, String value, EntryStatus status, long nowNanos) {
        long latest = maxVersion();
        if (latest < 0 || latest == Long.MAX_VALUE) {
            throw versionsUsedUp();
        }
        KeyMutation mutation = new KeyMutation(key, value, latest + 1, status);
        maxVersion(mutation.version());
        return Optional.of(KeyChange.of(entries.put(entry, mutation, nowNanos)));
    }

    private IllegalStateException versionsUsedUp() {
        return new IllegalStateException("no version is left above " + Long.toUnsignedString(maxVersion()) + " for "
                + identity + "; own versions end at " + Long.MAX_VALUE);
    }

    private @Nullable StoredEntry findVisible(String key) {
        StoredEntry entry = entries.find(key);
        return entry != null && entry.isVisible() ? entry : null;
    }

    // what others tell

    /** {@return whether and how a delta about this identity may be applied now: the first condition that holds decides} */
    public DeltaVerdict judge(NodeDelta delta) {
        return DeltaVerdict.of(delta, lastGcVersion(), maxVersion());
    }

    /**
     * Applies a node delta if it may be applied. The heartbeat survives a reset.
     *
     * @param delta about this identity
     * @return the verdict and what changed
     */
    public AppliedDelta apply(NodeDelta delta, long nowNanos) {
        DeltaVerdict verdict = judge(delta);
        return switch (verdict) {
            case APPLY -> AppliedDelta.accepted(false, store(delta, nowNanos));
            case APPLY_AFTER_RESET -> {
                reset(delta.lastGcVersion());
                yield AppliedDelta.accepted(true, store(delta, nowNanos));
            }
            case REJECT_FROM_FUTURE, REJECT_MISSED_DELETIONS, REJECT_ALREADY_KNOWN, REJECT_BARE ->
                AppliedDelta.rejected(verdict);
        };
    }

    /**
     * Applies as much of a node delta as there is capacity for. The max version stops before the first entry that does not fit.
     * Behind it, only control keys and entries that do not grow the copy are stored, and the {@linkplain #scannedVersion scanned
     * version} moves on. The delta may continue from either version.
     *
     * @param delta about this identity
     * @return the verdict and what changed
     */
    public AppliedDelta applyWithin(NodeDelta delta, Capacity capacity, long nowNanos) {
        SkippedVersions open = backlog == null ? new SkippedVersions(this, entries) : backlog;
        AppliedDelta applied = open.apply(delta, capacity, nowNanos);
        backlog = open.isEmpty() ? null : open;
        return applied;
    }

    /**
     * {@return how much {@link #apply} would grow the footprint, in bytes: negative if it shrinks, 0 if the delta is rejected}
     * Control keys that shrink do not make up for data that grows, or a sender could turn their reserve into data again and again.
     */
    public long growthOf(NodeDelta delta) {
        DeltaVerdict verdict = judge(delta);
        boolean resets = verdict == DeltaVerdict.APPLY_AFTER_RESET;
        if (!resets && verdict != DeltaVerdict.APPLY) {
            return 0;
        }
        long growth = resets ? -footprint() : 0;
        long controlGrowth = resets ? -controlFootprint() : 0;
        // A sender may repeat a key, and what it replaces must be subtracted only once.
        Map<String, Long> replaced = new HashMap<>();
        for (KeyMutation mutation : delta.mutations()) {
            StoredEntry held = resets ? null : entries.find(mutation.key());
            if (resets ? !isCollected(mutation, delta.lastGcVersion()) : supersedes(mutation, held)) {
                long bytes = Footprint.of(mutation);
                Long earlier = replaced.put(mutation.key(), bytes);
                long change = bytes - (earlier != null ? earlier : held == null ? 0 : held.footprint());
                growth += change;
                controlGrowth += Footprint.isControlKey(mutation.key()) ? change : 0;
            }
        }
        return growth - Math.min(0, controlGrowth);
    }

    /** {@return whether no version that was seen has been skipped for lack of capacity} */
    public boolean isComplete() {
        return backlog == null;
    }

    /** {@return the version up to which control keys and deletions were read, unsigned; the max version if it is complete} */
    public long scannedVersion() {
        return backlog == null ? maxVersion() : backlog.scannedVersion();
    }

    /** {@return whether a control key was skipped since the last {@link #rescan}} */
    public boolean lacksControlKeys() {
        return backlog != null && backlog.lacksControlKeys();
    }

    /** Moves the scanned version back to the max version, so that skipped entries are offered again. */
    public void rescan() {
        if (backlog != null) {
            backlog.rescan();
        }
    }

    /**
     * Drops all entries and sets the versions. Unless both are 0, the copy must not be relayed afterwards.
     *
     * @param newLastGcVersion unsigned
     * @param newMaxVersion unsigned
     */
    public void discard(long newLastGcVersion, long newMaxVersion) {
        reset(newLastGcVersion);
        maxVersion(newMaxVersion);
    }

    void reset(long newLastGcVersion) {
        entries.clear();
        backlog = null;
        maxVersion(0);
        lastGcVersion(newLastGcVersion);
    }

    private List<KeyChange> store(NodeDelta delta, long nowNanos) {
        List<KeyChange> changes = new ArrayList<>(delta.mutations().size());
        long reached = delta.maxVersion();
        for (KeyMutation mutation : delta.mutations()) {
            boolean isNews = isNews(mutation);
            StoredEntry entry = isNews ? entries.find(mutation.key()) : null;
            if (isNews && (entry == null || !isAtLeast(entry.version(), mutation.version()))) {
                changes.add(store(entry, mutation, nowNanos));
                reached = isAbove(mutation.version(), reached) ? mutation.version() : reached;
            }
        }
        maxVersion(reached);
        return changes;
    }

    // Max version moves only when the whole delta is stored: until then it is what we had before.
    private boolean isNews(KeyMutation mutation) {
        return isAbove(mutation.version(), maxVersion()) && !isCollected(mutation, lastGcVersion());
    }

    private static boolean isCollected(KeyMutation mutation, long lastGcVersion) {
        return mutation.status() != EntryStatus.SET && isAtLeast(lastGcVersion, mutation.version());
    }

    /** Whether a received mutation takes the place of {@code held}, the present entry of its key. */
    boolean supersedes(KeyMutation mutation, @Nullable StoredEntry held) {
        return isNews(mutation) && (held == null || isAbove(mutation.version(), held.version()));
    }

    KeyChange store(@Nullable StoredEntry entry, KeyMutation mutation, long nowNanos) {
        // A tombstone has no value, whatever was sent with it.
        KeyMutation clean =
                mutation.status() == EntryStatus.TOMBSTONE && !mutation.value().isEmpty()
                        ? new KeyMutation(mutation.key(), "", mutation.version(), EntryStatus.TOMBSTONE)
                        : mutation;
        return KeyChange.of(entries.put(entry, clean, nowNanos));
    }

    /**
     * Replaces the whole state by one that was obtained by other means, if that is newer. The heartbeat stays.
     *
     * @param replacement all entries
     * @param newMaxVersion unsigned
     * @param newLastGcVersion unsigned
     * @return what changed, as after a reset; empty if the pair (last GC version, max version) would not grow
     * @throws IllegalArgumentException if a key occurs twice, two versions are equal, or a version is 0 or above
     *     {@code newMaxVersion}
     */
    public Optional<AppliedDelta> replaceIfNewer(
            List<KeyMutation> replacement, long newMaxVersion, long newLastGcVersion, long nowNanos) {
        List<KeyMutation> inOrder = ReplacementValidator.inVersionOrder(replacement, newMaxVersion);
        int byGc = Long.compareUnsigned(newLastGcVersion, lastGcVersion());
        if (byGc < 0 || (byGc == 0 && !isAbove(newMaxVersion, maxVersion()))) {
            return Optional.empty();
        }
        reset(newLastGcVersion);
        List<KeyChange> changes = new ArrayList<>(inOrder.size());
        for (KeyMutation mutation : inOrder) {
            changes.add(store(null, mutation, nowNanos));
        }
        maxVersion(newMaxVersion);
        return Optional.of(AppliedDelta.accepted(true, changes));
    }

    // collecting

    /**
     * Drops the tombstones and limited values whose grace period is over, of this state only. A {@link ClusterState}
     * collects all its states at once and cheaper.
     *
     * @param graceNanos grace period, ns
     * @return what was dropped, in version order
     */
    public List<KeyChange> gcKeysMarkedForDeletion(long graceNanos, long nowNanos) {
        List<KeyChange> dropped = new ArrayList<>();
        ExpiryQueue.Ticket ticket = entries.expiry().first();
        while (ticket != null && ticket.isDue(graceNanos, nowNanos)) {
            ExpiryQueue.Ticket later = ticket.later();
            if (ticket.owner.equals(this)) {
                dropped.add(collect(ticket.entry));
            }
            ticket = later;
        }
        dropped.sort((a, b) -> Long.compareUnsigned(a.version(), b.version()));
        return dropped;
    }

    KeyChange collect(StoredEntry entry) {
        // During a rescan, an entry may lie beyond deletions that have yet to be read again.
        if (isAbove(entry.version(), lastGcVersion()) && !isAbove(entry.version(), scannedVersion())) {
            lastGcVersion(entry.version());
        }
        return drop(entry);
    }

    KeyChange drop(StoredEntry entry) {
        KeyMutation old = entry.mutation;
        entries.remove(entry);
        return new KeyChange(old.key(), old.value(), old.version(), KeyChange.Kind.EXPIRED);
    }

    /** Nothing of it is shared with its cluster state any more: someone else may have its slot from now on. */
    void leave(SharedTables tables) {
        SharedTables own = tables.left(slot);
        entries.moveTo(own);
        numbers = own.numbers();
        row = 0;
    }

    NodeStateColumns numbers() {
        return numbers;
    }

    /** Where its heartbeat and versions stand in {@link #numbers()}. */
    int row() {
        return row;
    }

    // reading

    /** {@return the latest version of a key, tombstones included; null if there is none} */
    public @Nullable VersionedValue get(String key) {
        StoredEntry entry = entries.find(key);
        if (entry == null) {
            return null;
        }
        long sinceNanos = entry.ticket == null ? 0 : entry.ticket.sinceNanos;
        return new VersionedValue(
                entry.mutation.value(), entry.mutation.version(), entry.mutation.status(), sinceNanos);
    }

    /** {@return the value of a key as its readers see it; empty if absent or deleted} */
    public Optional<String> value(String key) {
        return Optional.ofNullable(findVisible(key)).map(entry -> entry.mutation.value());
    }

    /** {@return the visible keys that start with a prefix, in UTF-8 order; a fresh list} */
    public List<KeyMutation> visible(String prefix) {
        return entries.visible(prefix);
    }

    /** {@return the number of visible keys} */
    public int visibleKeys() {
        return entries.visible();
    }

    /** {@return the number of entries, tombstones included} */
    public int entryCount() {
        return entries.size();
    }

    /** {@return UTF-8 bytes of all keys and values held, tombstones included} */
    public long stateBytes() {
        return entries.bytes();
    }

    /** {@return the {@link Footprint} of all entries, in bytes} */
    public long footprint() {
        return entries.bytes() + (long) Footprint.ENTRY_BYTES * entries.size();
    }

    /** {@return the {@link Footprint} of the control keys that are event bus addresses, in bytes} */
    public long busAddressFootprint() {
        return entries.busAddressFootprint();
    }

    /** {@return the {@link Footprint} of the control keys, in bytes} */
    public long controlFootprint() {
        return entries.controlFootprint();
    }

    /** {@return the state now; the list of entries is the same until one changes} */
    public NodeSnapshot snapshot() {
        return new NodeSnapshot(identity, heartbeat(), entries.image(), maxVersion(), lastGcVersion());
    }

    /** {@return whether an entry, tombstones included, has a version above another} */
    public boolean hasNewerThan(long version) {
        return entries.byVersion().hasNewerThan(version);
    }

    /** Counts the entries, tombstones included, with a version above a floor (unsigned); one step for each of them. */
    public int countNewerThan(long floor) {
        return entries.byVersion().countNewerThan(floor);
    }

    /**
     * Shows the entries, tombstones included, with a version above a floor in ascending order of their versions, until
     * the visitor has enough. One step for each of them, however many older ones there are. The visitor must not change
     * this state.
     *
     * @param floor unsigned
     * @param visitor is shown the entries
     * @return whether the visitor saw them all and wanted to go on
     */
    public boolean visitNewerThan(long floor, EntryVisitor visitor) {
        for (StoredEntry entry = entries.byVersion().firstNewerThan(floor); entry != null; entry = entry.newer) {
            if (!visitor.visit(entry.mutation, entry.keyBytes(), entry.valueBytes)) {
                return false;
            }
        }
        return true;
    }

    /** {@return who it is and how far it has come, for logs} */
    @Override
    public String toString() {
        return identity + " (gc " + Long.toUnsignedString(lastGcVersion()) + ", max "
                + Long.toUnsignedString(maxVersion()) + ", " + entries.visible() + " keys)";
    }

    private static boolean isAbove(long left, long right) {
        return Long.compareUnsigned(left, right) > 0;
    }

    private static boolean isAtLeast(long left, long right) {
        return Long.compareUnsigned(left, right) >= 0;
    }
}

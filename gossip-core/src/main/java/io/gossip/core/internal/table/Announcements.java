/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reserved keys in which one member describes itself. Families of keys, whose names contain a slash, are not kept.
 *
 * <p>After a reset, the keys arrive again in parts, and those of an evicted member do not arrive until it is live. The
 * member must not seem to have withdrawn them meanwhile. So a value is only marked as outdated, and is dropped once the
 * copy {@linkplain Copy#isSettled is settled}.
 */
final class Announcements {
    /** Several times as many as any release writes. */
    private static final int MAX_KEYS = 64;

    /** The engine's state limit does not cover the values that it has dropped, so only short ones are kept for long. */
    private static final int MAX_RETAINED_CHARS = 1_024;

    /** These last as long as their member, so they stay even if a relay that was behind has ended the refill. */
    private static final List<String> PERMANENT = List.of(ReservedKeys.BUS, ReservedKeys.BUS_LITE, ReservedKeys.CAN);

    static final class Entry {
        final KeyChange change;
        boolean isOutdated;
        Member.@Nullable Key<?> parsedBy;

        @Nullable
        Object parsed;

        Entry(KeyChange change) {
            this.change = change;
        }
    }

    private final Map<String, Entry> entries = new LinkedHashMap<>();

    @Nullable
    Entry find(String key) {
        return entries.get(key);
    }

    /** {@return the keys that were set or dropped} */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read the result
    List<String> apply(ClusterEvent.KeysChanged keys) {
        if (!keys.reset() && !ReservedKeys.anyIn(keys.changes())) {
            return List.of();
        }
        List<String> changed = new ArrayList<>();
        if (keys.reset()) {
            outdate();
        }
        for (KeyChange change : keys.changes()) {
            if (ReservedKeys.isReserved(change.key()) && change.key().indexOf('/') < 0) {
                entries.remove(change.key());
                if (Member.valueOf(change) != null && entries.size() < MAX_KEYS) {
                    entries.put(change.key(), new Entry(change));
                }
                changed.add(change.key());
            }
        }
        return changed;
    }

    boolean hasOutdated() {
        return entries.values().stream().anyMatch(entry -> entry.isOutdated);
    }

    /** {@return the keys that were dropped} */
    List<String> dropOutdated() {
        List<String> dropped = entries.values().stream()
                .filter(entry -> entry.isOutdated)
                .map(entry -> entry.change.key())
                .filter(key -> !PERMANENT.contains(key))
                .toList();
        dropped.forEach(entries::remove);
        return dropped;
    }

    void outdate() {
        entries.values().forEach(entry -> entry.isOutdated = true);
    }

    void dropLongOutdatedValues() {
        entries.values()
                .removeIf(entry -> entry.isOutdated
                        && entry.change.key().length() + entry.change.value().length() > MAX_RETAINED_CHARS);
    }

    /** The capabilities stay, because the eviction of signed keys looks the same, and a recovery of Raft needs them. */
    void revoke() {
        entries.keySet().removeIf(key -> !key.equals(ReservedKeys.CAN));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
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
 * new copy of the state is far enough that the value would be in it.
 */
final class Announcements {
    /** Several times as many as any release writes. */
    private static final int MAX_KEYS = 64;

    /** The engine's state limit does not cover the values that it has dropped, so only short ones are kept for long. */
    private static final int MAX_RETAINED_CHARS = 1_024;

    /** These last as long as their member, but are rewritten, so they may be in a later part than their old version was. */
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

    /** Spares the changes of application keys a pass over the entries. */
    private boolean wasEverOutdated;

    @Nullable
    Entry find(String key) {
        return entries.get(key);
    }

    /** {@return the keys that were set or dropped} */
    List<String> apply(ClusterEvent.KeysChanged keys) {
        if (!wasEverOutdated && !keys.reset() && !ReservedKeys.anyIn(keys.changes())) {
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
        if (Long.compareUnsigned(keys.maxVersion(), keys.lastGcVersion()) >= 0) {
            entries.values()
                    .removeIf(entry -> entry.isOutdated
                            && !PERMANENT.contains(entry.change.key())
                            && Long.compareUnsigned(entry.change.version(), keys.maxVersion()) <= 0
                            && changed.add(entry.change.key()));
        }
        return changed;
    }

    void outdate() {
        wasEverOutdated = true;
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

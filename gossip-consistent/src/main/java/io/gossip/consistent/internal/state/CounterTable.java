/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The replicated counters. No operation can tell a counter at 0 from one that does not exist, so those are kept only for listings,
 * until their room is needed. Not thread-safe.
 */
final class CounterTable {
    private final Map<String, Long> values = new LinkedHashMap<>();

    /** The counters at 0, the least recently written first. A snapshot keeps this order. */
    private final Set<String> zeros = new LinkedHashSet<>();

    private final NameIndex names = new NameIndex();
    private long bytes;
    private long zeroBytes;

    static long sizeOf(String name) {
        return RaftStateMachine.ENTRY_OVERHEAD_BYTES + name.length();
    }

    long get(String name) {
        return values.getOrDefault(name, 0L);
    }

    long set(String name, long value) {
        if (zeros.remove(name)) {
            zeroBytes -= sizeOf(name);
        } else if (!values.containsKey(name)) {
            bytes += sizeOf(name);
            names.add(name);
        }
        if (value == 0) {
            values.remove(name);
            zeros.add(name);
            zeroBytes += sizeOf(name);
        } else {
            values.put(name, value);
        }
        return value;
    }

    /** Drops counters at 0 until all counters take at most {@code maxBytes}, or none is at 0. */
    void dropZeros(long maxBytes) {
        Iterator<String> oldest = zeros.iterator();
        while (bytes > maxBytes && oldest.hasNext()) {
            String name = oldest.next();
            oldest.remove();
            names.remove(name);
            bytes -= sizeOf(name);
            zeroBytes -= sizeOf(name);
        }
    }

    long growth(String name, boolean areZerosFree) {
        return values.containsKey(name) || (!areZerosFree && zeros.contains(name)) ? 0 : sizeOf(name);
    }

    int count() {
        return values.size() + zeros.size();
    }

    long bytes() {
        return bytes;
    }

    long zeroBytes() {
        return zeroBytes;
    }

    /** Adds a page to {@code rows}, and returns whether more follow. */
    boolean list(ListingQuery query, List<Listing.Row> rows) {
        return names.page(query, (label, name) -> new Listing.Row(label, "", 0, sizeOf(name)), rows);
    }

    void snapshot(Consumer<StateMachineSnapshotEntry> listener) {
        values.forEach((name, value) -> listener.accept(new Counter(name, value)));
        zeros.forEach(name -> listener.accept(new Counter(name, 0)));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Counts the maps and counters of an exported state, without keeping them. Not thread-safe. */
public final class StateTotals {
    private final Set<String> maps = new HashSet<>();
    private long entries;
    private long counters;
    private long bytes;

    public void add(List<StateMachineSnapshotEntry> chunk) {
        for (StateMachineSnapshotEntry item : chunk) {
            if (item instanceof StateMachineSnapshotEntry.MapEntry entry) {
                entries++;
                bytes += ReplicatedMapTable.bytes(entry.key(), entry.value());
                if (maps.add(entry.map())) {
                    bytes += ReplicatedMapTable.bytes(entry.map(), "");
                }
            } else if (item instanceof StateMachineSnapshotEntry.Counter counter) {
                counters++;
                bytes += CounterTable.sizeOf(counter.name());
            }
        }
    }

    public long maps() {
        return maps.size();
    }

    /** {@return the entries of all maps} */
    public long entries() {
        return entries;
    }

    public long counters() {
        return counters;
    }

    /** {@return the size as {@link RaftStateMachine#bytes} counts it} */
    public long bytes() {
        return bytes;
    }
}

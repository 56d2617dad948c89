/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.effects;

import io.gossip.core.engine.EngineCounter;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.EngineStats.Traffic;
import io.gossip.core.wire.DecodeError;
import java.util.EnumMap;
import java.util.Map;

/** The engine's running totals. They need no synchronization, because only the engine updates them, on one thread. */
@SuppressWarnings("EnumOrdinal") // never stored or sent
public final class EngineCounters {
    /** The datagrams and bytes by message type. */
    private static final class Tally {
        private static final DatagramType[] TYPES = DatagramType.values();

        private final long[] datagrams = new long[TYPES.length];
        private final long[] bytes = new long[TYPES.length];

        void count(DatagramType type, int length) {
            datagrams[type.ordinal()]++;
            bytes[type.ordinal()] += length;
        }

        Map<DatagramType, Traffic> traffic() {
            Map<DatagramType, Traffic> traffic = new EnumMap<>(DatagramType.class);
            for (int i = 0; i < TYPES.length; i++) {
                if (datagrams[i] > 0) {
                    traffic.put(TYPES[i], new Traffic(datagrams[i], bytes[i]));
                }
            }
            return traffic;
        }
    }

    private final long[] totals = new long[EngineCounter.values().length];
    private final Tally received = new Tally();
    private final Tally sent = new Tally();
    private final Map<DecodeError, Long> refused = new EnumMap<>(DecodeError.class);

    public long rounds;
    public int digestBytes;
    public boolean answered;

    /** Counts one event, and returns the new total. */
    public long increment(EngineCounter counter) {
        return ++totals[counter.ordinal()];
    }

    public void add(EngineCounter counter, long events) {
        totals[counter.ordinal()] += events;
    }

    public long get(EngineCounter counter) {
        return totals[counter.ordinal()];
    }

    private Map<EngineCounter, Long> totals() {
        Map<EngineCounter, Long> copy = new EnumMap<>(EngineCounter.class);
        for (EngineCounter counter : EngineCounter.values()) {
            copy.put(counter, get(counter));
        }
        return copy;
    }

    public void received(DatagramType type, int bytes) {
        received.count(type, bytes);
    }

    public void sent(DatagramType type, int bytes) {
        sent.count(type, bytes);
    }

    public void refused(DecodeError error) {
        refused.merge(error, 1L, Long::sum);
    }

    public EngineStats snapshot(
            EngineStats.Members members,
            long revivals,
            int hearsay,
            long keys,
            long stateBytes,
            boolean superseded,
            int incompleteMembers) {
        return new EngineStats(
                rounds,
                received.traffic(),
                sent.traffic(),
                refused,
                totals(),
                members,
                hearsay,
                revivals,
                digestBytes,
                keys,
                stateBytes,
                superseded,
                answered,
                incompleteMembers);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.effects;

import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.EngineStats.Traffic;
import io.gossip.core.wire.DecodeError;
import java.util.EnumMap;
import java.util.Map;

/** The engine's running totals. They are plain fields, because only the engine updates them, on one thread. */
public final class EngineCounters {
    /** The datagrams and bytes by message type. */
    private static final class Tally {
        private static final DatagramType[] TYPES = DatagramType.values();

        private final long[] datagrams = new long[TYPES.length];
        private final long[] bytes = new long[TYPES.length];

        @SuppressWarnings("EnumOrdinal") // never stored or sent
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

    private final Tally received = new Tally();
    private final Tally sent = new Tally();
    private final Map<DecodeError, Long> refused = new EnumMap<>(DecodeError.class);

    public long rounds;
    public long badClusters;
    public long membersCapped;
    public long deltaEntriesSent;
    public long deltaEntriesApplied;
    public long deltaEntriesRejected;
    public long nodeDeltasRejected;
    public long nodeDeltasIgnored;
    public long stateCapped;
    public long evictions;
    public long resets;
    public int digestBytes;
    public long digestsPartial;
    public long repliesLimited;
    public long heartbeatJumps;
    public long implausibleClaims;
    public long oversizedNodeIds;
    public long renumberings;
    public long harmfulKeysHeld;
    public long noticesWithheld;
    public boolean answered;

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
                badClusters,
                members,
                hearsay,
                membersCapped,
                revivals,
                deltaEntriesSent,
                deltaEntriesApplied,
                deltaEntriesRejected,
                nodeDeltasRejected,
                nodeDeltasIgnored,
                stateCapped,
                resets,
                digestBytes,
                digestsPartial,
                keys,
                stateBytes,
                repliesLimited,
                heartbeatJumps,
                implausibleClaims,
                oversizedNodeIds,
                renumberings,
                harmfulKeysHeld,
                noticesWithheld,
                superseded,
                answered,
                evictions,
                incompleteMembers);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.reconcile.OverBudgetDeltaEntry;
import io.gossip.core.state.NodeState;
import io.gossip.core.wire.ProtocolVersion;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The paths to the peers that were recently sent a delta of more than one packet. An idle cluster has none.
 *
 * <p>Unverified addresses have paths too, because a new member is unverified when it gets its first delta. A path can
 * only make responses smaller.
 */
final class PeerPathMtuTable {
    private static final int MAX_PATHS = 1_024;
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
    private static final int MAX_PORT = 65_535;
    private static final int NO_PORT = 0;

    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final UnaryOperator<String> describeKey;

    /** The least recently used first. */
    private final SequencedMap<GossipAddress, PeerPathMtuState> paths = new LinkedHashMap<>();

    PeerPathMtuTable(
            MemberLifecycleRegistry members,
            EffectBuffer effects,
            EngineCounters counters,
            UnaryOperator<String> describeKey) {
        this.members = members;
        this.effects = effects;
        this.counters = counters;
        this.describeKey = describeKey;
    }

    void roundBegins() {
        if (paths.isEmpty()) {
            return;
        }
        Iterator<PeerPathMtuState> oldest = paths.values().iterator();
        while (oldest.hasNext() && effects.nowNanos() - oldest.next().usedNanos() > IDLE_NANOS) {
            oldest.remove();
        }
    }

    private @Nullable PeerPathMtuState find(GossipAddress peer) {
        return paths.isEmpty() || !members.config().adaptive() ? null : paths.get(peer);
    }

    /** Returns the size limit for a peer, which is at most {@code maxBytes}. */
    int limitBytes(GossipAddress peer, int maxBytes) {
        PeerPathMtuState path = find(peer);
        return path == null ? maxBytes : Math.min(maxBytes, path.limitBytes());
    }

    int deltasInRound(GossipAddress peer) {
        PeerPathMtuState path = find(peer);
        return path == null ? 0 : path.deltasIn(counters.rounds);
    }

    boolean hasInFlight(GossipAddress peer) {
        PeerPathMtuState path = find(peer);
        return path != null && path.hasInFlight();
    }

    /** Records a digest from the peer. {@code digest} returns null for a member about which it says nothing. */
    void acknowledge(GossipAddress peer, ProtocolVersion version, Function<NodeIdentity, @Nullable NodeDigest> digest) {
        PeerPathMtuState path = find(peer);
        if (path != null) {
            path.acknowledge(digest, () -> version == ProtocolVersion.V2 || announcesAbilities(peer));
        }
    }

    private boolean announcesAbilities(GossipAddress peer) {
        for (TrackedMember member : members.inOrder()) {
            if (member.identity().gossipAddress().equals(peer)
                    && !member.isRetired()
                    && member.node.value(ReservedKeys.CAN).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Chooses an entry to send whole instead of a delta, or null for none. Warns if it has failed to arrive for long.
     */
    @Nullable
    OverBudgetDeltaEntry tryWhole(GossipAddress peer, List<OverBudgetDeltaEntry> candidates, boolean hasOtherData) {
        PeerPathMtuState path = find(peer);
        OverBudgetDeltaEntry entry = path == null ? null : path.choose(candidates, hasOtherData, counters.rounds);
        if (path != null && entry != null && path.tried(entry, counters.rounds) && members.trust.isLiveMember(peer)) {
            effects.notice(
                    Effect.Notice.Kind.ENTRY_TOO_LONG,
                    describeKey.apply(entry.mutation().key()) + " of "
                            + entry.node().identity() + " (" + entry.bytes()
                            + " bytes) does not reach " + peer + ", and blocks the later keys of its owner. The"
                            + " network probably drops IP fragments: allow them, open the TCP peer port, or shorten"
                            + " the value to 1,000 bytes. The peer may also be at its max-state-bytes");
        }
        return entry;
    }

    /**
     * Sends a copy of a datagram with an entry that exceeds the peer's limit through the tunnel, if both ends have one. The search
     * takes its arrival for that of the original. It therefore keeps trying larger sizes, ever more rarely, and finds a path that has
     * recovered.
     */
    void tunnel(GossipAddress peer, byte[] datagram) {
        if (datagram.length <= PathMtuSearch.PACKET_BYTES || tunnelPort(members.self) == NO_PORT) {
            return;
        }
        // Only live members count, so that a forged source address opens no connection. A predecessor may still be one
        // of them.
        members.inOrder().stream()
                .filter(member ->
                        member.isLive() && member.identity().gossipAddress().equals(peer))
                .max(Comparator.comparing(member -> member.identity().generation(), Long::compareUnsigned))
                .ifPresent(member -> {
                    int port = tunnelPort(member.node);
                    if (port != NO_PORT) {
                        effects.add(new Effect.Tunnel(datagram, member.identity(), port));
                    }
                });
    }

    private static int tunnelPort(NodeState node) {
        return node.value(ReservedKeys.TUNNEL)
                .filter(PORT.asMatchPredicate())
                .map(Integer::parseInt)
                .filter(port -> port <= MAX_PORT)
                .orElse(NO_PORT);
    }

    /** Records a delta that responds to a digest. */
    void sent(GossipAddress peer, Delta delta, int bytes, boolean wasFull, boolean wasOverBudget) {
        int maxBytes = members.config().maxDatagramBytes();
        if (delta.isEmpty() || !members.config().adaptive() || maxBytes <= OutgoingMessageEncoder.UNFRAGMENTED_BYTES) {
            return;
        }
        PeerPathMtuState path = paths.remove(peer); // moves it to the end of the insertion order
        if (path == null && bytes <= PathMtuSearch.PACKET_BYTES) {
            return;
        }
        path = path == null ? new PeerPathMtuState(maxBytes) : path;
        path.sent(delta, bytes, wasFull, wasOverBudget, counters.rounds, effects.nowNanos());
        paths.put(peer, path);
        if (paths.size() > MAX_PATHS) {
            paths.pollFirstEntry();
        }
    }
}

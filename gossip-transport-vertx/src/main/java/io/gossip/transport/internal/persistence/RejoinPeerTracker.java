/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.store.MemberMemory.Peer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The peers that this node has seen in this run or an earlier one, and which of them to contact in order to rejoin the
 * cluster. They are not treated as seed nodes, because an old address may now belong to another process. Confined to
 * the node's context.
 */
public final class RejoinPeerTracker {
    /** The maximum number of persisted peers. Any one of them is enough to rejoin. */
    public static final int MAX_PEERS = 32;

    /** While other members are live, missing peers are contacted only once in this many rounds. */
    private static final int ROUNDS_BETWEEN_CONTACTS = 10;

    private final NodeIdentity self;
    private int fanout;
    private long retentionRounds;
    private final Map<GossipAddress, Peer> known = new LinkedHashMap<>();
    private final Map<GossipAddress, NodeIdentity> live = new LinkedHashMap<>();
    private final Deque<GossipAddress> missing = new ArrayDeque<>();
    private boolean wasAlone = true;
    private long rounds;
    private boolean changed;

    /**
     * Creates the list. While other members are live, a peer that stays missing for {@code retentionRounds} is dropped.
     */
    public RejoinPeerTracker(NodeIdentity self, int fanout, long retentionRounds, List<Peer> persisted) {
        this.self = self;
        this.fanout = fanout;
        this.retentionRounds = retentionRounds;
        for (Peer peer : persisted) {
            if (!peer.address().equals(self.gossipAddress()) && known.size() < MAX_PEERS) {
                known.put(peer.address(), peer);
                missing.add(peer.address());
            }
        }
    }

    /** Changes how many peers are contacted per round, and for how many rounds. */
    public void configure(int newFanout, long newRetentionRounds) {
        fanout = newFanout;
        retentionRounds = newRetentionRounds;
    }

    public void changed(List<ClusterEvent> events, Instant now) {
        for (ClusterEvent event : events) {
            NodeIdentity member = event.identity();
            if (member.nodeId().equals(self.nodeId())) {
                continue; // an earlier run of this node
            }
            if (event instanceof ClusterEvent.MemberAlive) {
                peerAlive(member);
            } else if (!(event instanceof ClusterEvent.MemberJoined || event instanceof ClusterEvent.KeysChanged)) {
                peerLost(member, now);
            }
        }
    }

    private void peerAlive(NodeIdentity member) {
        live.put(member.gossipAddress(), member);
        missing.remove(member.gossipAddress());
        changed |= !known.containsKey(member.gossipAddress()) && known.size() < MAX_PEERS;
    }

    private void peerLost(NodeIdentity member, Instant now) {
        // The address may now belong to a later generation, which is still live.
        if (live.remove(member.gossipAddress(), member)) {
            known.put(member.gossipAddress(), new Peer(member.nodeId(), member.gossipAddress(), now));
            changed = true;
        }
    }

    /** Returns the addresses to send a SYN to in this round, in addition to those that the engine chose. */
    public List<GossipAddress> toContact() {
        boolean alone = live.isEmpty();
        if (alone && !wasAlone) {
            missing.clear();
            missing.addAll(known.keySet()); // alone again, so start over
            rounds = 0;
        }
        wasAlone = alone;
        rounds++;
        if (alone) {
            return next(fanout);
        }
        if (rounds > retentionRounds) {
            dropMissing();
        }
        return rounds % ROUNDS_BETWEEN_CONTACTS == 0 ? next(1) : List.of();
    }

    private List<GossipAddress> next(int max) {
        List<GossipAddress> chosen = new ArrayList<>();
        for (int i = Math.min(max, missing.size()); i > 0; i--) {
            GossipAddress next = missing.remove();
            missing.add(next);
            chosen.add(next);
        }
        return chosen;
    }

    private void dropMissing() {
        changed |= known.keySet().removeAll(missing);
        missing.clear();
    }

    /** Returns whether the list has changed since the last {@link #toPersist}. */
    public boolean isChanged() {
        return changed;
    }

    /**
     * Returns the most recently seen peers. Live peers that are already persisted come first, which keeps the list
     * stable.
     */
    public List<Peer> toPersist(Instant now) {
        Map<GossipAddress, Peer> chosen = new LinkedHashMap<>();
        for (GossipAddress address : known.keySet()) {
            NodeIdentity member = live.get(address);
            if (member != null) {
                chosen.put(address, new Peer(member.nodeId(), address, now));
            }
        }
        live.values().stream()
                .limit(2L * MAX_PEERS)
                .forEach(member -> chosen.putIfAbsent(
                        member.gossipAddress(), new Peer(member.nodeId(), member.gossipAddress(), now)));
        known.values().stream()
                .filter(peer -> !live.containsKey(peer.address()))
                .sorted(Comparator.comparing(Peer::lastSeen).reversed())
                .forEach(peer -> chosen.put(peer.address(), peer));
        List<Peer> peers = chosen.values().stream().limit(MAX_PEERS).toList();
        known.clear();
        peers.forEach(peer -> known.put(peer.address(), peer));
        missing.retainAll(known.keySet());
        changed = false;
        return peers;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.transport.store.MemberMemory.Peer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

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

    private final MemberTable members;
    private int fanout;
    private long retentionRounds;
    private final Map<GossipAddress, Peer> known = new LinkedHashMap<>();
    private final Deque<GossipAddress> missing = new ArrayDeque<>();
    private boolean wasAlone = true;
    private long rounds;
    private boolean changed;

    /**
     * Creates the list. While other members are live, a peer that stays missing for {@code retentionRounds} is dropped.
     */
    public RejoinPeerTracker(MemberTable members, int fanout, long retentionRounds, List<Peer> persisted) {
        this.members = members;
        this.fanout = fanout;
        this.retentionRounds = retentionRounds;
        add(persisted);
    }

    /** Adds peers that an earlier run has stored. */
    public void add(List<Peer> persisted) {
        NodeIdentity self = members.self().identity();
        for (Peer peer : persisted) {
            boolean isSelf =
                    peer.address().equals(self.gossipAddress()) || peer.nodeId().equals(self.nodeId());
            if (!isSelf && known.size() < MAX_PEERS && known.putIfAbsent(peer.address(), peer) == null) {
                changed = true;
                if (liveAt(peer.address()).findAny().isEmpty()) {
                    missing.add(peer.address());
                }
            }
        }
    }

    /** Changes how many peers are contacted per round, and for how many rounds. */
    public void configure(int newFanout, long newRetentionRounds) {
        fanout = newFanout;
        retentionRounds = newRetentionRounds;
    }

    public void changed(List<MemberEvent> events, Instant now) {
        for (MemberEvent event : events) {
            if (event instanceof MemberEvent.StateChanged state && isPeer(state.member())) {
                GossipAddress address = state.member().identity().gossipAddress();
                if (state.becameLive()) {
                    missing.remove(address);
                    changed |= !known.containsKey(address) && known.size() < MAX_PEERS;
                } else if (state.ceasedToBeLive() && liveAt(address).findAny().isEmpty()) {
                    known.put(address, peer(state.member(), now));
                    changed = true;
                }
            }
        }
    }

    /** Another run of this node is no peer. */
    private boolean isPeer(Member member) {
        return !member.identity().nodeId().equals(members.self().identity().nodeId());
    }

    private Stream<Member> live() {
        return members.others(true).filter(Member::isLive).filter(this::isPeer);
    }

    private Stream<Member> liveAt(GossipAddress address) {
        return members.liveAt(address).filter(this::isPeer);
    }

    private static Peer peer(Member member, Instant now) {
        return new Peer(member.identity().nodeId(), member.identity().gossipAddress(), now);
    }

    /** Returns the addresses to send a SYN to in this round, in addition to those that the engine chose. */
    public List<GossipAddress> toContact() {
        boolean alone = live().findAny().isEmpty();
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

    /** Returns the peer at an address that {@link #toContact} has just returned. */
    public Peer at(GossipAddress address) {
        return Objects.requireNonNull(known.get(address));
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
        Stream.concat(known.keySet().stream().flatMap(this::liveAt), live().limit(2L * MAX_PEERS))
                .map(member -> peer(member, now))
                .forEach(peer -> chosen.putIfAbsent(peer.address(), peer));
        known.values().stream()
                .filter(peer -> !chosen.containsKey(peer.address()))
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

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import io.gossip.core.state.ClusterState;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other members by identity and by {@linkplain NodeState#slot slot}.
 *
 * <p>A digest lists all members, and for almost all of them it changes only a few numbers. The data needed for each
 * entry is therefore kept in arrays here, and the {@link TrackedMember} object is read only in special cases. With many
 * members, the cost is dominated by cache misses.
 */
public final class MemberIndex {
    private static final int NONE = -1;

    private final ClusterState cluster;
    private final Map<NodeIdentity, TrackedMember> byIdentity = new HashMap<>();

    private List<TrackedMember> inOrder = List.of();
    private NodeIdentity[] identities = {};
    private int[] slots = {};
    private long inOrderVersion = -1;
    private int found;
    private long updates;

    // indexed by slot
    private @Nullable TrackedMember[] bySlot = {};
    private GossipAddress[] addresses = {};
    private int[] addressHashes = {};
    private boolean[] ordinary = {};
    private boolean[] mentioned = {};

    MemberIndex(ClusterState cluster) {
        this.cluster = cluster;
    }

    void add(TrackedMember member) {
        int slot = member.slot();
        if (slot >= bySlot.length) {
            grow(HeartbeatValidator.capacityFor(slot));
        }
        byIdentity.put(member.identity(), member);
        bySlot[slot] = member;
        addresses[slot] = member.identity().gossipAddress();
        addressHashes[slot] = addresses[slot].hashCode();
        ordinary[slot] = false;
        mentioned[slot] = false;
    }

    private void grow(int length) {
        bySlot = Arrays.copyOf(bySlot, length);
        addresses = Arrays.copyOf(addresses, length);
        addressHashes = Arrays.copyOf(addressHashes, length);
        ordinary = Arrays.copyOf(ordinary, length);
        mentioned = Arrays.copyOf(mentioned, length);
    }

    void remove(TrackedMember member) {
        byIdentity.remove(member.identity());
        bySlot[member.slot()] = null;
    }

    public int size() {
        return byIdentity.size();
    }

    /** Returns a view of all members in no particular order, which spares sorting them after a change. */
    public Collection<TrackedMember> unordered() {
        return byIdentity.values();
    }

    /** Returns the member in an occupied slot. */
    public TrackedMember at(int slot) {
        TrackedMember member = bySlot[slot];
        if (member == null) {
            throw new IllegalArgumentException(
                    "internal error: no member has slot " + slot + ". Please report this bug");
        }
        return member;
    }

    @Nullable
    TrackedMember find(NodeIdentity identity) {
        int slot = slotOf(identity);
        return slot < 0 ? null : bySlot[slot];
    }

    /**
     * Returns the slot of a member, or a negative number if it is unknown. Digests and deltas list members in order, so
     * the neighbours of the last result are tried first.
     */
    @SuppressWarnings("ReferenceEquality") // the decoder returns the same instance for a known identity
    public int slotOf(NodeIdentity identity) {
        if (isInOrder()) {
            if (found > 0 && identities[found - 1] == identity) {
                return slots[--found];
            }
            if (found + 1 < identities.length && identities[found + 1] == identity) {
                return slots[++found];
            }
        }
        TrackedMember member = byIdentity.get(identity);
        if (member == null) {
            return NONE;
        }
        found = member.position();
        return member.slot();
    }

    /**
     * Announces a number of lookups. If they cover most members, it pays to update the order, which lasts until
     * membership changes.
     */
    public void expectLookups(int count) {
        if (2 * count > size()) {
            inOrder();
        }
    }

    private boolean isInOrder() {
        return inOrderVersion == cluster.membershipVersion();
    }

    /**
     * Returns all members in identity order, including unlisted ones. The list is replaced when membership changes.
     * That also updates what depends on the order: positions, shared node ids, and which members are ordinary.
     */
    List<TrackedMember> inOrder() {
        if (!isInOrder()) {
            inOrderVersion = cluster.membershipVersion();
            inOrder = sorted();
            identities = new NodeIdentity[inOrder.size()];
            slots = new int[inOrder.size()];
            for (int i = 0; i < slots.length; i++) {
                TrackedMember member = inOrder.get(i);
                identities[i] = member.identity();
                slots[i] = member.slot();
            }
            found = 0;
        }
        return inOrder;
    }

    /** Returns a new list of the states in the local digest, including the local one, in identity order. */
    public List<NodeState> inDigest() {
        List<NodeState> included = new ArrayList<>(size() + 1);
        for (NodeState node : cluster.inOrder()) {
            TrackedMember member = node.slot() < bySlot.length ? bySlot[node.slot()] : null;
            if (member == null || member.isInDigest()) {
                included.add(node);
            }
        }
        return included;
    }

    private List<TrackedMember> sorted() {
        List<TrackedMember> sorted = new ArrayList<>(byIdentity.size());
        List<NodeIdentity> all = cluster.inOrder().identities();
        for (int i = 0; i < all.size(); i++) {
            TrackedMember member = byIdentity.get(all.get(i));
            if (member != null) {
                member.reindex(sorted.size(), haveSameNodeId(all, i - 1) || haveSameNodeId(all, i));
                sorted.add(member);
                update(member);
            }
        }
        return sorted;
    }

    private static boolean haveSameNodeId(List<NodeIdentity> all, int i) {
        return i >= 0
                && i + 1 < all.size()
                && all.get(i).nodeId().equals(all.get(i + 1).nodeId());
    }

    /** Returns the slot of the member at a position in the last list that {@link #inOrder} built. */
    int slotInOrder(int position) {
        return slots[position];
    }

    /** Returns whether the member advertises this address. */
    public boolean isAt(int slot, GossipAddress address) {
        return mayBeAt(slot, address) && addresses[slot].equals(address);
    }

    /** Like {@link #isAt}, but compares only hash codes, and so has rare false positives. */
    public boolean mayBeAt(int slot, GossipAddress address) {
        return addressHashes[slot] == address.hashCode();
    }

    /** Returns the cached result of {@link TrackedMember#isOrdinary}. */
    public boolean isOrdinary(int slot) {
        return ordinary[slot];
    }

    /**
     * Updates the cache. It must be called after each transition of a member, even if {@link TrackedMember#isOrdinary} cannot
     * have changed.
     */
    void update(TrackedMember member) {
        ordinary[member.slot()] = member.isOrdinary();
        updates++;
    }

    /** Returns the number of calls to {@link #update}. */
    public long updates() {
        return updates;
    }

    /** Starts recording the members that a new digest lists. */
    public void digestBegins() {
        Arrays.fill(mentioned, false);
    }

    /**
     * Records that the digest lists a member, and returns whether this is the first time. An identity counts only once.
     */
    public boolean mention(int slot) {
        boolean first = !mentioned[slot];
        mentioned[slot] = true;
        return first;
    }

    /** Returns whether the last digest lists a member. */
    public boolean isMentioned(TrackedMember member) {
        return mentioned[member.slot()];
    }
}

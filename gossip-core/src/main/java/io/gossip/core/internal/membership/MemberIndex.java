/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.slots.SlotArrays;
import io.gossip.core.state.ClusterState;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other members, by identity and by slot ({@link NodeState#slot}).
 *
 * <p>A digest names all of them, and of almost all of them it says nothing that changes more than a few numbers. So
 * what has to be known of each entry stands here in columns, and the {@link Member} itself is looked at only if there
 * is something special about it: with many members, the time goes by waiting for memory.
 */
public final class MemberIndex {
    private static final int NOBODY = -1;

    private final ClusterState cluster;
    private final Map<NodeIdentity, Member> byIdentity = new HashMap<>();

    private List<Member> inOrder = List.of();
    private NodeIdentity[] identities = {};
    private int[] slots = {};
    private long inOrderVersion = -1;
    private int found;
    private long updates;

    // by slot
    private @Nullable Member[] bySlot = {};
    private GossipAddress[] addresses = {};
    private int[] addressHashes = {};
    private boolean[] ordinary = {};
    private boolean[] mentioned = {};

    public MemberIndex(ClusterState cluster) {
        this.cluster = cluster;
    }

    public void add(Member member) {
        int slot = member.slot();
        if (slot >= bySlot.length) {
            makeRoom(SlotArrays.roomFor(slot));
        }
        byIdentity.put(member.identity(), member);
        bySlot[slot] = member;
        addresses[slot] = member.identity().gossipAddress();
        addressHashes[slot] = addresses[slot].hashCode();
        ordinary[slot] = false;
        mentioned[slot] = false;
    }

    private void makeRoom(int length) {
        bySlot = Arrays.copyOf(bySlot, length);
        addresses = Arrays.copyOf(addresses, length);
        addressHashes = Arrays.copyOf(addressHashes, length);
        ordinary = Arrays.copyOf(ordinary, length);
        mentioned = Arrays.copyOf(mentioned, length);
    }

    public void remove(Member member) {
        byIdentity.remove(member.identity());
        bySlot[member.slot()] = null;
    }

    public int size() {
        return byIdentity.size();
    }

    /** The member in the slot of one that is there. */
    public Member at(int slot) {
        Member member = bySlot[slot];
        if (member == null) {
            throw new IllegalArgumentException("nobody has slot " + slot);
        }
        return member;
    }

    public @Nullable Member find(NodeIdentity identity) {
        int slot = slotOf(identity);
        return slot < 0 ? null : bySlot[slot];
    }

    /**
     * The slot of a member, negative if there is none. Digests and deltas name members in order, so the neighbours of the
     * one found last are tried first.
     */
    @SuppressWarnings("ReferenceEquality") // a recognised identity is the very instance that we keep
    public int slotOf(NodeIdentity identity) {
        if (isInOrder()) {
            if (found > 0 && identities[found - 1] == identity) {
                return slots[--found];
            }
            if (found + 1 < identities.length && identities[found + 1] == identity) {
                return slots[++found];
            }
        }
        Member member = byIdentity.get(identity);
        if (member == null) {
            return NOBODY;
        }
        found = member.position();
        return member.slot();
    }

    /** So many are about to be looked for. If that is most, the order is worth bringing up to date: it serves until members change. */
    public void expectLookups(int count) {
        if (2 * count > size()) {
            inOrder();
        }
    }

    private boolean isInOrder() {
        return inOrderVersion == cluster.membershipVersion();
    }

    /**
     * All in identity order, unlisted ones included. The list is replaced when membership changes, and what follows from the order is
     * brought up to date with it: positions, who shares a node id, and so who is ordinary.
     */
    public List<Member> inOrder() {
        if (!isInOrder()) {
            inOrderVersion = cluster.membershipVersion();
            inOrder = sorted();
            identities = new NodeIdentity[inOrder.size()];
            slots = new int[inOrder.size()];
            for (int i = 0; i < slots.length; i++) {
                Member member = inOrder.get(i);
                identities[i] = member.identity();
                slots[i] = member.slot();
            }
            found = 0;
        }
        return inOrder;
    }

    /** The states of those whom our digest tells of, ourselves among them, in identity order; a new list. */
    public List<NodeState> inDigest() {
        List<NodeState> included = new ArrayList<>(size() + 1);
        for (NodeState node : cluster.inOrder()) {
            Member member = node.slot() < bySlot.length ? bySlot[node.slot()] : null;
            if (member == null || member.isInDigest()) {
                included.add(node);
            }
        }
        return included;
    }

    private List<Member> sorted() {
        List<Member> sorted = new ArrayList<>(byIdentity.size());
        List<NodeIdentity> all = cluster.inOrder().identities();
        for (int i = 0; i < all.size(); i++) {
            Member member = byIdentity.get(all.get(i));
            if (member != null) {
                member.reindex(sorted.size(), haveOneNodeId(all, i - 1) || haveOneNodeId(all, i));
                sorted.add(member);
                update(member);
            }
        }
        return sorted;
    }

    private static boolean haveOneNodeId(List<NodeIdentity> all, int i) {
        return i >= 0
                && i + 1 < all.size()
                && all.get(i).nodeId().equals(all.get(i + 1).nodeId());
    }

    /** The slot of the member at a position of {@link #inOrder}, as that was made last. */
    public int slotInOrder(int position) {
        return slots[position];
    }

    /** Whether this is the address that the member advertises. */
    public boolean isAt(int slot, GossipAddress address) {
        return mayBeAt(slot, address) && addresses[slot].equals(address);
    }

    /** The same without a look at the address, and so true for another address once in a great while. */
    public boolean mayBeAt(int slot, GossipAddress address) {
        return addressHashes[slot] == address.hashCode();
    }

    /** Whether a member is as almost all are: see {@link Member#isOrdinary}. */
    public boolean isOrdinary(int slot) {
        return ordinary[slot];
    }

    /** To be called after each transition of a member, whether or not {@link Member#isOrdinary} can have changed by it. */
    public void update(Member member) {
        ordinary[member.slot()] = member.isOrdinary();
        updates++;
    }

    /** Grows with each {@link #update}. */
    public long updates() {
        return updates;
    }

    /** From now on the members are mentioned by another digest. */
    public void digestBegins() {
        Arrays.fill(mentioned, false);
    }

    /** Takes note that the digest mentions a member; returns whether it did not before: an identity counts once. */
    public boolean mention(int slot) {
        boolean first = !mentioned[slot];
        mentioned[slot] = true;
        return first;
    }

    /** Whether the last digest mentions a member. */
    public boolean isMentioned(Member member) {
        return mentioned[member.slot()];
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.memory.EntryFootprint;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The node states that one node holds, including its own, and the queue in which their tombstones await garbage
 * collection.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class ClusterState {
    private static final int DEFAULT_CACHE_SLOTS = 512;

    private final SharedNodeStateStorage storage;
    private final List<NodeState> sorted = new ArrayList<>();
    private final BitSet slots = new BitSet();
    private final TombstoneAndTtlGcQueue deferredOwnEntries = new TombstoneAndTtlGcQueue();
    private @Nullable NodeStates inOrder;
    private long membershipVersion;
    private boolean ownCollected;
    private long ownCollectedAtNanos;

    /** Creates an empty cluster state with a small cache of shared instances of its own. */
    public ClusterState() {
        this(new SharedInstances(DEFAULT_CACHE_SLOTS));
    }

    /**
     * Creates an empty cluster state.
     *
     * @param shared the cache that deduplicates identities and entries; several nodes may use the same one
     */
    public ClusterState(SharedInstances shared) {
        this.storage = SharedNodeStateStorage.with(shared);
    }

    /**
     * The entries that garbage collection dropped from one node state.
     *
     * @param node the node state
     * @param changes one change of kind {@link KeyChange.Kind#EXPIRED} per entry, in version order
     */
    public record Collected(NodeState node, List<KeyChange> changes) {
        public Collected {
            changes = List.copyOf(changes);
        }
    }

    /** Returns the node state of an identity, or {@code null} if there is none. */
    public @Nullable NodeState find(NodeIdentity identity) {
        int at = position(identity);
        return isAt(at, identity) ? sorted.get(at) : null;
    }

    /** Returns the node state with the greatest identity below the given one, or {@code null} if there is none. */
    public @Nullable NodeState before(NodeIdentity identity) {
        int at = position(identity);
        return at == 0 ? null : sorted.get(at - 1);
    }

    /** Returns the node state with the least identity above the given one, or {@code null} if there is none. */
    public @Nullable NodeState after(NodeIdentity identity) {
        int at = position(identity);
        int next = isAt(at, identity) ? at + 1 : at;
        return next == sorted.size() ? null : sorted.get(next);
    }

    /**
     * Creates and adds an empty node state.
     *
     * @throws IllegalStateException if the identity already has a node state
     */
    public NodeState create(NodeIdentity identity) {
        int at = position(identity);
        if (isAt(at, identity)) {
            throw new IllegalStateException("a node state for " + identity
                    + " already exists; get it with find(), or remove() it before create()");
        }
        NodeIdentity shared = storage.instances().identity(identity);
        NodeState node = new NodeState(shared, slots.nextClearBit(0), storage);
        slots.set(node.slot());
        sorted.add(at, node);
        membershipChanged();
        return node;
    }

    /** Removes the node state of an identity, if there is one. */
    public void remove(NodeIdentity identity) {
        int at = position(identity);
        if (isAt(at, identity)) {
            NodeState removed = sorted.remove(at);
            slots.clear(removed.slot());
            removed.detachFrom(storage);
            membershipChanged();
        }
    }

    private void membershipChanged() {
        membershipVersion++;
        inOrder = null;
    }

    private boolean isAt(int at, NodeIdentity identity) {
        return at < sorted.size() && sorted.get(at).identity().equals(identity);
    }

    /** Returns the index of an identity, or its insertion point. */
    private int position(NodeIdentity identity) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted.get(middle).identity().compareTo(identity) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Stores a heartbeat like {@link NodeState#heartbeat(long)}, but without loading the node state from memory.
     *
     * @param slot the slot of a node state of this cluster state
     * @param value the heartbeat, unsigned
     */
    public void heartbeat(int slot, long value) {
        assert slots.get(slot) : "no node state has slot " + slot;
        storage.numbers().heartbeat(slot, value);
    }

    /** {@return the unsigned heartbeat of the node state in a slot} The node state itself is not loaded from memory. */
    public long heartbeat(int slot) {
        return storage.numbers().heartbeat(slot);
    }

    /**
     * {@return all node states in identity order} The list is unmodifiable, and is reused until a node state is created
     * or removed.
     */
    public NodeStates inOrder() {
        if (inOrder == null) {
            inOrder = NodeStates.copyOf(sorted);
        }
        return inOrder;
    }

    /** {@return the number of entries of all node states, tombstones included} */
    public long entryCount() {
        return storage.size().entries();
    }

    /** {@return the UTF-8 length of the keys and values of all node states, including tombstones, in bytes} */
    public long stateBytes() {
        return storage.size().bytes();
    }

    /** {@return the {@linkplain KeyMutation#footprint footprint} of all entries, in bytes} */
    public long footprint() {
        return stateBytes() + EntryFootprint.ENTRY_BYTES * entryCount();
    }

    /** {@return the {@linkplain KeyMutation#footprint footprint} of all control keys, in bytes} */
    public long controlFootprint() {
        return storage.size().controlFootprint();
    }

    /** {@return a number that grows whenever a node state is created or removed} */
    public long membershipVersion() {
        return membershipVersion;
    }

    /**
     * Drops all tombstones and expiring values whose grace period has passed. The cost is proportional to their number.
     *
     * <p>Each collection of the local state raises its last GC version, which may restart a transfer to a slow peer.
     * The local state is therefore collected at most once per interval.
     *
     * @param nowNanos the current monotonic time
     * @param graceNanos the grace period
     * @param own the state of the local node
     * @param ownIntervalNanos the minimum time between two collections of the local state
     * @return one item for each node state that lost entries
     */
    public List<Collected> collectExpired(long nowNanos, long graceNanos, NodeState own, long ownIntervalNanos) {
        boolean isOwnStateDue = !ownCollected || nowNanos - ownCollectedAtNanos >= ownIntervalNanos;
        Map<NodeState, List<KeyChange>> dropped = new LinkedHashMap<>();
        if (isOwnStateDue) {
            drain(deferredOwnEntries, graceNanos, nowNanos, dropped, null);
        }
        drain(storage.expiry(), graceNanos, nowNanos, dropped, isOwnStateDue ? null : own);
        if (dropped.containsKey(own)) {
            ownCollected = true;
            ownCollectedAtNanos = nowNanos;
        }
        return inVersionOrder(dropped);
    }

    private void drain(
            TombstoneAndTtlGcQueue queue,
            long graceNanos,
            long nowNanos,
            Map<NodeState, List<KeyChange>> dropped,
            @Nullable NodeState deferredState) {
        TombstoneAndTtlGcQueue.Ticket ticket = queue.first();
        while (ticket != null && ticket.isDue(graceNanos, nowNanos)) {
            ticket.unlink();
            if (ticket.owner.equals(deferredState)) {
                deferredOwnEntries.add(ticket); // set aside, so that later rounds do not visit it again
            } else if (!ticket.owner.postponeCollection(ticket.entry, nowNanos)) {
                dropped.computeIfAbsent(ticket.owner, node -> new ArrayList<>())
                        .add(ticket.owner.collect(ticket.entry));
            }
            ticket = queue.first();
        }
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read the result
    private static List<Collected> inVersionOrder(Map<NodeState, List<KeyChange>> dropped) {
        if (dropped.isEmpty()) {
            return List.of();
        }
        List<Collected> collected = new ArrayList<>(dropped.size());
        dropped.forEach((node, changes) -> {
            changes.sort((a, b) -> Long.compareUnsigned(a.version(), b.version()));
            collected.add(new Collected(node, changes));
        });
        return collected;
    }

    /** {@return a number that grows whenever the max version of a node state changes} */
    public long maxVersionChanges() {
        return storage.numbers().maxVersionChanges();
    }
}

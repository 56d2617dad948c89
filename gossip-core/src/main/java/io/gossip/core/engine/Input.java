/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.Set;

/** Something that happened outside the engine. */
public sealed interface Input {
    /**
     * A datagram arrived.
     *
     * @param datagram its bytes; not changed, not kept
     * @param source where it came from; answers go there
     */
    record Received(byte[] datagram, GossipAddress source) implements Input {}

    /** The gossip interval is over (or the node has just started): one round is due. */
    record RoundDue() implements Input {}

    /** The time of an {@link Effect.WakeLater} is over. */
    record Woken() implements Input {}

    /**
     * Someone waits until others know this node's own state up to a version. An {@link Effect.KnowledgeSettled} ends it.
     *
     * @param id names it in that effect
     * @param version a version of this node's own state, unsigned
     * @param members for whom to wait; empty for all that are live now
     * @param patienceNanos how long at most, ns, above 0
     */
    record KnowledgeAwaited(long id, long version, Set<NodeIdentity> members, long patienceNanos) implements Input {
        public KnowledgeAwaited {
            members = Set.copyOf(members);
        }

        /** {@return the maximum time to wait, in nanoseconds} */
        public long timeoutNanos() {
            return patienceNanos;
        }

        /**
         * {@return the maximum time to wait, in nanoseconds}
         *
         * @deprecated Use {@link #timeoutNanos()}, which has the usual name.
         */
        @Deprecated(since = "0.3.0")
        @Override
        public long patienceNanos() {
            return patienceNanos;
        }
    }

    /**
     * Someone asks for a handshake with an address now.
     *
     * @param target where to send a SYN
     */
    record GossipRequested(GossipAddress target) implements Input {}

    /**
     * The process of a member is known to have ended, by more than its silence. The member counts as dead at once, and is
     * live again when it speaks for itself; what others still tell of it does not suffice.
     *
     * @param member whose it was; nothing happens if it is not listed, or has left
     */
    record ProcessGone(NodeIdentity member) implements Input {}

    /**
     * The seed nodes were resolved.
     *
     * @param addresses all addresses of all seed nodes; replaces the former set
     */
    record SeedNodesResolved(Set<GossipAddress> addresses) implements Input {
        public SeedNodesResolved {
            addresses = Set.copyOf(addresses);
        }
    }

    /** Someone wants to follow the live nodes: hand out what they are now, and every change from now on. */
    record LiveNodesWatched() implements Input {}

    /**
     * The node is to take part in another way from now on. Nobody is found dead, and nothing is dropped, because of the
     * change alone: what is held beyond a lower limit stays until it goes by itself.
     *
     * @param config the whole configuration; what {@link GossipConfig#requireSameForLife} names must be as before
     */
    record Reconfigured(GossipConfig config) implements Input {}

    /** The node is about to close: tell the others. SYN-ACKs that arrive afterwards should still be handed in. */
    record LeaveRequested() implements Input {}
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.wire.Malformed;
import java.util.List;
import java.util.Set;

/**
 * An action that the engine's driver must perform. Effects must be performed in the order in which they are returned.
 */
public sealed interface Effect {
    /**
     * Sends a datagram.
     *
     * @param datagram the bytes, which must not be modified because several effects may share them
     * @param target the destination address
     * @param purpose the reason for sending, for logs and counters
     * @param type the message type
     */
    record Send(byte[] datagram, GossipAddress target, Purpose purpose, EngineStats.DatagramType type)
            implements Effect {}

    /**
     * Also sends the datagram of a {@link Send} over TCP, because it has an entry that may be too long for the path. The copy may be
     * lost. It is produced only after {@link Gossiper#announceTunnel}, and only for a member that has done the same.
     *
     * @param datagram the bytes, which must not be modified
     * @param target the receiver
     * @param port the TCP port that the receiver has announced, on the host of its gossip address
     */
    record Tunnel(byte[] datagram, NodeIdentity target, int port) implements Effect {}

    /** The reason for sending a datagram. */
    enum Purpose {
        /** A SYN or a catch-up request to a live member, or a SYN to any known member while none is live. */
        LIVE,
        /** A SYN to a dead member, to detect its return. */
        DEAD,
        /** A SYN to a seed node. */
        SEED,
        /**
         * A SYN outside the rounds: after {@link Input.GossipRequested}, or in return for a SYN of a peer that is not
         * live.
         */
        REQUESTED,
        /** A SYN that announces a graceful leave. */
        FAREWELL,
        /** A response to a received message. */
        REPLY,
        /**
         * An unsolicited ACK with updates (eager push). It is sent only if {@link GossipConfig#pushPause} is positive.
         */
        PUSH,
        /**
         * An ACK that requests or confirms the version up to which a member's state was received, or a SYN that requests
         * it.
         */
        RECEIPT
    }

    /** Reports a change of membership or keys. */
    record Changed(ClusterEvent event) implements Effect {}

    /**
     * Reports that the set of live members, or the max version of one of them, has changed. It is produced only after
     * {@link Input.LiveNodesWatched}.
     *
     * @param liveNodes the states of all live nodes that pass the extra liveness predicate, in identity order
     */
    record LiveNodesChanged(List<NodeSnapshot> liveNodes) implements Effect {
        public LiveNodesChanged {
            liveNodes = List.copyOf(liveNodes);
        }
    }

    /**
     * Requests an {@link Input.Woken} after a delay. It is produced only for eager push
     * ({@link GossipConfig#pushPause}), {@link GossipConfig#quickStart}, {@link GossipConfig#adaptive} catch-up,
     * required signatures, and {@link Input.KnowledgeAwaited}.
     *
     * @param delayNanos the delay in nanoseconds, which is positive
     */
    record WakeLater(long delayNanos) implements Effect {}

    /**
     * Completes an {@link Input.KnowledgeAwaited}.
     *
     * @param id the id of that input
     * @param missing the live members that did not confirm the version before the timeout
     */
    record KnowledgeSettled(long id, Set<NodeIdentity> missing) implements Effect {
        public KnowledgeSettled {
            missing = Set.copyOf(missing);
        }
    }

    /** Reports that a delta has reset a node state. This node is far behind, and may catch up by other means. */
    record CatchUpSuggested() implements Effect {}

    /**
     * Reports a malformed datagram. It has already been counted, and should be logged at a limited rate.
     *
     * @param malformed the decoding error
     * @param source the source address
     * @param bytes the length of the datagram
     */
    record Refused(Malformed malformed, GossipAddress source, int bytes) implements Effect {}

    /**
     * A message for operators. It is produced once per change of state, address or name, and not per round or datagram.
     * At most five of each kind are produced per minute. The fifth says that those of the next minute are only counted
     * in {@link EngineCounter#NOTICES_WITHHELD}.
     *
     * @param kind the subject of the notice
     * @param text one line for the log
     */
    record Notice(Kind kind, String text) implements Effect {
        /** The subject of a notice. */
        public enum Kind {
            /** A peer has a different cluster id, or has rejected this node's. */
            BAD_CLUSTER,
            /**
             * The digest takes at least 70 % of a datagram or is truncated, or V2 digests have long needed full
             * identities.
             */
            DIGEST_SIZE,
            /** The maximum number of members was reached. */
            MEMBERS_CAPPED,
            /** The state limit was reached, and data of other members is not stored. */
            STATE_CAPPED,
            /** Two addresses claim the same node id and generation. */
            DUPLICATE_GENERATION,
            /** A greater generation of this node's id has become live, or has ceased to be live. */
            SUPERSEDED,
            /** Peers held a newer state of this node than it has itself, so it has moved its versions past theirs. */
            OWN_STATE_RENUMBERED,
            /** A peer reported an implausible jump of a heartbeat or version. */
            IMPLAUSIBLE_CLAIM,
            /** The extra liveness predicate threw an exception. The node is treated as failing the predicate. */
            PREDICATE_FAILED,
            /** The state of a live member has no valid signature from a trusted signer. */
            NOT_BELIEVED,
            /**
             * An entry is too long for this node's datagrams or for the path to a peer, and blocks its owner's later
             * keys.
             */
            ENTRY_TOO_LONG
        }
    }
}

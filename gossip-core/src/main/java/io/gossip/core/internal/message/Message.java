/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.message;

import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;

/** A message of the gossip protocol, independent of the protocol version that encodes it. */
public sealed interface Message {
    /**
     * The first message of a handshake.
     *
     * @param digest the initiator's digest
     * @param clusterId the initiator's cluster id, which is compared byte for byte
     */
    record Syn(Digest digest, String clusterId) implements Message {}

    /**
     * The response to a SYN.
     *
     * @param digest the responder's digest
     * @param delta the updates that the initiator lacks
     */
    record SynAck(Digest digest, Delta delta) implements Message {}

    /**
     * The last message of a handshake. Eager pushes and receipts are also sent as ACKs.
     *
     * @param delta the updates that the receiver lacks
     */
    record Ack(Delta delta) implements Message {}

    /** The rejection of a SYN with a different cluster id. */
    record BadCluster() implements Message {}
}

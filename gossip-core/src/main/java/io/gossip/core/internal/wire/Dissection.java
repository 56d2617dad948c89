/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The detailed structure of a datagram, down to its blocks, or the reason why it is malformed. */
public sealed interface Dissection permits Dissection.Anatomy, Undecodable {
    /**
     * The structure of a well-formed datagram.
     *
     * @param version the protocol version in the header
     * @param type the message type in the header
     * @param digest the digest of a SYN or SYN-ACK, otherwise {@code null}
     * @param clusterId the cluster id of a SYN, otherwise {@code null}
     * @param delta the delta of a SYN-ACK or ACK, otherwise {@code null}
     */
    record Anatomy(
            ProtocolVersion version,
            MessageType type,
            @Nullable DigestPart digest,
            @Nullable String clusterId,
            @Nullable DeltaPart delta)
            implements Dissection {}

    /**
     * The digest of a datagram.
     *
     * @param entries the entries in wire order, including repeated identities
     * @param distinctNodes the number of distinct identities
     * @param stream the block stream of a V1 digest; {@code null} for V0 and V2, which have a count instead
     */
    record DigestPart(
            Digest entries, int distinctNodes, @Nullable Stream stream) {}

    /**
     * The delta of a datagram.
     *
     * @param stream the block stream that holds the operations
     * @param ops the operations in wire order
     * @param nodeDeltas the resulting node deltas, one per node operation
     */
    record DeltaPart(Stream stream, List<Op> ops, List<NodeDelta> nodeDeltas) {
        public DeltaPart {
            ops = List.copyOf(ops);
            nodeDeltas = List.copyOf(nodeDeltas);
        }
    }

    /**
     * A block stream.
     *
     * @param blocks the blocks in order, without the end byte
     * @param content the concatenated, decompressed content of the blocks; must not be modified
     */
    record Stream(List<Block> blocks, byte[] content) {
        public Stream {
            blocks = List.copyOf(blocks);
        }
    }

    /**
     * One block of a stream.
     *
     * @param offset the offset of its type byte in the datagram
     * @param compression the encoding of the payload
     * @param wireLength the length of the payload, in bytes
     * @param content the decompressed content; must not be modified
     */
    record Block(int offset, Compression compression, int wireLength, byte[] content) {}

    /** An operation of a delta. */
    sealed interface Op {
        /**
         * The operation that opens a node delta.
         *
         * @param identity the member that the node delta is about
         * @param lastGcVersion the sender's last GC version for that member, unsigned
         * @param fromVersionExcluded the version after which the node delta begins, unsigned
         */
        record Node(NodeIdentity identity, long lastGcVersion, long fromVersionExcluded) implements Op {}

        /** The operation that carries one entry. */
        record KeyValue(KeyMutation mutation) implements Op {}

        /** The operation that raises the unsigned max version of the node delta. */
        record SetMaxVersion(long maxVersion) implements Op {}
    }
}

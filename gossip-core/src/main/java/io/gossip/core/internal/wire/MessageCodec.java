/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decodes datagrams into messages, and encodes messages for tools and tests. A node encodes with {@link DatagramWriter}
 * instead, which needs no message objects.
 *
 * <p>Decoding never throws. Any input yields an {@link Envelope} or its first defect, and uses memory at most in
 * proportion to the content limit.
 *
 * <p><b>Threads:</b> not thread-safe; buffers are reused between calls.
 */
public final class MessageCodec {
    private final MessageReader reader;
    private @Nullable DatagramWriter writer; // created lazily, because nodes use this class only to decode

    /**
     * Creates a codec with its own buffers.
     *
     * @param maxStreamBytes the maximum decompressed length of one block stream, in bytes
     * @param known the identities that decoded messages reuse; the caller keeps the table up to date
     * @throws IllegalArgumentException if the limit is negative or above 2,147,352,577
     */
    public MessageCodec(int maxStreamBytes, IdentityTable known) {
        this(new MessageReader(maxStreamBytes, known, false));
    }

    private MessageCodec(MessageReader reader) {
        this.reader = reader;
    }

    /**
     * Creates a codec that decodes into thread-local buffers, which it shares with all other such codecs on the calling
     * thread. A digest from {@link #decodeInPassing} is valid only until any of them decodes again on that thread. The
     * parameters are those of {@link #MessageCodec(int, IdentityTable)}.
     */
    public static MessageCodec borrowing(int maxStreamBytes, IdentityTable known) {
        return new MessageCodec(new MessageReader(maxStreamBytes, known, true));
    }

    /**
     * Decodes one datagram.
     *
     * @param datagram arbitrary bytes; not retained
     * @return the message with its protocol version, or the reason why the datagram is malformed
     */
    public Decoded decode(byte[] datagram) {
        try {
            return reader.read(datagram, DatagramParseObserver.NONE);
        } catch (MalformedDatagramException e) {
            return e.asValue();
        }
    }

    /**
     * Decodes one datagram into reusable digest arrays, which the next call overwrites. This avoids allocations for a
     * node, which reads a digest of all members in nearly every datagram.
     *
     * @param datagram arbitrary bytes; not retained
     * @return the same result as {@link #decode}, except that its digest is valid only until the next call
     */
    public Decoded decodeInPassing(byte[] datagram) {
        try {
            return reader.readReusingDigest(datagram);
        } catch (MalformedDatagramException e) {
            return e.asValue();
        }
    }

    /**
     * Encodes one message. Digest entries are written in identity order, and only the last entry of a repeated identity
     * is kept.
     *
     * @param envelope the message and its protocol version
     * @return the datagram, of at most 65,507 bytes
     * @throws IllegalArgumentException if the message is too long, contains an unpaired surrogate, has buckets in a
     *     version other than V2, or has a delta that {@link #decode} would reject
     */
    public byte[] encode(Envelope envelope) {
        if (writer == null) {
            writer = new DatagramWriter(GossipWireFormat.MAX_DATAGRAM_BYTES);
        }
        write(envelope, writer);
        return writer.finish();
    }

    private static void write(Envelope envelope, DatagramWriter writer) {
        ProtocolVersion version = envelope.version();
        switch (envelope.message()) {
            case Message.Syn syn -> {
                writer.begin(version, MessageType.SYN);
                digest(syn.digest(), version, writer);
                writer.clusterId(syn.clusterId());
            }
            case Message.SynAck synAck -> {
                writer.begin(version, MessageType.SYN_ACK);
                digest(synAck.digest(), version, writer);
                delta(synAck.delta(), writer);
            }
            case Message.Ack ack -> {
                writer.begin(version, MessageType.ACK);
                delta(ack.delta(), writer);
            }
            case Message.BadCluster _ -> writer.begin(version, MessageType.BAD_CLUSTER);
        }
    }

    private static void digest(Digest digest, ProtocolVersion version, DatagramWriter writer) {
        Buckets buckets = digest.buckets();
        if (buckets != null && version != ProtocolVersion.V2) {
            throw new IllegalArgumentException("cannot encode a digest with buckets in protocol " + version
                    + "; use V2, or a digest without buckets");
        }
        Map<NodeIdentity, NodeDigest> lastEntries = new TreeMap<>();
        for (int i = 0; i < digest.size(); i++) {
            lastEntries.put(digest.identity(i), digest.entry(i));
        }
        List<NodeDigest> entries = List.copyOf(lastEntries.values());
        boolean fits = version == ProtocolVersion.V2
                ? writer.compactDigest(
                        buckets == null
                                ? Digest.of(entries)
                                : Digest.of(entries).with(buckets))
                : writer.digest(imageOf(entries), 0);
        if (!fits) {
            throw new IllegalArgumentException(
                    "a digest of " + entries.size() + " entries does not fit into a datagram; encode fewer entries");
        }
    }

    private static DigestImage imageOf(List<NodeDigest> entries) {
        DigestImage image = new DigestImage();
        image.layout(entries.stream().map(NodeDigest::identity).toList());
        int index = 0;
        for (NodeDigest entry : entries) {
            image.set(index++, entry.heartbeat(), entry.lastGcVersion(), entry.maxVersion());
        }
        return image;
    }

    private static void delta(Delta delta, DatagramWriter writer) {
        Set<NodeIdentity> seen = new HashSet<>();
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            if (!seen.add(nodeDelta.identity())) {
                throw new IllegalArgumentException("cannot encode a delta with two node deltas for "
                        + nodeDelta.identity() + "; merge them into one");
            }
            requireAscendingVersions(nodeDelta);
        }
        writer.delta(delta);
    }

    private static void requireAscendingVersions(NodeDelta delta) {
        long reached = 0;
        for (KeyMutation mutation : delta.mutations()) {
            if (Long.compareUnsigned(mutation.version(), reached) <= 0) {
                throw new IllegalArgumentException("cannot encode the node delta of " + delta.identity()
                        + ": the versions of its mutations must be strictly ascending and above 0, but "
                        + Long.toUnsignedString(mutation.version()) + " is not above "
                        + Long.toUnsignedString(reached));
            }
            reached = mutation.version();
        }
        if (Long.compareUnsigned(delta.maxVersion(), reached) < 0) {
            throw new IllegalArgumentException("cannot encode the node delta of " + delta.identity()
                    + ": its maxVersion must be at least " + Long.toUnsignedString(reached)
                    + ", the version of its last mutation, but is " + Long.toUnsignedString(delta.maxVersion()));
        }
    }
}

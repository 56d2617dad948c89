/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.wire.DecodeError;
import io.gossip.core.wire.ProtocolVersion;

/** Parses a message in one pass, and stops at the first defect. */
final class MessageReader {
    /** The typical length of a digest entry, which is used to estimate the initial capacity. */
    private static final int TYPICAL_ENTRY_BYTES = 56;

    /** The first two bytes of an encrypted datagram, 5e a1. */
    private static final int ENCRYPTED_MAGIC = 0xa15e;

    private static final ThreadLocal<Scratch> THREAD_SCRATCH = ThreadLocal.withInitial(Scratch::new);

    /** The buffers that grow with the messages, and whose content is needed only until the next message. */
    private static final class Scratch {
        final BlockStreamReader streams = new BlockStreamReader();
        final Digest.Builder entries = new Digest.Builder(0);
    }

    private final int maxStreamBytes;
    private final IdentityTable known;
    private final boolean usesThreadLocalBuffers;
    private final BoundsCheckedWireReader datagram = new BoundsCheckedWireReader(position -> position);
    private Scratch scratch = new Scratch();
    private boolean reusesDigestArrays;

    /**
     * Creates a reader. With {@code usesThreadLocalBuffers}, it shares its buffers with all such readers on a thread.
     */
    MessageReader(int maxStreamBytes, IdentityTable known, boolean usesThreadLocalBuffers) {
        if (maxStreamBytes < 0 || maxStreamBytes > Integer.MAX_VALUE - 2 * GossipWireFormat.MAX_BLOCK_BYTES) {
            throw new IllegalArgumentException(
                    "maxStreamBytes must be between 0 and 2147352577, was " + maxStreamBytes);
        }
        this.known = known;
        this.maxStreamBytes = maxStreamBytes;
        this.usesThreadLocalBuffers = usesThreadLocalBuffers;
    }

    /** Reads a message whose digest is valid only until the next message is read. */
    Envelope readReusingDigest(byte[] bytes) throws MalformedDatagramException {
        reusesDigestArrays = true;
        try {
            return read(bytes, DatagramParseObserver.NONE);
        } finally {
            reusesDigestArrays = false;
        }
    }

    Envelope read(byte[] bytes, DatagramParseObserver observer) throws MalformedDatagramException {
        if (usesThreadLocalBuffers) {
            scratch = THREAD_SCRATCH.get();
        }
        datagram.reset(bytes, 0, bytes.length);
        if (bytes.length < GossipWireFormat.HEADER_BYTES) {
            throw datagram.malformed(DecodeError.SHORT_HEADER, 0, "a header has 4 bytes, got " + bytes.length);
        }
        int magic = datagram.u16("magic");
        if (magic != GossipWireFormat.MAGIC) {
            throw datagram.malformed(
                    DecodeError.BAD_MAGIC,
                    0,
                    magic == ENCRYPTED_MAGIC
                            ? "is encrypted, so only a member with the secret can read it"
                            : "does not begin with the magic number 53 b0");
        }
        ProtocolVersion version = version(datagram.u8("version"));
        Message message = message(version, type(datagram.u8("type")), observer);
        if (datagram.remaining() > 0) {
            throw datagram.malformed(
                    DecodeError.TRAILING_BYTES,
                    datagram.position(),
                    datagram.remaining() + " trailing bytes after the message");
        }
        return new Envelope(version, message);
    }

    private ProtocolVersion version(int code) throws MalformedDatagramException {
        return switch (code) {
            case 0 -> ProtocolVersion.V0;
            case 1 -> ProtocolVersion.V1;
            case 2 -> ProtocolVersion.V2;
            default ->
                throw datagram.malformed(DecodeError.BAD_VERSION, 2, "protocol version must be 0 to 2, was " + code);
        };
    }

    private MessageType type(int code) throws MalformedDatagramException {
        MessageType type = MessageType.ofCode(code);
        if (type == null) {
            throw datagram.malformed(DecodeError.BAD_TYPE, 3, "message type must be 0 to 3, was " + code);
        }
        return type;
    }

    private Message message(ProtocolVersion version, MessageType type, DatagramParseObserver observer)
            throws MalformedDatagramException {
        return switch (type) {
            case SYN -> {
                Digest digest = digest(version, observer);
                yield new Message.Syn(digest, datagram.string("the cluster id"));
            }
            case SYN_ACK -> {
                Digest digest = digest(version, observer);
                yield new Message.SynAck(digest, delta(observer));
            }
            case ACK -> new Message.Ack(delta(observer));
            case BAD_CLUSTER -> new Message.BadCluster();
        };
    }

    private Digest digest(ProtocolVersion version, DatagramParseObserver observer) throws MalformedDatagramException {
        return switch (version) {
            case V0 -> countedDigest();
            case V1 -> streamedDigest(scratch.streams.read(datagram, maxStreamBytes, observer));
            case V2 -> new CompactDigestReader(datagram, known).read(builder(0));
        };
    }

    private Digest countedDigest() throws MalformedDatagramException {
        int at = datagram.position();
        int count = datagram.u16("the node count");
        if ((long) count * GossipWireFormat.MIN_DIGEST_ENTRY_BYTES > datagram.remaining()) {
            throw datagram.malformed(DecodeError.TRUNCATED, at, "too short for " + count + " digest entries");
        }
        Digest.Builder entries = builder(count);
        for (int i = 0; i < count; i++) {
            addEntry(datagram, known, entries);
        }
        return entries.build();
    }

    private Digest streamedDigest(BoundsCheckedWireReader content) throws MalformedDatagramException {
        Digest.Builder entries = builder(content.remaining() / TYPICAL_ENTRY_BYTES);
        while (content.remaining() > 0) {
            addEntry(content, known, entries);
        }
        return entries.build();
    }

    private Digest.Builder builder(int expectedEntries) {
        if (!reusesDigestArrays) {
            return new Digest.Builder(expectedEntries);
        }
        scratch.entries.restart();
        return scratch.entries;
    }

    static void addEntry(BoundsCheckedWireReader source, IdentityTable known, Digest.Builder entries)
            throws MalformedDatagramException {
        NodeIdentity identity = source.identity(known);
        long heartbeat = source.u64("heartbeat");
        long lastGcVersion = source.u64("last gc version");
        entries.add(identity, heartbeat, lastGcVersion, source.u64("max version"));
    }

    private Delta delta(DatagramParseObserver observer) throws MalformedDatagramException {
        BoundsCheckedWireReader content = scratch.streams.read(datagram, maxStreamBytes, observer);
        if (content.remaining() == 0) {
            return Delta.EMPTY;
        }
        DecodedDeltaAssembler assembler = new DecodedDeltaAssembler();
        while (content.remaining() > 0) {
            op(content, assembler, observer);
        }
        return assembler.finish();
    }

    private void op(BoundsCheckedWireReader content, DecodedDeltaAssembler assembler, DatagramParseObserver observer)
            throws MalformedDatagramException {
        int at = content.position();
        int tag = content.u8("op tag");
        switch (tag) {
            case GossipWireFormat.NODE_OP -> {
                NodeIdentity identity = content.identity(known);
                long lastGcVersion = content.u64("last gc version");
                long fromVersionExcluded = content.u64("from version");
                observer.node(identity, lastGcVersion, fromVersionExcluded);
                assembler.node(content, at, identity, lastGcVersion, fromVersionExcluded);
            }
            case GossipWireFormat.KEY_VALUE_OP -> {
                KeyMutation mutation = mutation(content);
                observer.keyValue(mutation);
                assembler.keyValue(content, at, mutation);
            }
            case GossipWireFormat.MAX_VERSION_OP -> {
                long maxVersion = content.u64("max version");
                observer.maxVersion(maxVersion);
                assembler.maxVersion(content, at, maxVersion);
            }
            default -> throw content.malformed(DecodeError.BAD_OP, at, "op tag must be 0 to 2, was " + tag);
        }
    }

    private static KeyMutation mutation(BoundsCheckedWireReader content) throws MalformedDatagramException {
        String key = content.string("key");
        String value = content.string("value");
        long version = content.u64("version");
        return new KeyMutation(key, value, version, status(content));
    }

    private static EntryStatus status(BoundsCheckedWireReader content) throws MalformedDatagramException {
        int at = content.position();
        int code = content.u8("status");
        return switch (code) {
            case 0 -> EntryStatus.SET;
            case 1 -> EntryStatus.TOMBSTONE;
            case 2 -> EntryStatus.DELETE_AFTER_TTL;
            default -> throw content.malformed(DecodeError.BAD_STATUS, at, "status must be 0 to 2, was " + code);
        };
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.frame;

import io.gossip.core.internal.text.Utf8;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame.Ack;
import io.gossip.messaging.internal.frame.Frame.Alive;
import io.gossip.messaging.internal.frame.Frame.Data;
import io.gossip.messaging.internal.frame.Frame.Goodbye;
import io.gossip.messaging.internal.frame.Frame.Hello;
import io.gossip.messaging.internal.frame.Frame.Kind;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes frames in the format that docs/internals/protocol.md specifies. All numbers are big-endian.
 *
 * <p>{@link #decode} is safe for untrusted input. It returns a frame or throws {@link FrameException}, and its
 * allocations are bounded by the size of its input.
 */
public final class FrameCodec {
    /** The version of the wire format. A hello with another version is rejected. */
    public static final int VERSION = 1;

    /** The maximum number of sequence numbers in one acknowledgement. */
    public static final int MAX_ACKED = 1024;

    /**
     * The maximum size of a frame without its payload, in bytes: type, flags, hops, two peers with the longest node id,
     * and three numbers.
     */
    public static final int MAX_OVERHEAD = 1 + 1 + 1 + 2 * (2 + 1024 + 2 * 8) + 3 * 8;

    /** The overhead in bytes that is charged for each message in addition to its payload. */
    public static final int MIN_DATA_BYTES = 64;

    /** The size of the length prefix of each frame, in bytes. */
    public static final int LENGTH_BYTES = 4;

    static final int MAGIC = 0x474d5347; // "GMSG"
    static final int HELLO = 1;
    static final int DATA = 2;
    static final int ACK = 3;
    static final int ALIVE = 4;
    static final int GOODBYE = 5;

    private static final int BROADCAST = 1;
    private static final int SUBSCRIBERS_ONLY = 2;
    private static final int KIND_SHIFT = 2;
    private static final int KIND_MASK = 0b11;
    private static final int TARGETED = 16; // set only in broadcasts; other messages always have a target
    private static final int KNOWN_FLAGS = 0b11111;
    static final int MAX_NODE_ID_BYTES = 1024;
    private static final int MAX_TEXT_BYTES = 1024;
    private static final int MAX_HOPS = 255;
    private static final Kind[] KINDS = Kind.values();
    private static final Role[] ROLES = Role.values();

    private FrameCodec() {}

    /**
     * Checks whether a node id can be encoded in a frame.
     *
     * @return whether it is well-formed and at most 1,024 bytes long in UTF-8
     */
    public static boolean canName(String nodeId) {
        return Utf8.isWellFormed(nodeId) && Utf8.length(nodeId) <= MAX_NODE_ID_BYTES;
    }

    /**
     * Encodes a frame with its length prefix.
     *
     * @param frame the frame to encode
     * @return a new buffer
     * @throws IllegalArgumentException if a field exceeds the limits of the format
     */
    public static Buffer encode(Frame frame) {
        Buffer bytes = Buffer.buffer(initialBytes(frame));
        append(frame, bytes);
        return bytes;
    }

    /**
     * Appends a frame with its length prefix to a buffer.
     *
     * @param frame the frame to encode
     * @throws IllegalArgumentException if a field exceeds the limits of the format; the buffer then ends with an
     *     incomplete frame
     */
    public static void append(Frame frame, Buffer bytes) {
        int start = bytes.length();
        bytes.appendInt(0);
        switch (frame) {
            case Hello hello -> write(hello, bytes);
            case Data data -> {
                writeHead(data, bytes);
                bytes.appendBuffer(data.payload());
            }
            case Ack ack -> write(ack, bytes);
            case Alive _ -> writeByte(bytes, ALIVE);
            case Goodbye goodbye -> {
                writeByte(bytes, GOODBYE);
                writeText(bytes, "goodbye reason", goodbye.reason(), MAX_TEXT_BYTES);
            }
        }
        bytes.setInt(start, bytes.length() - start - LENGTH_BYTES);
    }

    /** Like {@link #append}, but omits the payload, which the caller must write next. */
    public static void appendHead(Data data, Buffer bytes) {
        int start = bytes.length();
        writeHead(data, bytes.appendInt(0));
        bytes.setInt(
                start, bytes.length() - start - LENGTH_BYTES + data.payload().length());
    }

    /**
     * Decodes a frame.
     *
     * @param bytes one frame without its length prefix; the payload of the result may share this buffer
     * @return the frame
     * @throws FrameException if the bytes are not a valid frame
     */
    public static Frame decode(Buffer bytes) throws FrameException {
        return decode(new FrameFieldReader(bytes, 0, bytes.length(), new DecodedPeerIdCache()));
    }

    static Frame decode(FrameFieldReader cursor) throws FrameException {
        int type = cursor.readByte();
        Frame frame = switch (type) {
            case HELLO -> readHello(cursor);
            case DATA -> readData(cursor);
            case ACK -> readAck(cursor);
            case ALIVE -> new Alive();
            case GOODBYE -> new Goodbye(cursor.readText(MAX_TEXT_BYTES));
            default -> throw new FrameException("the frame type " + type + " is unknown");
        };
        cursor.expectEnd();
        return frame;
    }

    private static int initialBytes(Frame frame) {
        return frame instanceof Data data ? 128 + data.payload().length() : 128;
    }

    private static void write(Hello hello, Buffer bytes) {
        writeByte(bytes, HELLO);
        bytes.appendInt(MAGIC);
        writeByte(bytes, VERSION);
        writeByte(bytes, hello.role().code());
        writeText(bytes, "cluster id", hello.clusterId(), MAX_TEXT_BYTES);
        writePeer(bytes, hello.peer());
    }

    private static void writeHead(Data data, Buffer bytes) {
        PeerId target = data.target();
        writeByte(bytes, DATA);
        writeByte(bytes, flags(data));
        writeByte(bytes, data.hops());
        writePeer(bytes, data.source());
        if (target != null) {
            writePeer(bytes, target);
        }
        bytes.appendLong(data.sequence());
        bytes.appendLong(data.previous());
        if (data.kind() == Kind.REPLY) {
            bytes.appendLong(data.replyTo());
        }
    }

    private static int flags(Data data) {
        return (data.isBroadcast() ? BROADCAST : 0)
                | (data.isBroadcast() && data.target() != null ? TARGETED : 0)
                | (data.subscribersOnly() ? SUBSCRIBERS_ONLY : 0)
                | data.kind().code() << KIND_SHIFT;
    }

    private static void write(Ack ack, Buffer bytes) {
        int count = ack.sequences().length;
        if (count > MAX_ACKED) {
            throw new IllegalArgumentException("An acknowledgement can hold at most " + MAX_ACKED
                    + " sequence numbers, but has " + count + ". Split it over several frames");
        }
        writeByte(bytes, ACK);
        writeByte(bytes, ack.hops());
        writePeer(bytes, ack.receiver());
        writePeer(bytes, ack.sender());
        bytes.appendUnsignedShort(count);
        for (long sequence : ack.sequences()) {
            bytes.appendLong(sequence);
        }
    }

    private static void writeByte(Buffer bytes, int value) {
        if (value < 0 || value > MAX_HOPS) {
            throw new IllegalArgumentException("The hops of a frame must be 0 to 255, but was " + value);
        }
        bytes.appendByte((byte) value);
    }

    private static void writePeer(Buffer bytes, PeerId peer) {
        writeText(bytes, "node id", peer.nodeId(), MAX_NODE_ID_BYTES);
        bytes.appendLong(peer.generation());
        bytes.appendLong(peer.run());
    }

    private static void writeText(Buffer bytes, String field, String text, int maxBytes) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (utf8.length > maxBytes || !Utf8.isWellFormed(text)) {
            String problem = utf8.length > maxBytes
                    ? "has " + utf8.length + " bytes of UTF-8. Shorten it to at most " + maxBytes + " bytes"
                    : "contains an unpaired surrogate, which UTF-8 cannot encode. Remove that character";
            throw new IllegalArgumentException("Cannot encode a frame, because its " + field + " " + problem);
        }
        bytes.appendUnsignedShort(utf8.length).appendBytes(utf8);
    }

    private static Hello readHello(FrameFieldReader cursor) throws FrameException {
        if (cursor.readInt() != MAGIC) {
            throw new FrameException("the hello does not start with GMSG");
        }
        int version = cursor.readByte();
        if (version != VERSION) {
            throw new FrameException(
                    "the hello has protocol version " + version + ", but only " + VERSION + " is supported");
        }
        int role = cursor.readByte();
        if (role >= ROLES.length) {
            throw new FrameException("the hello has the unknown role " + role);
        }
        return new Hello(ROLES[role], cursor.readText(MAX_TEXT_BYTES), cursor.readPeer());
    }

    private static Data readData(FrameFieldReader cursor) throws FrameException {
        int flags = cursor.readByte();
        int kind = flags >> KIND_SHIFT & KIND_MASK;
        boolean broadcast = (flags & BROADCAST) != 0;
        boolean targeted = (flags & TARGETED) != 0;
        if ((flags & ~KNOWN_FLAGS) != 0 || kind >= KINDS.length || (targeted && !broadcast)) {
            throw new FrameException("a data frame has the invalid flags " + flags);
        }
        int hops = cursor.readByte();
        PeerId source = cursor.readPeer();
        @Nullable PeerId target = broadcast && !targeted ? null : cursor.readPeer();
        long sequence = cursor.readLong();
        long previous = cursor.readLong();
        long replyTo = KINDS[kind] == Kind.REPLY ? cursor.readLong() : 0;
        boolean subscribersOnly = (flags & SUBSCRIBERS_ONLY) != 0;
        return new Data(
                source,
                target,
                broadcast,
                sequence,
                previous,
                KINDS[kind],
                replyTo,
                hops,
                subscribersOnly,
                cursor.readRest());
    }

    private static Ack readAck(FrameFieldReader cursor) throws FrameException {
        int hops = cursor.readByte();
        PeerId receiver = cursor.readPeer();
        PeerId sender = cursor.readPeer();
        int count = cursor.readUnsignedShort();
        if (count > MAX_ACKED) {
            throw new FrameException(
                    "an acknowledgement lists " + count + " messages, at most " + MAX_ACKED + " are allowed");
        }
        cursor.expect(count * Long.BYTES);
        long[] sequences = new long[count];
        for (int i = 0; i < count; i++) {
            sequences[i] = cursor.readLong();
        }
        return new Ack(receiver, sender, hops, sequences);
    }
}

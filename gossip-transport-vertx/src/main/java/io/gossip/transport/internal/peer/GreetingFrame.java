/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * What is said on a connection: a word of four letters, the length of what follows (two bytes, big-endian) and the identity
 * of the speaker, laid out as in a datagram. The first word says what the connection is for; the answer repeats it.
 *
 * @param word its first four bytes
 * @param speaker who says it
 */
public record GreetingFrame(int word, NodeIdentity speaker) {
    /** The length stands behind the word. */
    static final int LENGTH_OFFSET = Integer.BYTES;

    static final int LENGTH_BYTES = Short.BYTES;

    static final int HEAD_BYTES = LENGTH_OFFSET + LENGTH_BYTES;

    /** Node ids of our members have up to 1,024 bytes. */
    static final int MOST_BYTES = 2_048;

    /** What a connection is for. */
    public enum Purpose {
        /** It stays, and its end tells of the end of a process. */
        LINE("life"),
        /** Only to know who is there. */
        QUESTION("who?"),
        /** Letters follow, see {@link PeerChannel}. */
        MAIL("mail"),
        /** Messages follow in both directions, see {@link PeerStream}. */
        STREAM("data"),
        /** Said last, by who closes a line and lives, or has said goodbye. */
        RELEASE("free");

        final int word;

        Purpose(String letters) {
            this.word = Unpooled.wrappedBuffer(letters.getBytes(StandardCharsets.US_ASCII))
                    .getInt(0);
        }
    }

    boolean isFor(Purpose purpose) {
        return word == purpose.word;
    }

    static ByteBuf write(Purpose purpose, NodeIdentity speaker) {
        byte[] identity = new byte[speaker.wireLength()];
        speaker.writeTo(identity, 0);
        return Unpooled.buffer(HEAD_BYTES + identity.length)
                .writeInt(purpose.word)
                .writeShort(identity.length)
                .writeBytes(identity);
    }

    /** {@return what a whole frame says; null if it is none} */
    static @Nullable GreetingFrame read(ByteBuf frame) {
        try {
            int word = frame.readInt();
            frame.skipBytes(LENGTH_BYTES);
            String nodeId = frame.readCharSequence(frame.readUnsignedShortLE(), StandardCharsets.UTF_8)
                    .toString();
            long generation = frame.readLongLE();
            byte[] ip = new byte[frame.readByte() == 6 ? 16 : 4];
            frame.readBytes(ip);
            GossipAddress address = GossipAddress.of(ip, frame.readUnsignedShortLE());
            return frame.isReadable() ? null : new GreetingFrame(word, new NodeIdentity(nodeId, generation, address));
        } catch (IndexOutOfBoundsException | IllegalArgumentException malformed) {
            return null;
        }
    }
}

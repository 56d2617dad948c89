/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.cluster.internal.maps.store.SessionValue.Attribute;
import io.gossip.cluster.internal.maps.store.SessionValue.Header;
import io.gossip.common.internal.serialization.MapKeyValueSerializer;
import io.gossip.common.internal.serialization.SessionSerialization;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link SessionValue} so that vertx-web's {@code ClusteredSessionStore} reads it as one of its own sessions.
 *
 * <p>The stamps and the lengths of the attributes are in an <em>index</em>. It is a first attribute with the same name as the
 * second, which therefore replaces it when vertx-web reads the session. vertx-web never writes a name twice, so no text of
 * a user can pass for an index, as it could at the end of the value. In a session without attributes, the index has an
 * empty name and is not counted. {@code docs/reference/protocol.md} has the layout.
 */
public final class SessionFormat {
    private static final byte[] PREFIX = SessionSerialization.prefix();
    private static final byte TYPE_BYTES = 11;
    private static final int MAGIC = 0xFF475301;
    private static final int HEADER_BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;
    private static final int INDEX_HEADER_BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;
    private static final int INDEX_ROW_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private SessionFormat() {}

    public static byte[] encode(SessionValue value) {
        ByteBuffer firstName = ByteBuffer.allocate(0);
        int count = 0;
        int formBytes = 0;
        int indexBytes =
                INDEX_HEADER_BYTES + INDEX_ROW_BYTES * value.attributes().size();
        for (Map.Entry<String, Attribute> attribute : value.attributes().entrySet()) {
            ByteBuffer form = attribute.getValue().form();
            if (form == null) {
                indexBytes += Integer.BYTES + attribute.getKey().getBytes(UTF_8).length;
            } else {
                firstName = count++ == 0 ? field(form.duplicate()) : firstName;
                formBytes += form.remaining();
            }
        }
        Header header = value.header();
        byte[] id = header.id().getBytes(UTF_8);
        int framingBytes = 3 * Integer.BYTES + firstName.remaining() + 1;
        ByteBuffer out =
                ByteBuffer.allocate(PREFIX.length + HEADER_BYTES + id.length + framingBytes + indexBytes + formBytes);
        out.put(PREFIX).putInt(id.length).put(id);
        out.putLong(header.timeoutMillis()).putLong(header.accessedMillis()).putInt(header.version());
        out.putInt(count == 0 ? 0 : count + 1);
        out.putInt(firstName.remaining()).put(firstName).put(TYPE_BYTES).putInt(indexBytes);
        ByteBuffer index = take(out, indexBytes);
        index.putInt(MAGIC).putInt(value.lineage()).putLong(value.clock()).putLong(value.floor());
        value.attributes().forEach((name, attribute) -> {
            index.putLong(attribute.stamp()).putLong(attribute.parent());
            ByteBuffer form = attribute.form();
            if (form == null) {
                byte[] utf8 = name.getBytes(UTF_8);
                index.putInt(0).putInt(utf8.length).put(utf8);
            } else {
                index.putInt(form.remaining());
                out.put(form.duplicate());
            }
        });
        return out.array();
    }

    /** {@return the session, which shares the array; null for anything but a well-formed session with an index} */
    public static @Nullable SessionValue decode(byte @Nullable [] bytes) {
        if (bytes == null || !isSession(bytes)) {
            return null;
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            Header header = readHeader(in);
            int count = in.getInt();
            if (!in.hasRemaining()) {
                return null;
            }
            ByteBuffer name = field(in);
            if (count == 1 || in.get() != TYPE_BYTES) {
                return null;
            }
            ByteBuffer index = field(in);
            boolean isIndex = (count == 0 || name.equals(field(in.duplicate()))) && index.getInt() == MAGIC;
            return isIndex
                    ? new SessionValue(header, index.getInt(), index.getLong(), index.getLong(), attributes(index, in))
                    : null;
        } catch (BufferUnderflowException | IndexOutOfBoundsException malformed) {
            return null;
        }
    }

    private static SortedMap<String, Attribute> attributes(ByteBuffer index, ByteBuffer forms) {
        SortedMap<String, Attribute> attributes = new TreeMap<>();
        while (index.hasRemaining()) {
            long stamp = index.getLong();
            long parent = index.getLong();
            int length = index.getInt();
            ByteBuffer form = length == 0 ? null : take(forms, length);
            attributes.put(form == null ? text(index) : nameOf(form), new Attribute(form, stamp, parent));
        }
        return attributes;
    }

    /** Reads a session, with or without an index, up to the number of its attributes. */
    public static Header readHeader(ByteBuffer in) {
        if (!take(in, PREFIX.length).equals(ByteBuffer.wrap(PREFIX))) {
            throw new IllegalArgumentException("The value is not a web session");
        }
        return new Header(text(in), in.getLong(), in.getLong(), in.getInt());
    }

    /** {@return the name of a serialized attribute} */
    public static String nameOf(ByteBuffer form) {
        return text(form.duplicate());
    }

    /** {@return the join of two values; null if the winner stands as it is, as it does for all values but sessions} */
    static byte @Nullable [] join(byte @Nullable [] winner, byte @Nullable [] loser) {
        SessionValue first = loser == null ? null : decode(winner);
        SessionValue second = first == null ? null : decode(loser);
        SessionValue joined = first == null || second == null ? null : first.join(second);
        byte[] bytes = joined == null ? null : encode(joined);
        return bytes == null || bytes.length > MapKeyValueSerializer.MAX_ENCODED_BYTES ? null : bytes;
    }

    private static boolean isSession(byte[] bytes) {
        return bytes.length >= PREFIX.length && Arrays.equals(bytes, 0, PREFIX.length, PREFIX, 0, PREFIX.length);
    }

    private static String text(ByteBuffer in) {
        ByteBuffer utf8 = field(in);
        return new String(utf8.array(), utf8.arrayOffset(), utf8.remaining(), UTF_8);
    }

    private static ByteBuffer field(ByteBuffer in) {
        return take(in, in.getInt());
    }

    private static ByteBuffer take(ByteBuffer in, int length) {
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }
}

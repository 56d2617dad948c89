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
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link SessionValue} so that vertx-web's {@code ClusteredSessionStore} reads it as one of its own sessions.
 *
 * <p>The stamps and the lengths of the attributes are in an <em>index</em>. It is a first attribute with the same name as the
 * second, which therefore replaces it when vertx-web reads the session. vertx-web never writes a name twice, so no text of
 * a user can pass for an index, as it could at the end of the value. In a session without attributes, the index has an
 * empty name and is not counted. {@code docs/internals/protocol.md} has the layout.
 */
public final class SessionFormat {
    private static final byte[] PREFIX = SessionSerialization.prefix();
    private static final byte TYPE_BYTES = 11;
    private static final int MAGIC = 0xFF475301;
    private static final int HEADER_BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;
    private static final int INDEX_HEADER_BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;
    private static final int INDEX_ROW_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final int NO_INDEX = -1;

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
                out.put(form.array(), form.arrayOffset() + form.position(), form.remaining());
            }
        });
        return out.array();
    }

    /** {@return the session, which shares the array; null for anything but a well-formed session with an index} */
    public static @Nullable SessionValue decode(byte @Nullable [] bytes) {
        int indexAt = indexAt(bytes);
        if (bytes == null || indexAt == NO_INDEX) {
            return null;
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            Header header = readHeader(in);
            ByteBuffer index = field(in.position(indexAt)).position(Integer.BYTES);
            return new SessionValue(header, index.getInt(), index.getLong(), index.getLong(), attributes(index, in));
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

    public static boolean hasIndex(byte[] bytes) {
        return indexAt(bytes) != NO_INDEX;
    }

    /**
     * {@return the positions at which the serialized attributes begin, and then the end of the last one} It is null unless the session
     * is well-formed, has an index, and has its names in the order of their bytes. Only some names beyond U+D7FF break that order.
     */
    public static int @Nullable [] bounds(byte[] bytes) {
        int index = indexAt(bytes);
        if (index == NO_INDEX) {
            return null;
        }
        int end = endOf(bytes, index);
        int[] bounds = new int[(end - index) / INDEX_ROW_BYTES + 1];
        bounds[0] = end;
        int count = 0;
        int row = index + Integer.BYTES + INDEX_HEADER_BYTES;
        try {
            for (int previous = 0; row < end; ) {
                row += INDEX_ROW_BYTES;
                int length = intAt(bytes, row - Integer.BYTES);
                int name = length == 0 ? row : bounds[count];
                if (length == 0) {
                    row = endOf(bytes, name);
                } else {
                    bounds[++count] = Objects.checkFromIndexSize(name, length, bytes.length) + length;
                    Objects.checkIndex(endOf(bytes, name), bounds[count]); // its type follows
                }
                if (previous != 0
                        && compareName(bytes, previous, bytes, name + Integer.BYTES, endOf(bytes, name)) >= 0) {
                    return null;
                }
                previous = name;
            }
        } catch (IndexOutOfBoundsException malformed) {
            return null;
        }
        return row == end ? Arrays.copyOf(bounds, count + 1) : null;
    }

    /** Compares the name at a position of a session with a range of UTF-8 bytes. */
    public static int compareName(byte[] session, int name, byte[] other, int from, int to) {
        return Arrays.compareUnsigned(session, name + Integer.BYTES, endOf(session, name), other, from, to);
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
        int length = form.getInt(form.position());
        int from = Objects.checkFromIndexSize(form.position() + Integer.BYTES, length, form.limit());
        return new String(form.array(), form.arrayOffset() + from, length, UTF_8);
    }

    /** {@return the join of two values; null if the winner stands as it is, as it does for all values but sessions} */
    static byte @Nullable [] join(byte @Nullable [] winner, byte @Nullable [] loser) {
        SessionValue first = winner == null || loser == null || stands(winner, loser) ? null : decode(winner);
        SessionValue second = first == null ? null : decode(loser);
        SessionValue joined = first == null || second == null ? null : first.join(second);
        byte[] bytes = joined == null ? null : encode(joined);
        return bytes == null || bytes.length > MapKeyValueSerializer.MAX_ENCODED_BYTES ? null : bytes;
    }

    /**
     * {@return true if the loser adds nothing; false if that takes a join to tell} Every replica asks this for every write,
     * so the usual one, which keeps the names of the attributes, is compared in place.
     */
    private static boolean stands(byte[] winner, byte[] loser) {
        int own = indexAt(winner);
        int other = own == NO_INDEX ? NO_INDEX : indexAt(loser);
        if (other == NO_INDEX) {
            return true;
        }
        int shift = other - own;
        int end = endOf(winner, own);
        int row = own + Integer.BYTES + INDEX_HEADER_BYTES;
        int floor = row - Long.BYTES;
        int clock = floor - Long.BYTES;
        if (endOf(loser, other) != end + shift
                || longAt(winner, clock) < longAt(loser, clock + shift)
                || longAt(winner, floor) < longAt(loser, floor + shift)) {
            return false;
        }
        try {
            for (int ownForm = end, otherForm = end + shift; row < end; ) {
                int rowEnd = row + INDEX_ROW_BYTES;
                int ownLength = intAt(winner, rowEnd - Integer.BYTES);
                int otherLength = intAt(loser, rowEnd + shift - Integer.BYTES);
                int next = ownLength == 0 ? endOf(winner, rowEnd) : rowEnd;
                boolean isReplaced =
                        ownLength != 0 && otherLength != 0 && longAt(winner, row) > longAt(loser, row + shift);
                boolean isKept = isReplaced
                        ? equal(winner, ownForm, loser, otherForm, endOf(winner, ownForm) - ownForm)
                        : equal(winner, row, loser, row + shift, next - row)
                                && equal(winner, ownForm, loser, otherForm, ownLength);
                if (!isKept) {
                    return false;
                }
                row = next;
                ownForm += ownLength;
                otherForm += otherLength;
            }
            return true;
        } catch (IndexOutOfBoundsException | IllegalArgumentException outOfStep) {
            return false;
        }
    }

    /** {@return the position of the index's length, or {@link #NO_INDEX}} */
    private static int indexAt(byte @Nullable [] bytes) {
        if (bytes == null || !isSession(bytes)) {
            return NO_INDEX;
        }
        try {
            int name = endOf(bytes, PREFIX.length) + HEADER_BYTES;
            int count = intAt(bytes, name - Integer.BYTES);
            if (name == bytes.length || count == 1) {
                return NO_INDEX;
            }
            int type = endOf(bytes, name);
            int index = type + 1;
            if (bytes[type] != TYPE_BYTES
                    || intAt(bytes, index) < INDEX_HEADER_BYTES
                    || intAt(bytes, index + Integer.BYTES) != MAGIC) {
                return NO_INDEX;
            }
            int forms = endOf(bytes, index);
            return count == 0 || equal(bytes, name, bytes, forms, type - name) ? index : NO_INDEX;
        } catch (IndexOutOfBoundsException malformed) {
            return NO_INDEX;
        }
    }

    /** {@return the position after a field that begins with its length} */
    private static int endOf(byte[] bytes, int field) {
        int length = intAt(bytes, field);
        return Objects.checkFromIndexSize(field + Integer.BYTES, length, bytes.length) + length;
    }

    private static boolean equal(byte[] one, int from, byte[] other, int otherFrom, int length) {
        return Arrays.equals(one, from, from + length, other, otherFrom, otherFrom + length);
    }

    private static int intAt(byte[] bytes, int position) {
        return bytes[position] << 24
                | (bytes[position + 1] & 0xFF) << 16
                | (bytes[position + 2] & 0xFF) << 8
                | (bytes[position + 3] & 0xFF);
    }

    private static long longAt(byte[] bytes, int position) {
        return (long) intAt(bytes, position) << 32 | Integer.toUnsignedLong(intAt(bytes, position + Integer.BYTES));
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

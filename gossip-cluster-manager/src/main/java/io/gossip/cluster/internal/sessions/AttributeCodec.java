/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import io.gossip.cluster.internal.maps.store.SessionFormat;
import io.gossip.cluster.internal.maps.store.SessionValue;
import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.common.internal.serialization.BoundedBuffer;
import io.gossip.common.internal.serialization.SessionSerialization;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.sstore.AbstractSession;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serializes single attributes with vertx-web's own code, which only a subclass of its session can call. On the module
 * path, no other code can instantiate the attribute that holds the user.
 */
final class AttributeCodec extends AbstractSession {
    /** Serializing this attribute detaches it from the request, after which it shows an earlier user, or none. */
    static final String USER_HOLDER = "__vertx.userHolder";

    /** The sizes of vertx-web's types 1 to 8: long, int, short, byte, double, float, char and boolean. */
    private static final int[] PRIMITIVE_BYTES = {8, 4, 2, 1, 8, 4, 2, 1};

    private static final byte TYPE_STRING = 9;
    private static final byte TYPE_BYTES = 11;
    private static final byte TYPE_OBJECT = 13;
    private static final byte[] VERTX_PACKAGE = "io.vertx.".getBytes(StandardCharsets.UTF_8);

    private Map<String, Object> attributes = Map.of();

    private AttributeCodec() {}

    static ByteBuffer write(String name, Object value) {
        AttributeCodec codec = new AttributeCodec();
        codec.attributes = Map.of(name, value);
        Buffer out = Buffer.buffer(256);
        try {
            codec.writeDataToBuffer(out);
        } catch (RuntimeException | StackOverflowError failure) {
            throw SessionSerialization.notWritable(value, failure);
        }
        return ByteBuffer.wrap(out.getBytes(Integer.BYTES, out.length()));
    }

    /** Reads from a buffer of its own, so that a class whose fields have changed cannot run into the next attribute. */
    static Object read(String name, ByteBuffer form) {
        AttributeCodec codec = new AttributeCodec();
        Buffer in = Buffer.buffer(Integer.BYTES + form.remaining())
                .appendInt(1)
                .appendBytes(form.array(), form.arrayOffset(), form.remaining());
        if (isCustom(name, form)) {
            BoundedBuffer.read(in, bounded -> codec.readDataFromBuffer(0, bounded));
        } else {
            codec.readDataFromBuffer(0, in);
        }
        return codec.attributes.values().iterator().next();
    }

    /** {@return whether a class of the application serializes an attribute} Its form may vary, also between versions. */
    static boolean isCustom(String name, ByteBuffer form) {
        int type = endOf(form, 0);
        if (form.get(type) != TYPE_OBJECT) {
            return false;
        }
        int className = name.equals(USER_HOLDER) && hasUser(form) ? endOf(form, type + 1) + 1 : type + 1;
        int from = form.arrayOffset() + className + Integer.BYTES;
        return form.getInt(className) < VERTX_PACKAGE.length
                || !Arrays.equals(
                        form.array(), from, from + VERTX_PACKAGE.length, VERTX_PACKAGE, 0, VERTX_PACKAGE.length);
    }

    /** {@return whether a range of a session holds a well-formed primitive, string, buffer or array} Reading it cannot fail. */
    static boolean isPlain(ByteBuffer session, int from, int to) {
        int value = endOf(session, from) + 1;
        byte type = session.get(value - 1);
        if (type < TYPE_STRING) {
            return type > 0 && to - value == PRIMITIVE_BYTES[type - 1];
        }
        return type <= TYPE_BYTES && to - value >= Integer.BYTES && endOf(session, value) == to;
    }

    static boolean isOfUser(Change change) {
        return change.name().equals(USER_HOLDER);
    }

    /** {@return whether a serialized user holder has a user} The flag follows the name, the type and the class. */
    static boolean hasUser(@Nullable ByteBuffer holder) {
        return holder != null
                && holder.get(endOf(holder, 0)) == TYPE_OBJECT
                && holder.get(endOf(holder, endOf(holder, 0) + 1)) == 1;
    }

    private static int endOf(ByteBuffer form, int field) {
        return field + Integer.BYTES + form.getInt(field);
    }

    /** Deserializes the attributes of a session into a map. That finds their bounds if vertx-web's store has written it. */
    static SessionValue readSession(byte[] bytes, Map<String, Object> objects) {
        SessionValue indexed = SessionFormat.decode(bytes);
        if (indexed != null) {
            indexed.attributes().forEach((name, attribute) -> {
                if (attribute.form() != null) {
                    objects.put(name, read(name, attribute.form()));
                }
            });
            return indexed;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        SessionValue.Header header = SessionFormat.readHeader(in);
        Buffer copy = Buffer.buffer(bytes);
        AttributeCodec codec = new AttributeCodec();
        Map<String, ByteBuffer> forms = new HashMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            int end = codec.readAt(in.position(), copy, objects);
            ByteBuffer form = in.slice(in.position(), end - in.position());
            forms.put(SessionFormat.nameOf(form), form);
            in.position(end);
        }
        return SessionValue.of(header, VersionedMapEntry.checksumOf(bytes), forms);
    }

    /** vertx-web expects a count first, which overwrites bytes that have been read. */
    private int readAt(int position, Buffer in, Map<String, Object> objects) {
        int count = position - Integer.BYTES;
        int end = BoundedBuffer.read(in.setInt(count, 1), bounded -> readDataFromBuffer(count, bounded));
        objects.putAll(attributes);
        return end;
    }

    @Override
    protected void setData(Map<String, Object> data) {
        attributes = data;
    }

    @Override
    public Map<String, Object> data() {
        return attributes;
    }

    @Override
    public boolean isEmpty() {
        return attributes.isEmpty();
    }
}

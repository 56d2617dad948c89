/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import io.gossip.cluster.internal.maps.store.SessionFormat;
import io.gossip.cluster.internal.maps.store.SessionValue;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.common.internal.serialization.SessionSerialization;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.sstore.AbstractSession;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Serializes single attributes with vertx-web's own code, which only a subclass of its session can call. On the module
 * path, no other code can instantiate the attribute that holds the user.
 */
final class AttributeCodec extends AbstractSession {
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

    static Object read(ByteBuffer form) {
        AttributeCodec codec = new AttributeCodec();
        codec.readDataFromBuffer(
                0,
                Buffer.buffer(Integer.BYTES + form.remaining())
                        .appendInt(1)
                        .appendBytes(form.array(), form.arrayOffset(), form.remaining()));
        return codec.attributes.values().iterator().next();
    }

    /** Deserializes the attributes of a session into a map. That finds their bounds if vertx-web's store has written it. */
    static SessionValue readSession(byte[] bytes, Map<String, Object> objects) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        SessionValue.Header header = SessionFormat.readHeader(in);
        Buffer copy = Buffer.buffer(bytes);
        AttributeCodec codec = new AttributeCodec();
        SessionValue indexed = SessionFormat.decode(bytes);
        if (indexed != null) {
            codec.readDataFromBuffer(in.position(), copy);
            objects.putAll(codec.attributes);
            return indexed;
        }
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
        int end = readDataFromBuffer(position - Integer.BYTES, in.setInt(position - Integer.BYTES, 1));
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

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Applies the rules of {@link AbstractSerializingMap} to a session store that serializes single attributes. */
public final class SessionSerialization {
    private static final byte[] PREFIX = prefix();

    private final String map;
    private final UnreadableSessions unreadable;

    public SessionSerialization(String map, UnreadableSessions unreadable) {
        this.map = map;
        this.unreadable = unreadable;
    }

    /** {@return the bytes with which the binary form of every web session begins} */
    public static byte[] prefix() {
        return MapKeyValueSerializer.classHeader(UnreadableSessions.SESSION_CLASS);
    }

    /**
     * {@return whether an entry is a web session under its own id} That is how a session store writes it, in a map of any name. An
     * application may also keep sessions under other keys, which it can use again.
     *
     * @param key the text form
     * @param value the binary form
     */
    public static boolean isStoredSession(String key, byte[] value) {
        int id = PREFIX.length + Integer.BYTES;
        if (value.length < id || !Arrays.equals(value, 0, PREFIX.length, PREFIX, 0, PREFIX.length)) {
            return false;
        }
        int length = ByteBuffer.wrap(value).getInt(PREFIX.length);
        return length >= 0
                && length <= value.length - id
                && key.equals(MapKeyValueSerializer.writeForLookup(new String(value, id, length, UTF_8)));
    }

    /** {@return the error for a write that would bring an ended session back} */
    public static IllegalStateException ended(String map) {
        return new IllegalStateException("Cannot store a session in the shared map '" + map
                + "': it has ended since it was loaded, as at a logout. Nothing was stored, and no action is needed");
    }

    /** {@return the error for an attribute that cannot be serialized, without the application's data} */
    public static IllegalArgumentException notWritable(Object value, Throwable failure) {
        return SerializationExceptionFactory.notWritable(
                value,
                "writing it as a session attribute threw " + SerializationCauseRedactor.describe(failure)
                        + ". Use a string, a boxed primitive, a byte[], or a ClusterSerializable such as JsonObject",
                failure);
    }

    /** Throws {@link IllegalArgumentException} for an attribute that vertx-web cannot instantiate, which would hide its session. */
    public static void checkReadable(Object value) {
        if (value instanceof ClusterSerializable && !(value instanceof Buffer)) {
            try {
                var _ = value.getClass().getConstructor();
            } catch (NoSuchMethodException missing) {
                throw SerializationExceptionFactory.notWritable(
                        value, "a session attribute needs a public constructor without parameters. Add one", null);
            }
        }
    }

    /** Runs the reader of a session, on a worker thread if that is large. An unreadable session is reported, and gives null. */
    public <T> Future<@Nullable T> read(int bytes, ClassLoader loader, Callable<T> reader) {
        return AbstractSerializingMap.<@Nullable T>run(bytes > AbstractSerializingMap.MAX_INLINE_BYTES, () -> {
            try {
                return ApplicationClassLoading.callWith(loader, reader);
            } catch (Exception | LinkageError | StackOverflowError failure) {
                unreadable.report(map, ClusterSerializableCodec.notReadable(UnreadableSessions.SESSION_CLASS, failure));
                return null;
            }
        });
    }
}

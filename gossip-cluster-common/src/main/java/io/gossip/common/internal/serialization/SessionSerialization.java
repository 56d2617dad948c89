/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Applies the rules of {@link AbstractSerializingMap} to a session store that serializes single attributes. */
public final class SessionSerialization {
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
                var unused = value.getClass().getConstructor();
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

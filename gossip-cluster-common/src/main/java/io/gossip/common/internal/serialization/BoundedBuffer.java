/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import io.vertx.core.buffer.Buffer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A view of a buffer that checks a range before it copies it.
 *
 * <p>Vert.x allocates the copy first. A class whose fields have changed takes arbitrary bytes for a length, and would exhaust the
 * heap. The view is a proxy, because Vert.x does not export its implementation.
 */
public final class BoundedBuffer implements InvocationHandler {
    private final Buffer buffer;

    private BoundedBuffer(Buffer buffer) {
        this.buffer = buffer;
    }

    /** Runs a reader on the view. One that needs Vert.x's own class, as {@code appendBuffer} does, runs again on the buffer. */
    public static int read(Buffer buffer, ToIntFunction<Buffer> reader) {
        try {
            return reader.applyAsInt((Buffer) Proxy.newProxyInstance(
                    BoundedBuffer.class.getClassLoader(), new Class<?>[] {Buffer.class}, new BoundedBuffer(buffer)));
        } catch (RuntimeException failure) {
            if (SerializationCauseRedactor.rootCause(failure) instanceof ClassCastException) {
                return reader.applyAsInt(buffer);
            }
            throw failure;
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments != null
                && arguments.length >= 2
                && arguments[0] instanceof Integer start
                && arguments[1] instanceof Integer end
                && method.getName().startsWith("get")) {
            Objects.checkFromToIndex(start, end, buffer.length());
        }
        try {
            return method.invoke(buffer, arguments);
        } catch (InvocationTargetException failure) {
            throw failure.getTargetException();
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.io.InvalidClassException;
import java.io.NotSerializableException;
import org.jspecify.annotations.Nullable;

/**
 * Builds the exceptions of serialization. Parsers and application classes often quote their input in messages, so a cause is
 * reduced to its type and stack trace, unless its message is known to describe only a class.
 */
final class SerializationExceptionFactory {
    private static final int MAX_CAUSES = 8;

    /** The message with which vertx-web rejects the class of a session attribute. */
    private static final String INVALID_SESSION_TYPE = "Invalid type for data in session: class [\\w.$\\[;]+";

    private SerializationExceptionFactory() {}

    static IllegalArgumentException notWritable(Object object, String reason, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "Cannot store a " + object.getClass().getName() + " in a shared map: " + reason,
                redacted(cause, MAX_CAUSES));
    }

    /** {@return the failure of a decoder} {@link #unreadableKey} and {@link #unreadableValue} add the context. */
    static IllegalStateException notReadable(String reason, @Nullable Throwable cause) {
        return new IllegalStateException(reason, redacted(cause, MAX_CAUSES));
    }

    static RuntimeException unreadableKey(String map, RuntimeException failure) {
        return unreadable("a key", map, failure, "clear the map");
    }

    static RuntimeException unreadableValue(String map, RuntimeException failure) {
        return unreadable(
                "a value", map, failure, "overwrite or remove the entry; get() fails for it among the map's keys()");
    }

    // A malformed encoding is an IllegalArgumentException, and an object that cannot be rebuilt an
    // IllegalStateException.
    private static RuntimeException unreadable(String part, String map, RuntimeException failure, String lastResort) {
        String problem = "Cannot read " + part + " of the shared map '" + map + "': " + failure.getMessage();
        return failure instanceof IllegalArgumentException
                ? new IllegalArgumentException(
                        problem + ". If another member runs a later release, upgrade this one. Otherwise report this"
                                + " bug, and " + lastResort,
                        failure.getCause())
                : new IllegalStateException(
                        problem
                                + ". If a class is missing or incompatible, or the JVM's filter rejects it, correct that"
                                + " on this member. Otherwise " + lastResort,
                        failure.getCause());
    }

    static String rejectedByFilter(String what) {
        return "the JVM's deserialization filter (jdk.serialFilter or jdk.serialFilterFactory) rejects " + what;
    }

    /** {@return a description of a failure that contains no application data} */
    static String describe(Throwable failure) {
        boolean describesClass = failure instanceof ClassNotFoundException
                || failure instanceof NoClassDefFoundError
                || failure instanceof InvalidClassException
                || failure instanceof NotSerializableException
                || (failure instanceof IllegalStateException
                        && String.valueOf(failure.getMessage()).matches(INVALID_SESSION_TYPE));
        return describesClass ? failure.toString() : failure.getClass().getName();
    }

    private static @Nullable Throwable redacted(@Nullable Throwable failure, int causesLeft) {
        if (failure == null || causesLeft == 0) {
            return null;
        }
        Throwable copy = new RedactedException(describe(failure), redacted(failure.getCause(), causesLeft - 1));
        copy.setStackTrace(failure.getStackTrace());
        return copy;
    }

    private static final class RedactedException extends Exception {
        private static final long serialVersionUID = 1L;

        RedactedException(String description, @Nullable Throwable cause) {
            super(description, cause);
        }
    }
}

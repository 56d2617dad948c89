/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import org.jspecify.annotations.Nullable;

/** Builds the exceptions for keys and values that cannot be written or read. {@link SerializationCauseRedactor} redacts their causes. */
final class SerializationExceptionFactory {
    private SerializationExceptionFactory() {}

    static IllegalArgumentException notWritable(Object object, String reason, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "Cannot store a " + object.getClass().getName() + " in a shared map: " + reason,
                SerializationCauseRedactor.redact(cause));
    }

    /** {@return the failure of a decoder} {@link #unreadableKey} and {@link #unreadableValue} add the context. */
    static IllegalStateException notReadable(String reason, @Nullable Throwable cause) {
        return new IllegalStateException(reason, SerializationCauseRedactor.redact(cause));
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
}

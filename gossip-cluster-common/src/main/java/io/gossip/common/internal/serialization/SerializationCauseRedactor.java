/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.io.InvalidClassException;
import java.io.NotSerializableException;
import org.jspecify.annotations.Nullable;

/**
 * Removes application data from the cause of a serialization failure. Parsers and application classes often quote their input in
 * messages, so a cause is reduced to its type and stack trace, unless its message is known to describe only a class.
 */
final class SerializationCauseRedactor {
    private static final int MAX_CAUSES = 8;

    /** The message with which vertx-web rejects the class of a session attribute. */
    private static final String INVALID_SESSION_TYPE = "Invalid type for data in session: class [\\w.$\\[;]+";

    private SerializationCauseRedactor() {}

    /** {@return a description of a failure that contains no application data} */
    static String describe(Throwable failure) {
        boolean describesClass = failure instanceof ClassNotFoundException
                || failure instanceof NoClassDefFoundError
                || failure instanceof NoSuchMethodException
                || failure instanceof InvalidClassException
                || failure instanceof NotSerializableException
                || (failure instanceof IllegalStateException
                        && String.valueOf(failure.getMessage()).matches(INVALID_SESSION_TYPE));
        return describesClass ? failure.toString() : failure.getClass().getName();
    }

    /** {@return the innermost cause, unredacted} vertx-web wraps the failure that names a missing class. */
    static Throwable rootCause(Throwable failure) {
        Throwable root = failure;
        for (int i = 0; i < MAX_CAUSES && root.getCause() != null; i++) {
            root = root.getCause();
        }
        return root;
    }

    /** {@return a copy of a failure and its causes that contains no application data; null for null} */
    static @Nullable Throwable redact(@Nullable Throwable failure) {
        return redact(failure, MAX_CAUSES);
    }

    private static @Nullable Throwable redact(@Nullable Throwable failure, int causesLeft) {
        if (failure == null || causesLeft == 0) {
            return null;
        }
        Throwable copy = new RedactedException(describe(failure), redact(failure.getCause(), causesLeft - 1));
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

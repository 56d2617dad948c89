/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import org.jspecify.annotations.Nullable;

/**
 * The bytes of a backup file, which are encoded when they are asked for. It keeps the exported state in memory, so a member
 * has only one at a time.
 *
 * <p><b>Threads:</b> thread-safe, but calls of {@link #next} must not overlap.
 */
public interface BackupDownload {
    /** A member's refusal to begin a download. */
    final class RefusedException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        /** The causes that a client treats differently. */
        public enum Reason {
            /** The setting is off. */
            DISABLED,
            /** Another member has the state. */
            WRONG_MEMBER,
            /** Another download is running. */
            BUSY
        }

        private final Reason reason;

        public RefusedException(Reason reason, String message) {
            super(message);
            this.reason = reason;
        }

        public Reason reason() {
            return reason;
        }
    }

    /** {@return the length of the file} */
    long length();

    /** {@return the next few hundred kilobytes, or null after the last ones and after {@link #end}} Never call it on an event loop. */
    byte @Nullable [] next();

    /**
     * Releases the state, and admits the next download. Only the first call has an effect.
     *
     * @param failure why the client has not got all bytes, or null if all were sent
     */
    void end(@Nullable String failure);
}

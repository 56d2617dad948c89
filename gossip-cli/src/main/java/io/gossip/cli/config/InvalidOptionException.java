/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown if a member cannot run with the value of one option. */
final class InvalidOptionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String flag;
    private final String reason;

    InvalidOptionException(String flag, String reason, @Nullable Throwable cause) {
        super(flag + ": " + reason, cause);
        this.flag = flag;
        this.reason = reason;
    }

    /** {@return the flag of the option, with its dashes} */
    String flag() {
        return flag;
    }

    /** {@return the message without the flag} */
    String reason() {
        return reason;
    }

    /** {@return whether the option names a file that cannot be read, which is a failure of the environment and not a usage error} */
    boolean isUnreadableFile() {
        return getCause() instanceof IOException;
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the errors that the type of a single key cannot detect, such as conflicts between keys and unreadable files, so that all of them can
 * be reported at once.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
final class ValidationErrorCollector {
    private final List<InvalidOptionException> errors = new ArrayList<>();

    /** A check that may read a file. */
    interface Check {
        void run() throws IOException;
    }

    /** Runs a check, and attributes its {@link IllegalArgumentException} or its unreadable file to a flag. */
    void check(String flag, Check check) {
        try {
            check.run();
        } catch (IllegalArgumentException | IOException invalid) {
            errors.add(new InvalidOptionException(flag, String.valueOf(invalid.getMessage()), invalid));
            for (Throwable further : invalid.getSuppressed()) {
                add(flag, String.valueOf(further.getMessage()));
            }
        }
    }

    /** Records an invalid value. */
    void add(String flag, String reason) {
        errors.add(new InvalidOptionException(flag, reason, null));
    }

    /** {@return whether an error was recorded for a flag} */
    boolean has(String flag) {
        return errors.stream().anyMatch(error -> error.flag().equals(flag));
    }

    /** {@return the errors in the order in which they were found} */
    List<InvalidOptionException> all() {
        return List.copyOf(errors);
    }
}

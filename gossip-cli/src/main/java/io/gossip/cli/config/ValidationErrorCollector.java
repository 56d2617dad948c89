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

    /** Runs a check, and attributes its {@link IllegalArgumentException} to a flag. */
    void check(String flag, Runnable check) {
        try {
            check.run();
        } catch (IllegalArgumentException invalid) {
            errors.add(new InvalidOptionException(flag, String.valueOf(invalid.getMessage()), invalid));
        }
    }

    /** Records an invalid value. */
    void add(String flag, String reason) {
        errors.add(new InvalidOptionException(flag, reason, null));
    }

    /** Records that the file that a flag names cannot be read. */
    void addUnreadable(String flag, String reason, IOException cause) {
        errors.add(new InvalidOptionException(flag, reason, cause));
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

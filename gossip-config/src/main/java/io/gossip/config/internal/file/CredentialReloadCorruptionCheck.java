/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.file;

import java.util.List;

/**
 * Checks a reloaded file of secrets or tokens, one per line, for corrupted lines. A line that was truncated, or joined
 * with another because a newline was missing, still is a valid credential. Only the comparison with the previous
 * content shows the damage.
 *
 * @param before the credentials in use
 * @param after the credentials that the file holds now
 * @param minLength the minimum length of a credential
 */
public record CredentialReloadCorruptionCheck(List<String> before, List<String> after, int minLength) {
    /** {@return whether a credential is the start of a previous one, unless that was split into two lines} */
    public boolean truncatesALine() {
        return added().stream()
                .anyMatch(line -> before.stream()
                        .anyMatch(old -> old.startsWith(line) && !after.contains(old.substring(line.length()))));
    }

    /** {@return whether a previous credential is missing because another one was written onto its line} */
    public boolean joinsTwoLines() {
        return before.stream()
                .filter(old -> !after.contains(old))
                .anyMatch(old -> added().stream()
                        .anyMatch(line -> line.length() >= old.length() + minLength
                                && (line.startsWith(old) || line.endsWith(old))));
    }

    private List<String> added() {
        return after.stream().filter(line -> !before.contains(line)).toList();
    }
}
